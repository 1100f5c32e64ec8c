/** Tells whether a declared range is only a part of a list, so that its first row does not begin the table. */
import { type Cell, isEmpty } from '../../shared/fields/cell.ts';
import { columnName, filledIn, lastHeadingRow, mayBeHeadings, SAMPLE_ROWS, shapeOf, YEAR } from './heading.ts';
import type { Sheet, TableRow } from './sheet.ts';

/** `A1`, `ana@example.com` or `+49 30 1234`. */
const CODE = /^(?=.*[\d@])(?:\S+|\P{L}+)$/u;

/** Whether the range's headings also stand in an earlier row, which may have further columns. */
export function repeatsHeadings({ rows }: Sheet, declared: TableRow, used: readonly number[]): boolean {
  const filled = filledIn(declared, used);
  return rows
    .slice(0, rows.indexOf(declared))
    .some((row) => hasSameTexts(row, declared, filled) && lastHeadingRow(row, rows) !== declared);
}

/** Whether the range's first row is a record. The forms of its cells decide, or else the headings above it. */
export function beginsWithData(
  { rows, ranges = [] }: Sheet,
  declared: TableRow,
  detected: TableRow | undefined,
  used: readonly number[],
): boolean {
  const at = rows.indexOf(declared);
  const data = rows
    .slice(at + 1, at + SAMPLE_ROWS)
    .filter((row) => row.number <= (ranges[0]?.last.row ?? 0) && !hasSameTexts(row, declared, used));
  const filled = filledIn(declared, used);
  const fits = filled.flatMap((index) => {
    const form = usualForm(data, index);
    return form === 'text' ? [] : [form === formOf(declared.cells[index])];
  });
  if (new Set(fits).size === 1) return fits.includes(true);
  // A table declares that it has headings, whereas a filter takes any first row.
  if (ranges.some(({ isTable }) => isTable) || detected === undefined || !namesAll(detected, filled)) return false;
  const hasOwnRecords = rows.slice(rows.indexOf(detected) + 1, at).some((row) => filledIn(row, used).length > 1);
  return !hasOwnRecords || filled.some((index) => data.some((row) => hasSameTexts(row, declared, [index])));
}

/** Whether the row has a heading for each column. `Team: Sales` is a label with its value. */
function namesAll(row: TableRow, columns: readonly number[]): boolean {
  const names = columns.map((index) => columnName(row.cells[index]));
  return (
    names.length > 1 &&
    mayBeHeadings(row) &&
    names.every((name) => name !== '' && !name.includes(': ') && shapeOf(name) === 'text')
  );
}

function hasSameTexts(a: TableRow, b: TableRow, columns: readonly number[]): boolean {
  return columns.every(
    (index) => columnName(a.cells[index]).toLowerCase() === columnName(b.cells[index]).toLowerCase(),
  );
}

function usualForm(rows: readonly TableRow[], index: number): string {
  const forms = rows.flatMap(({ cells }) => (isEmpty(cells[index]) ? [] : [formOf(cells[index])]));
  return [...new Set(forms)].find((form) => 2 * forms.filter((one) => one === form).length > forms.length) ?? 'text';
}

/** Finer than a shape, because a year or a number stored as text can be the heading of a column of numbers. */
function formOf(cell: Cell | undefined): string {
  const text = columnName(cell);
  const shape = YEAR.test(text) ? 'year' : shapeOf(cell);
  if (shape !== 'text' || typeof cell !== 'string') return `${typeof cell} ${shape}`;
  return CODE.test(text) ? 'code' : 'text';
}
