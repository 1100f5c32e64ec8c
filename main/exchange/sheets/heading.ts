/**
 * Detects the heading row. It is normally the first row that fills most columns. Remarks beside the table can make that
 * a data row, so an earlier row is also a candidate if it has most of the usual width or spans a block of columns.
 *
 *     Inventory 2026                                   a title
 *     Name     Count   Place                           the headings
 *     Lamp     3       A1             Sign   Means     the first row that fills most columns
 *     Chair    4       B2             x      sold
 */
import { numberOf, readAmount } from '../../shared/merge/amounts.ts';
import { isEmpty, cellToText, type Cell } from '../../shared/fields/cell.ts';
import type { TableRow } from './sheet.ts';
import { timestampsIn } from './text-readings.ts';
import { parseDateToIso } from '../../shared/fields/spellings.ts';

/** The heading row must be among this many first rows. */
const HEAD_ROWS_MAX = 20;
/** The number of rows sampled for the usual row width. */
export const SAMPLE_ROWS = 200;
/** A heading row fills at least this share of all columns, or of a usual row. */
const HEAD_SHARE = 0.6;
/** A cell such as `Team:` labels its neighbour, not a column. */
const LABEL = /:\s*$/;
export const YEAR = /^(?:19|20)\d\d$/;
/** The number of cells sampled to tell whether a column has dates or numbers. */
const SHAPE_CELLS = 15;

export interface HeadingHints {
  /** The table is known to have headings. */
  readonly hasHeadings: boolean;
  /** The name of a column that must exist. */
  readonly wanted: string | undefined;
  /** The sheet's column for each cell of a row, if the rows omit empty columns. */
  readonly columns: readonly number[] | undefined;
}

/**
 * @param used The columns that have a value.
 * @returns `undefined` if the first full row is data.
 */
export function detectHeadingRow(
  rows: readonly TableRow[],
  used: readonly number[],
  { hasHeadings, wanted, columns }: HeadingHints,
): TableRow | undefined {
  const widths = rows.slice(0, SAMPLE_ROWS).map((row) => filledIn(row, used).length);
  const usual = widths.toSorted((a, b) => a - b)[Math.floor(widths.length / 2)] ?? 0;
  const fullAt = widths.slice(0, HEAD_ROWS_MAX).findIndex((width) => width >= HEAD_SHARE * used.length);
  const full = rows[fullAt];
  const above = rows.slice(0, full === undefined ? HEAD_ROWS_MAX : fullAt);
  const first = above.find(
    (row, at) => (widths[at] ?? 0) > 1 && ((widths[at] ?? 0) >= HEAD_SHARE * usual || isBlock(row, used, columns)),
  );
  const head =
    first !== undefined && (full === undefined || isBetterHeading(first, full, { rows, used, columns })) ? first : full;
  if (head === undefined) return undefined;
  if (head.cells.some((cell) => columnName(cell) === wanted)) return lastHeadingRow(head, rows);
  const below = rows.slice(rows.indexOf(head) + 1, SAMPLE_ROWS);
  const later = mayBeHeadings(head) ? undefined : laterHeading(head, below, used);
  if (later !== undefined) return lastHeadingRow(later, rows);
  const isData = isNumbered(head, rows, used) || isDatedRecord(head, below, used);
  return hasHeadings || (head.cells.some(isName) && !isData) ? lastHeadingRow(head, rows) : undefined;
}

/** Whether the row reads as headings, such as `Name, 2025` or `Name:, Count:`, rather than as a label with its value. */
export function mayBeHeadings(row: TableRow): boolean {
  const last = columnName(row.cells.findLast((cell) => !isEmpty(cell)));
  return YEAR.test(last) || LABEL.test(last) || (isAllNames(row) && !row.cells.some(isAmount));
}

/**
 * Whether the row has a date above dates, either in the first column or beside a number above numbers. A name that is
 * followed only by dates may be the heading of a schedule.
 */
function isDatedRecord(head: TableRow, below: readonly TableRow[], used: readonly number[]): boolean {
  const shapes = sharedShapes(head, below, used);
  return shapes.includes('date') && (shapes.includes('number') || shapeOf(head.cells[used[0] ?? 0]) === 'date');
}

