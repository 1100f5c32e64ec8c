/**
 * The cells of a previewed sheet, and the rows and columns that its grid shows. Long runs of empty rows or columns are
 * left out, so the grid's size follows the filled cells, wherever they are.
 */
import type { ShownCell } from '../../../main/contract/index.ts';

/** A longer run of empty rows or columns is shown as one. */
const GAP_MAX = 50;
/** Browsers limit the size of an element. An axis that would be longer shows no empty lines. */
const LINES_MAX = { rows: 250_000, columns: 20_000 } as const;
/** Widths are in characters. */
const WIDTH = { min: 7, max: 40 } as const;
const FULL_WIDTH = /[\u1100-\u115f\u2e80-\ud7a3\uf900-\ufaff\uff00-\uff60]/g;

interface Column {
  readonly texts: Map<number, string>;
  readonly numberRows: Set<number>;
  width: number;
  /** The width of the texts that are alone in their row, such as titles. They flow into the next columns. */
  loneWidth: number;
}

/** A snapshot of the axes. Its methods take indexes of `rows` and `columns`. */
export interface SheetLayout {
  /** The file's zero-based row for each row of the grid. */
  readonly rows: readonly number[];
  readonly columns: readonly number[];
  /** By column, in characters. */
  readonly widths: readonly number[];
  textAt(row: number, column: number): string;
  isNumberAt(row: number, column: number): boolean;
}

export class ShownSheet {
  readonly #columns = new Map<number, Column>();
  readonly #rows = new Set<number>();

  add(cells: readonly ShownCell[]): void {
    for (const [at, [row, index, text, isNumber]] of cells.entries()) {
      const column = this.#columns.get(index) ?? this.#addColumn(index);
      this.#rows.add(row);
      column.texts.set(row, text);
      if (isNumber) column.numberRows.add(row);
      const isLone = !isNumber && cells[at - 1]?.[0] !== row && cells[at + 1]?.[0] !== row;
      const measure = isLone ? 'loneWidth' : 'width';
      if (text.length * 2 > column[measure]) column[measure] = Math.max(column[measure], widthOf(text));
    }
  }

  layOut(): SheetLayout {
    const rows = axisOf(this.#rows, LINES_MAX.rows);
    const columns = axisOf(this.#columns.keys(), LINES_MAX.columns);
    const stored = columns.map((index) => this.#columns.get(index));
    return {
      rows,
      columns,
      widths: stored.map((column, at) =>
        Math.max(column?.width ?? WIDTH.min, at === stored.length - 1 ? (column?.loneWidth ?? 0) : 0),
      ),
      textAt: (row, column) => stored[column]?.texts.get(rows[row] ?? -1) ?? '',
      isNumberAt: (row, column) => stored[column]?.numberRows.has(rows[row] ?? -1) === true,
    };
  }

  #addColumn(index: number): Column {
    const column: Column = { texts: new Map(), numberRows: new Set(), width: WIDTH.min, loneWidth: 0 };
    this.#columns.set(index, column);
    return column;
  }
}

function widthOf(text: string): number {
  const start = text.slice(0, WIDTH.max);
  return Math.min(WIDTH.max, start.length + (start.match(FULL_WIDTH)?.length ?? 0));
}

function axisOf(filled: Iterable<number>, linesMax: number): readonly number[] {
  const sorted = Float64Array.from(filled).sort();
  const lines: number[] = [];
  for (const line of sorted) {
    const next = (lines.at(-1) ?? -1) + 1;
    const end = line - next > GAP_MAX ? next + 1 : line;
    for (let empty = next; empty < end; empty += 1) lines.push(empty);
    if (lines.push(line) > linesMax) return [...sorted];
  }
  return lines;
}
