/** Describes the stored values that a row overwrites, or conflicts with. */
import type { ReplacedRow } from '../../contract/exchange/sheet-report.ts';
import { type Cell, cellToText } from '../../shared/fields/cell.ts';
import { choicesCell, peopleCell } from './columns/declared-cells.ts';
import { differingColumns, storedCell } from './record-row.ts';
import type { Column } from './table.ts';

/** A job saves the list with its progress, so the list must stay small. */
const CELLS_MAX = 10;
const CHARS_MAX = 80;

interface Change {
  /** The JSON of the record. */
  readonly before: string;
  readonly columns: readonly Column[];
  /** Link cells hold ids. */
  readonly cells: readonly Cell[];
  /** The cells as the file has them. */
  readonly written: readonly Cell[];
}

/** Filling an empty field replaces nothing. */
export function replacedCells(
  { before, columns, cells, written }: Change,
  linkText: (stored: string) => Promise<string>,
): Promise<ReplacedRow['cells']> {
  const replaced: Column[] = [];
  for (const column of differingColumns(before, columns, cells) ?? [])
    if (storedText(before, column).trim() !== '' && replaced.push(column) === CELLS_MAX) break;
  return Promise.all(
    replaced.map(async (column) => ({
      column: column.spec?.label ?? column.name,
      ...(await describeCell({ before, written }, column, linkText)),
    })),
  );
}

/** The record's value and the file's, as people read them. */
export async function describeCell(
  { before, written }: Pick<Change, 'before' | 'written'>,
  column: Column,
  linkText: (stored: string) => Promise<string>,
): Promise<{ readonly before: string; readonly after: string }> {
  const text = storedText(before, column);
  return {
    before: truncateCellText(column.spec?.kind === 'link' ? await linkText(text) : text),
    after: truncateCellText(cellToText(written[column.index])),
  };
}

function storedText(record: string, column: Column): string {
  const stored = cellToText(storedCell(record, column));
  if (column.spec?.kind === 'person') return peopleCell(column.spec, stored);
  return column.spec?.kind === 'choices' ? (choicesCell(column.spec, stored) ?? stored) : stored;
}

export function truncateCellText(text: string): string {
  return text.length > CHARS_MAX ? `${text.slice(0, CHARS_MAX).replace(/[\uD800-\uDBFF]$/, '')}…` : text;
}
