/** Finds the rows and columns of a Markdown table in a later version of it. They have no ids, so their cells are compared. */
import { cellAt, type Table } from './table-text.ts';

export interface Place {
  readonly row: number;
  readonly column: number;
}

/** For each earlier row or column its later index, or `undefined` if it was removed. */
export type Indexes = readonly (number | undefined)[];

export interface TableMatch {
  readonly rows: Indexes;
  readonly columns: Indexes;
}

/** The maximum product of two lengths. Longer sequences are matched by position. */
const PAIRS_MAX = 250_000;
/** The score of two items with nothing in common. It makes a rewritten item match the one at its place. */
const UNLIKE = 0.001;

export function matchTables(before: Table, after: Table): TableMatch {
  const [old, next] = [cellsOf(before), cellsOf(after)];
  const columnsOf = (table: Table, cells: Cells): Cells =>
    table.aligns.map((_, column) => cells.map((row) => row[column] ?? ''));
  const columns = align(columnsOf(before, old), columnsOf(after, next), columnScore);
  const kept = columns.flatMap((to, from) => (to === undefined ? [] : [{ from, to }]));
  const body = align(
    old.slice(1).map((row) => kept.map(({ from }) => row[from] ?? '')),
    next.slice(1).map((row) => kept.map(({ to }) => row[to] ?? '')),
    rowScore,
  );
  return { rows: [0, ...body.map((row) => (row === undefined ? undefined : row + 1))], columns };
}

/** Returns `undefined` if the cell's row or column was removed. */
export function placeAfter(before: Table, after: Table, place: Place): Place | undefined {
  const { rows, columns } = matchTables(before, after);
  const [row, column] = [rows[place.row], columns[place.column]];
  return row === undefined || column === undefined ? undefined : { row, column };
}

type Cells = readonly (readonly string[])[];

function cellsOf(table: Table): Cells {
  return table.rows.map((_, row) => table.aligns.map((_align, column) => cellAt(table, row, column)));
}

function columnScore([name = '', ...old]: readonly string[], [nextName = '', ...next]: readonly string[]): number {
  const values = new Set(next);
  const shared = old.filter((cell) => cell !== '' && values.has(cell)).length;
  return 2 * cellScore(name, nextName) + shared / Math.max(1, old.length);
}

function rowScore(old: readonly string[], next: readonly string[]): number {
  return old.reduce((sum, cell, at) => sum + cellScore(cell, next[at] ?? ''), 0);
}

/** A cell that somebody is typing in starts with its earlier text. */
function cellScore(old: string, next: string): number {
  if (old === '' || next === '') return old === next ? 0.01 : 0;
  return old === next ? 1 : old.startsWith(next) || next.startsWith(old) ? 0.5 : 0;
}

/** The matching with the highest total score that keeps the order. Among equal ones, items match as early as possible. */
function align(old: Cells, next: Cells, score: typeof rowScore): Indexes {
  const isSame = (from: number, to: number): boolean => JSON.stringify(old[from]) === JSON.stringify(next[to]);
  const most = Math.min(old.length, next.length);
  let [head, tail] = [0, 0];
  while (head < most && isSame(head, head)) head += 1;
  while (tail < most - head && isSame(old.length - 1 - tail, next.length - 1 - tail)) tail += 1;
  const middle = bestPairs(old.slice(head, old.length - tail), next.slice(head, next.length - tail), score);
  return [
    ...Array.from({ length: head }, (_, at) => at),
    ...middle.map((at) => (at === undefined ? undefined : head + at)),
    ...Array.from({ length: tail }, (_, at) => next.length - tail + at),
  ];
}

function bestPairs(old: Cells, next: Cells, score: typeof rowScore): Indexes {
  if (old.length * next.length > PAIRS_MAX) return old.map((_, at) => (at < next.length ? at : undefined));
  const width = next.length + 1;
  const totals = new Float64Array((old.length + 1) * width);
  const best = (from: number, to: number): number => totals[from * width + to] ?? 0;
  const paired = (from: number, to: number): number =>
    UNLIKE + score(old[from] ?? [], next[to] ?? []) + best(from + 1, to + 1);
  for (let from = old.length - 1; from >= 0; from -= 1)
    for (let to = next.length - 1; to >= 0; to -= 1)
      totals[from * width + to] = Math.max(paired(from, to), best(from + 1, to), best(from, to + 1));
  const found: (number | undefined)[] = [];
  for (let to = 0; found.length < old.length;) {
    const from = found.length;
    if (to < next.length && best(from, to) === paired(from, to)) found.push(to++);
    else if (to < next.length && best(from, to) === best(from, to + 1)) to += 1;
    else found.push(undefined);
  }
  return found;
}
