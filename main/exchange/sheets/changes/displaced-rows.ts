/**
 * Finds the rows of an export whose cells belong to another record, as after a sort that left out the keys:
 *
 *     exported    id:1  Diaz  Ulm        sorted    id:1  Abel  Kiel        swapped titles    id:1  Abel  Ulm
 *                 id:2  Abel  Kiel                 id:2  Diaz  Ulm                           id:2  Diaz  Kiel
 *
 * An edit can also make one row equal another, so a file counts as sorted only if cells have left their row together
 * with its title or its base. Other rows that have exchanged their cells get a warning.
 */
import { createYielder } from '../../../base/engine/backoff.ts';
import { cellToText } from '../../../shared/fields/cell.ts';
import { t } from '../../../shared/messages/sheets.ts';
import { copiedKey, type KeyedRow, type KeyedTable } from '../row-keys.ts';
import type { Column } from '../table.ts';
import type { RowMatch } from '../tally.ts';
import { type FileBases, type RowBase, textHash } from './export-base.ts';

/** The number of bases with the same cell that a row is compared with. It keeps the search linear. */
const CANDIDATES_MAX = 4;

/** A row that is new, or differs from its base. */
interface Edited {
  readonly row: KeyedRow;
  readonly base: RowBase | undefined;
  readonly differing: readonly Column[];
}

/** The cells of `to` are closer to the base of `from` than to their own. */
interface Displacement {
  readonly from: Edited;
  readonly to: Edited;
  /** The columns in which `to` differs from that base. */
  readonly differing: readonly Column[];
}

/** @param title The column that names the rows. */
export async function findDisplacedRows(
  table: KeyedTable,
  exported: FileBases,
  bucket: string,
  title: Column | undefined,
): Promise<readonly RowMatch[]> {
  const columns = table.columns.filter((column) => exported.hasValuesIn(column));
  const giveWay = createYielder();
  const edited: Edited[] = [];
  let areBasesLeftBehind = false;
  for (const row of table.rows) {
    await giveWay();
    const key = row.id?.key ?? copiedKey(row) ?? row.key;
    const base = typeof key === 'string' ? exported.ofKey({ bucket, key }) : undefined;
    const differing = base?.editedColumns(columns, row.cells) ?? columns;
    if (differing.length > 0) edited.push({ row, base, differing });
    else areBasesLeftBehind ||= !exported.isInRow(base, row.number);
  }
  const found = await findDisplacements(edited, columns, title);
  const isRetitled = ({ differing }: Pick<Edited, 'differing'>): boolean => differing.some((one) => one === title);
  const provesSort = ({ from, to, differing }: Displacement): boolean => {
    const hasBaseMoved = exported.isInRow(from.base, to.row.number) && !exported.isInRow(from.base, from.row.number);
    if (differing.length === 0 && hasBaseMoved && !areBasesLeftBehind) return true;
    if (!isRetitled(from) || !isRetitled(to) || isRetitled({ differing })) return false;
    // A new row has no base to compare with, so the row that has lost the title must have lost more.
    return (to.base === undefined ? from : to).differing.length - differing.length > 1;
  };
  if (found.some(provesSort)) {
    const displaced = new Set(found.map(({ to }) => to));
    return edited
      .filter((one) => displaced.has(one) || title === undefined || isRetitled(one))
      .map(({ row }) => ({ row: row.number, doubt: t.phrase('rowDisplaced') }));
  }
  const exact = found.filter(({ differing }) => differing.length === 0);
  const sources = new Set(exact.map(({ from }) => from));
  return exact
    .filter(({ to }) => sources.has(to) && (to.differing.length > 1 || isRetitled(to)))
    .map(({ from, to }) => ({
      row: to.row.number,
      warning: { code: 'ROWS_SWAPPED', phrase: t.phrase('rowsSwapped', { row: String(from.row.number) }) },
    }));
}

/** Compares each row with the bases that have its title or its rarest cell. */
async function findDisplacements(
  edited: readonly Edited[],
  columns: readonly Column[],
  title: Column | undefined,
): Promise<readonly Displacement[]> {
  const giveWay = createYielder();
  const byLostCell = new Map<string, Edited[]>();
  for (const one of edited) {
    await giveWay();
    if (one.base === undefined) continue;
    for (const column of one.differing) {
      const slot = `${column.index} ${one.base.cellHash(column)}`;
      byLostCell.getOrInsert(slot, []).push(one);
    }
  }
  const found: Displacement[] = [];
  for (const to of byLostCell.size === 0 ? [] : edited) {
    await giveWay();
    const { cells } = to.row;
    const sourcesOf = ({ index }: Column): readonly Edited[] =>
      byLostCell.get(`${index} ${textHash(cellToText(cells[index]))}`) ?? [];
    const [rarest = []] = to.differing
      .map(sourcesOf)
      .filter(({ length }) => length > 0)
      .sort((a, b) => a.length - b.length);
    const lists = title === undefined ? [rarest] : [sourcesOf(title), rarest];
    for (const from of new Set(lists.flatMap((rows) => rows.slice(0, CANDIDATES_MAX)))) {
      const differing = from.base?.editedColumns(columns, cells) ?? columns;
      if (differing.length < to.differing.length) found.push({ from, to, differing });
    }
  }
  return found;
}
