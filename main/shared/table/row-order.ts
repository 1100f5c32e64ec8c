/** Sorts and groups the rows of a table. */
import { amountOf } from '../fields/amounts.ts';
import { isEmptyValue } from '../fields/column-types.ts';
import { plainText, fieldKindOfValue } from '../fields/kinds.ts';
import { emptyKind } from '../fields/kinds/empty.ts';
import { numberKind } from '../fields/kinds/number.ts';
import { naturalOrder } from './natural-order.ts';
import type { TableColumn } from './columns.ts';
import { NAME_COLUMN, type TableRow } from './rows.ts';

export type RowComparator = (a: TableRow, b: TableRow) => number;

/** Adjacent rows that show the same text in one column. The label of the empty cells is `''`. */
export interface RowGroup {
  readonly label: string;
  /** The index of the first row. */
  readonly from: number;
  readonly count: number;
}

/** Values are ordered by `rank`, then by `key`. */
export interface SortPosition {
  readonly rank: number;
  readonly key: number | string;
}

/** Text sorts by this many characters, so that a position fits into the cursor of a query. */
const SORTED_CHARS_MAX = 256;

/**
 * Returns a comparator that sorts by kind, then by value. Text is in natural order, `Shelf 2` before `Shelf 10`. Empty
 * cells are last in both directions. The comparator caches each row's sort key, so create one per sort.
 * @param column Default: the records' names.
 */
export function rowComparator(locale: string, column?: TableColumn, isDown = false): RowComparator {
  const compareNames = naturalOrder(locale);
  const byName: RowComparator = (a, b) => compareNames(a.key, b.key);
  const sign = isDown ? -1 : 1;
  if (column === undefined || showsKeys(column)) return (a, b) => sign * byName(a, b);
  const positions = new Map<TableRow, SortPosition>();
  const positionOf = (row: TableRow): SortPosition => {
    const position = positions.get(row) ?? sortPosition(column, row);
    positions.set(row, position);
    return position;
  };
  const compare = positionComparator(locale, isDown);
  return (a, b) => compare(positionOf(a), positionOf(b)) || byName(a, b);
}

export function positionComparator(locale: string, isDown: boolean): (a: SortPosition, b: SortPosition) => number {
  const compareTexts = naturalOrder(locale);
  const sign = isDown ? -1 : 1;
  return (a, b) => {
    if (a.rank !== b.rank) return (Math.max(a.rank, b.rank) === emptyKind.sortRank ? 1 : sign) * (a.rank - b.rank);
    // The difference of two infinities is NaN.
    return sign * (typeof a.key === 'number' ? a.key - Number(b.key) : compareTexts(a.key, String(b.key))) || 0;
  };
}

/** Inserts a row into sorted rows by binary search. */
export function inserted<Row>(rows: readonly Row[], row: Row, compare: (a: Row, b: Row) => number): readonly Row[] {
  let [from, to] = [0, rows.length];
  while (from < to) {
    const middle = (from + to) >> 1;
    const there = rows[middle];
    if (there !== undefined && compare(there, row) < 0) from = middle + 1;
    else to = middle;
  }
  return rows.toSpliced(from, 0, row);
}

/** Puts the rows of each group together, in their present order. The groups are in the column's sort order. */
export function grouped(
  rows: readonly TableRow[],
  column: TableColumn,
  isDown: boolean,
  locale: string,
): { readonly rows: readonly TableRow[]; readonly groups: readonly RowGroup[] } {
  const byLabel = new Map<string, [TableRow, ...TableRow[]]>();
  for (const row of rows) {
    const label = column.textOf(row).trim();
    const members = byLabel.get(label);
    if (members === undefined) byLabel.set(label, [row]);
    else members.push(row);
  }
  const compare = rowComparator(locale, column, isDown);
  const sorted = [...byLabel].toSorted(([, [a]], [, [b]]) => compare(a, b));
  let end = 0;
  return {
    rows: sorted.flatMap(([, members]) => members),
    groups: sorted.map(([label, { length }]) => ({ label, from: (end += length) - length, count: length })),
  };
}

export function sortPosition(column: TableColumn, row: TableRow): SortPosition {
  if (showsKeys(column)) return { rank: 0, key: row.key };
  const position = valuePosition(column, row);
  const { rank, key } = position;
  if (typeof key === 'number' || key.length <= SORTED_CHARS_MAX) return position;
  // A slice alone would keep the whole text in memory.
  return { rank, key: key.slice(0, SORTED_CHARS_MAX).split('').join('') };
}

function showsKeys({ name, isTitled }: TableColumn): boolean {
  return name === NAME_COLUMN && isTitled !== true;
}

/** Values that fit the declared kind come first. Others are ordered as in an undeclared column. */
function valuePosition({ valueOf, textOf, type, spec, decimalMark }: TableColumn, row: TableRow): SortPosition {
  const value = valueOf(row);
  if (isEmptyValue(value)) return { rank: emptyKind.sortRank, key: '' };
  if (type !== undefined && spec?.kind !== 'text' && spec?.kind !== 'formula' && type.fits(value)) {
    const key = type.sortKey(value);
    return { rank: typeof key === 'number' ? 0 : 1, key };
  }
  const amount = amountOf(value, decimalMark);
  if (amount !== undefined) return { rank: numberKind.sortRank, key: amount };
  const { sortRank, sortKey } = fieldKindOfValue(value);
  if (typeof value === 'object') return { rank: sortRank, key: textOf(row) };
  const text = plainText(value);
  return { rank: sortRank, key: sortKey?.(text) ?? text };
}
