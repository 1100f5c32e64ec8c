/** The cells of one sheet by row and by column, and the names by which people know these lines. */
import { tokenOf, type SheetCell } from './meaning.ts';
import type { Axis } from './references.ts';

export const AXES = ['column', 'row'] as const;
export const ACROSS = { row: 'column', column: 'row' } as const;

/** A title and remarks may precede the headings. */
const TOP_ROWS = 10;
const LABEL_CHARS_MAX = 80;

export class SheetCells {
  readonly name: string;
  readonly cells: readonly SheetCell[];
  readonly #lines: Record<Axis, Map<number, Map<number, SheetCell>>> = { row: new Map(), column: new Map() };
  /** The first row that has text in most columns, or -1. */
  readonly headingRow: number;
  readonly #positions: Partial<Record<Axis, readonly number[]>> = {};

  constructor(name: string, cells: readonly SheetCell[]) {
    this.name = name;
    this.cells = cells;
    for (const cell of cells)
      for (const axis of AXES) {
        const line = this.#lines[axis].get(cell[axis]) ?? new Map<number, SheetCell>();
        this.#lines[axis].set(cell[axis], line.set(cell[ACROSS[axis]], cell));
      }
    const top = this.positions('row')
      .slice(0, TOP_ROWS)
      .map((row) => this.line('row', row));
    const width = Math.max(...top.map((row) => row.length));
    this.headingRow = top.find((row) => row.filter(isText).length > width / 2)?.[0]?.row ?? -1;
  }

  /** The rows or columns that have a cell, in ascending order. */
  positions(axis: Axis): readonly number[] {
    return (this.#positions[axis] ??= [...this.#lines[axis].keys()].sort((a, b) => a - b));
  }

  line(axis: Axis, at: number): readonly SheetCell[] {
    return [...(this.#lines[axis].get(at)?.values() ?? [])];
  }

  cell({ row, column }: Record<Axis, number>): SheetCell | undefined {
    return this.#lines.row.get(row)?.get(column);
  }

  /** Whether the cell above or below has the same formula, apart from its references. */
  isFilled(cell: SheetCell): boolean {
    return [-1, 1].some((step) => {
      const neighbour = this.cell({ row: cell.row + step, column: cell.column });
      return neighbour?.formula !== undefined && tokenOf(neighbour) === tokenOf(cell);
    });
  }

  /** A column's heading, or a row's first text. Empty if there is none. */
  label(axis: Axis, at: number): string {
    const cell = axis === 'column' ? this.cell({ row: this.headingRow, column: at }) : this.line(axis, at).find(isText);
    return String(cell?.value ?? '')
      .slice(0, LABEL_CHARS_MAX)
      .toWellFormed();
  }
}

function isText({ value }: SheetCell): boolean {
  return typeof value === 'string' && value !== '';
}