/** The heading row of a wider table below `head`, such as the entries below the balances of a bank statement. */
export function laterHeading(
  head: TableRow,
  below: readonly TableRow[],
  used: readonly number[],
): TableRow | undefined {
  const width = filledIn(head, used).length;
  const isWider = (row: TableRow): boolean => filledIn(row, used).length > width;
  const later = below.slice(0, HEAD_ROWS_MAX).find(isWider);
  if (later === undefined || !isAllNames(later)) return undefined;
  const data = below.slice(below.indexOf(later) + 1, SAMPLE_ROWS);
  const filled = filledIn(later, used);
  // A heading row with an empty corner is narrower than its own data, but ends in the same column.
  const isLonger = (filled.at(-1) ?? 0) > (filledIn(head, used).at(-1) ?? 0);
  const namesValues = filled.some(
    (index) => shapeOf(later.cells[index]) === 'text' && usualShape(data, index) !== 'text',
  );
  return isLonger && namesValues && data.filter(isWider).length > data.length / 2 ? later : undefined;
}

/** The row that may have the real headings, if `head` reads as labels with values: `Department:, Sales`. */
export function headingBelowLabels(
  head: TableRow,
  below: readonly TableRow[],
  used: readonly number[],
): TableRow | undefined {
  const at = below
    .slice(0, HEAD_ROWS_MAX)
    .findIndex((row) => isFull(row, used) && mayBeHeadings(row) && !isLabelRow(row));
  const later = below[at];
  if (later === undefined || isLabelRow(head)) return later;
  const isApart = at === 0 && later.number > head.number + 1;
  const hasLabel = /: [^:]+$/.test(head.cells.map(columnName).join(' ').trim());
  return isApart && (hasLabel || namesColumns(later, below.slice(1), used)) ? later : undefined;
}

/** Whether the row fills most columns. */
export function isFull(row: TableRow, used: readonly number[]): boolean {
  return filledIn(row, used).length >= HEAD_SHARE * used.length;
}

/** Whether the row has values, and each follows a label. */
export function isLabelRow({ cells }: TableRow): boolean {
  const labels = cells.filter((cell) => !isEmpty(cell)).map((cell) => LABEL.test(cellToText(cell)));
  return labels.includes(false) && labels.every((isLabel, at) => isLabel || labels[at - 1] === true);
}

/** Whether `data` has columns of numbers or dates, and the row has a name in each of them. */
export function namesColumns(row: TableRow, data: readonly TableRow[], used: readonly number[]): boolean {
  const sample = data.slice(0, SAMPLE_ROWS);
  const typed = used.filter((index) => usualShape(sample, index) !== 'text').map((index) => row.cells[index]);
  return typed.length > 0 && typed.every((cell) => isName(cell) && shapeOf(cell) === 'text');
}

/** Whether the row has numbers and dates wherever the rows below have them. These can also be headings, as sizes are. */
export function mayBeDataRow(head: TableRow, below: readonly TableRow[], used: readonly number[]): boolean {
  return sharedShapes(head, below.slice(0, SAMPLE_ROWS), used).some((shape) => shape !== 'year');
}

type Shape = 'text' | 'date' | 'number';

/**
 * The shapes of the row's cells above columns of dates and numbers. Empty if one differs from its column. A row with
 * nothing below it decides the shapes of its columns.
 */
function sharedShapes(
  head: TableRow,
  below: readonly TableRow[],
  used: readonly number[],
): readonly (Shape | 'year')[] {
  if (head.cells.every((cell) => shapeOf(cell) === 'text')) return [];
  const rows = below.length === 0 ? [head] : below;
  const pairs = filledIn(head, used)
    .map((index) => ({ cell: head.cells[index], shape: usualShape(rows, index) }))
    .filter(({ shape }) => shape !== 'text');
  if (pairs.some(({ cell, shape }) => shapeOf(cell) !== shape)) return [];
  return pairs.map(({ cell, shape }) => (YEAR.test(columnName(cell)) ? 'year' : shape));
}

/** The shape of most of a column's first cells. */
function usualShape(rows: readonly TableRow[], index: number): Shape {
  const filled = rows.map(({ cells }) => cells[index]).filter((cell) => !isEmpty(cell));
  const shapes = filled.slice(0, SHAPE_CELLS).map(shapeOf);
  return shapes.find((shape) => shapes.filter((other) => other === shape).length > shapes.length / 2) ?? 'text';
}

