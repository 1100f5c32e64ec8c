/** Finds headings and further lists by the tables and filters that a workbook declares. */
import { isEmpty } from '../../shared/fields/cell.ts';
import {
  columnName,
  filledIn,
  isFull,
  isLabelRow,
  lastHeadingRow,
  mayBeDataRow,
  mayBeHeadings,
  namesColumns,
} from './heading.ts';
import type { DeclaredRange, Sheet, TableRow } from './sheet.ts';

/** The heading row of the sheet's only range, if the range spans every column that its rows fill. */
export function declaredHeading({ rows, columns, ranges = [] }: Sheet, used: readonly number[]): TableRow | undefined {
  const [range] = ranges;
  if (range === undefined) return undefined;
  const { first, last } = range;
  // A table and its filter are one range.
  const isOnly = ranges.every(
    (one) => one.hasHeadings && one.first.row === first.row && one.first.column === first.column,
  );
  const [head, ...data] = rows.filter(({ number }) => number >= first.row && number <= last.row);
  if (!isOnly || head?.number !== first.row) return undefined;
  const outside = used.filter((index) => {
    const column = columns?.[index] ?? index;
    return column < first.column || column > last.column;
  });
  if ([head, ...data].some((row) => filledIn(row, outside).length > 0)) return undefined;
  // A filter can be set on a row of data. The headings of a table are always text.
  const isText = head.cells.every((cell) => cell === null || typeof cell === 'string');
  return !isText && mayBeDataRow(head, data, used) ? undefined : lastHeadingRow(head, rows);
}

/** Whether full rows run without a gap from the detected headings down to `declared`, which is then a row of data. */
export function isInsideList(
  declared: TableRow,
  detected: TableRow,
  rows: readonly TableRow[],
  used: readonly number[],
): boolean {
  const run = rows.slice(rows.indexOf(detected), rows.indexOf(declared));
  return (
    run.length === declared.number - detected.number && !isLabelRow(detected) && run.every((row) => isFull(row, used))
  );
}

/** The first row that the sheet's only range leaves out, although it is neither a title nor a row of labels. */
export function skippedRecord(
  { rows, ranges: [range] = [] }: Sheet,
  head: TableRow,
  detected: TableRow | undefined,
): TableRow | undefined {
  const widthMin = Math.min(2, widthOf(head));
  return rows
    .filter(({ number }) => number >= (detected?.number ?? 0) && number < (range?.first.row ?? 0))
    .find((row) => widthOf(row) >= widthMin && !isLabelRow(row));
}

/** The first declared heading row, if the table begins at none of them. A title does not count. */
export function unusedHeading({ rows, ranges = [] }: Sheet, head: TableRow | undefined): TableRow | undefined {
  const numbers = headingNumbers(ranges);
  const declared = rows.filter(({ number }) => numbers.has(number));
  if (declared.some((row) => row === head || lastHeadingRow(row, rows) === head)) return undefined;
  return declared.find((row) => row.number > (head?.number ?? 0) || widthOf(row) > 1);
}

/** The heading row of another list below the range that `head` is in. Rows that were merely appended have none. */
export function secondList(
  { ranges = [] }: Sheet,
  head: TableRow,
  rows: readonly TableRow[],
  used: readonly number[],
): TableRow | undefined {
  const own = ranges.find(({ first, last }) => first.row <= head.number && head.number <= last.row);
  if (own === undefined) return undefined;
  const declared = headingNumbers(ranges);
  const widthMin = Math.min(2, widthOf(head));
  // Titles and remarks separate lists as empty rows do.
  const full = rows.filter((row) => declared.has(row.number) || widthOf(row) >= widthMin);
  const from = full.findIndex(({ number }) => number > own.last.row);
  return full.find((row, at) => {
    if (row.number <= own.last.row) return false;
    if (
      declared.has(row.number) ||
      used.every((index) => columnName(row.cells[index]) === columnName(head.cells[index]))
    )
      return true;
    if (at === full.length - 1) return false;
    const isApart = row.number > (full[at - 1] ?? head).number + 1;
    return (isApart || (at === from && namesColumns(row, full.slice(at + 1), used))) && mayBeHeadings(row);
  });
}

function headingNumbers(ranges: readonly DeclaredRange[]): ReadonlySet<number> {
  return new Set(ranges.filter(({ hasHeadings }) => hasHeadings).map(({ first }) => first.row));
}

function widthOf({ cells }: TableRow): number {
  return cells.filter((cell) => !isEmpty(cell)).length;
}
