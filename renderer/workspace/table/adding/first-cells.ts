/** Plans how pasted cells fill a table without rows. */
import type { ColumnSpec } from '../../../../main/contract/index.ts';
import { kindOfTexts } from '../../../../main/shared/meaning/values.ts';
import { matchHeadings } from '../../../../main/shared/meaning/columns.ts';
import type { Block } from '../../../ui/platform/clipboard-cells.ts';
import { t } from '../messages.ts';
import type { RecordTable } from '../record-table.svelte.ts';

/** Whether the first row may hold headings: it names a column, or the table has at most the one of a blank table. */
export function mayHaveHeadings({ allColumns }: RecordTable, [first = [], second]: Block): boolean {
  if (second === undefined || first.length < 2) return false;
  const specs = allColumns.map(({ name, label }): ColumnSpec => ({ field: name || label, label, kind: 'text' }));
  return allColumns.length <= 2 || matchHeadings(first, specs).some((spec) => spec !== undefined);
}

/** New columns for the filled cells to the right of the last column. */
export function columnsForExtraCells(
  { columns, allColumns, schema }: RecordTable,
  block: Block,
): readonly ColumnSpec[] {
  const width = block.reduce((most, row) => Math.max(most, row.findLastIndex((cell) => cell.trim() !== '') + 1), 0);
  const taken = new Set([
    ...allColumns.map(({ name }) => name),
    ...schema.columns.flatMap(({ field, label }) => [field, label]),
  ]);
  const added: ColumnSpec[] = [];
  for (let number = columns.length + 1; columns.length + added.length < width; number += 1) {
    const label = t('numberedColumn', { number: String(number) });
    const cells = block.map((row) => row[columns.length + added.length] ?? '');
    if (!taken.has(label)) added.push({ field: label, label, kind: kindOfTexts(cells) });
  }
  return added;
}