export function shapeOf(cell: Cell | undefined): Shape {
  if (timestampsIn(columnName(cell)).length > 0) return 'date';
  return isAmount(cell) ? 'number' : 'text';
}

function isAmount(cell: Cell | undefined): boolean {
  const text = columnName(cell);
  return (readAmount(text, '.') ?? readAmount(text, ',')) !== undefined;
}

function isAllNames({ cells }: TableRow): boolean {
  return cells.every((cell) => isEmpty(cell) || (isName(cell) && !LABEL.test(cellToText(cell))));
}

export function columnName(heading: Cell | undefined): string {
  return cellToText(heading).replace(/\s+/g, ' ').trim();
}

/**
 * Whether the candidate starts a run of numbered rows, such as "1, Lamp" above "2, Chair". "2025, Budget" above "101,
 * 500" does not.
 */
function isNumbered(head: TableRow, rows: readonly TableRow[], [first = 0]: readonly number[]): boolean {
  const from = rows.indexOf(head);
  const [number, next, ...others] = rows
    .slice(from, from + SAMPLE_ROWS)
    .map(({ cells }) => /^\d+$/.exec(cellToText(cells[first]).trim())?.[0]);
  return (
    number !== undefined && next !== undefined && Number(next) === Number(number) + 1 && !others.includes(undefined)
  );
}

/**
 * The last row of a multi-row heading, such as "Street" and "City" below "Address". A heading cell that is merged
 * across rows reveals it.
 */
export function lastHeadingRow(head: TableRow, rows: readonly TableRow[]): TableRow {
  const next = rows[rows.indexOf(head) + 1];
  const isPart = next?.repeated?.some((column) => next.cells[column] === head.cells[column]) === true;
  return next !== undefined && isPart ? lastHeadingRow(next, rows) : head;
}

/**
 * Whether `first` is a better heading row than the later row `full`. A row of names beats a row with values, but
 * `first` must also span a block, because headings can be years. Otherwise the winner is the row that leaves fewer
 * cells unnamed or skipped.
 */
function isBetterHeading(
  first: TableRow,
  full: TableRow,
  {
    rows,
    used,
    columns,
  }: { readonly rows: readonly TableRow[]; readonly used: readonly number[] } & Pick<HeadingHints, 'columns'>,
): boolean {
  if (isAllNames(full) && !isAllNames(first)) return false;
  if (isAllNames(first) && !isAllNames(full) && isBlock(first, used, columns)) return true;
  return (
    unnamedBelow(first, rows, used) <=
    unnamedBelow(full, rows, used) + rowsAbove(full, rows).reduce((sum, row) => sum + filledIn(row, used).length, 0)
  );
}

/** The rows above the heading row that have more than one filled cell, and so are not just a title. */
export function rowsAbove(head: TableRow | undefined, rows: readonly TableRow[]): readonly TableRow[] {
  return rows
    .slice(0, head === undefined ? 0 : rows.indexOf(head))
    .filter(({ cells }) => cells.filter((cell) => !isEmpty(cell)).length > 1);
}

function unnamedBelow(head: TableRow, rows: readonly TableRow[], used: readonly number[]): number {
  const unnamed = used.filter((index) => isEmpty(head.cells[index]));
  return rows.slice(rows.indexOf(head) + 1, SAMPLE_ROWS).reduce((sum, row) => sum + filledIn(row, unnamed).length, 0);
}

/** Whether the row fills all columns between two empty columns, and no others. */
function isBlock(row: TableRow, used: readonly number[], columns: HeadingHints['columns']): boolean {
  const columnOf = (index: number): number => columns?.[index] ?? index;
  const filled = filledIn(row, used).map(columnOf);
  const from = filled[0] ?? 0;
  const to = filled.at(-1) ?? 0;
  return (
    filled.length === to - from + 1 && !used.map(columnOf).some((column) => column === from - 1 || column === to + 1)
  );
}

export function filledIn({ cells }: TableRow, columns: readonly number[]): readonly number[] {
  return columns.filter((index) => !isEmpty(cells[index]));
}

function isName(cell: Cell | undefined): boolean {
  return (
    typeof cell === 'string' &&
    !isEmpty(cell) &&
    numberOf(cell, '.') === undefined &&
    numberOf(cell, ',') === undefined &&
    parseDateToIso(cell) === undefined
  );
}
