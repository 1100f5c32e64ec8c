/** Applies the user's choices to the conflicting cells of a row, and describes these cells for the report. */
import type { ColumnSpec } from '../../../contract/index.ts';
import type { Phrase } from '../../../contract/phrase.ts';
import type { CellConflict, ConflictChoice, SheetCell } from '../../../contract/exchange/sheet-report.ts';
import { valuesOf } from '../../../data/queries/table-sources.ts';
import { titleOfRow } from '../../../shared/meaning/rows.ts';
import { t } from '../../../shared/messages/sheets.ts';
import type { LinkCells } from '../columns/link-cells.ts';
import { describeCell, truncateCellText } from '../replaced-cells.ts';
import type { TableRow } from '../sheet.ts';
import type { Column } from '../table.ts';

export interface ConflictOptions {
  /** If absent, a conflict is kept with a warning if its row has a base and a live record, and overwritten otherwise. */
  readonly onConflict?: ConflictChoice | undefined;
  /** The conflicts that get the opposite of `onConflict`. */
  readonly exceptCells?: readonly SheetCell[] | undefined;
}

interface Context extends ConflictOptions {
  readonly declared: readonly ColumnSpec[];
  readonly links: Pick<LinkCells, 'resolveLinkTitle'>;
  readonly onWarning: (row: number, code: 'CELL_CONFLICT', phrase: Phrase) => void;
}

interface Subject {
  readonly row: TableRow;
  readonly key: string;
  /** The record's JSON. */
  readonly before: string;
  readonly hasBase: boolean;
  readonly isDeleted: boolean;
}

interface Decision {
  /** The columns that are not written. */
  readonly kept: readonly Column[];
  /** Those of them that the user has not chosen to keep. */
  readonly undecided?: readonly Column[];
  readonly conflicts?: readonly CellConflict[];
}

export async function decideConflicts(
  columns: readonly Column[],
  { row: { number: row, cells: written }, key, before, hasBase, isDeleted }: Subject,
  { onConflict, exceptCells = [], declared, links, onWarning }: Context,
): Promise<Decision> {
  if (columns.length === 0) return { kept: [] };
  const title = truncateCellText(titleOfRow(key, declared, valuesOf(before)));
  const conflicts = await Promise.all(
    columns.map(async (column) => ({
      row,
      column: column.name,
      key,
      title,
      ...(await describeCell({ before, written }, column, (stored) => links.resolveLinkTitle(stored))),
      ...(!hasBase && { hasNoBase: true as const }),
    })),
  );
  if (onConflict !== undefined) {
    const isException = ({ name }: Column): boolean =>
      exceptCells.some((one) => one.row === row && one.column === name);
    return { kept: columns.filter((column) => isException(column) !== (onConflict === 'keep')), conflicts };
  }
  if (!hasBase || isDeleted) return { kept: [], conflicts };
  for (const { column, before: stored, after: cell } of conflicts)
    onWarning(row, 'CELL_CONFLICT', t.phrase('cellConflict', { column, stored, cell }));
  return { kept: columns, undecided: columns, conflicts };
}
