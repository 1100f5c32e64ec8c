/** Finds the cells that array formulas fill. A file stores them as plain values, although nobody typed them. */
import { countWhile } from './alignment.ts';
import type { SheetCell } from './meaning.ts';

interface Filled {
  readonly column: number;
  readonly endColumn: number;
  readonly endRow: number;
  readonly results: SheetCell[];
}

export interface StoredCell extends SheetCell {
  /** The size of the range that the cell's formula fills. */
  readonly matrix?: { readonly rows: number; readonly columns: number; readonly isDynamic?: boolean } | undefined;
}

/** Moves each result from the sheet's cells to the `results` of its formula. The cells must be in the order of rows. */
export function withArrayResults(stored: readonly StoredCell[]): readonly SheetCell[] {
  // The latest range in each column, from left to right. Its cost does not depend on the size that it declares.
  const ranges: Filled[] = [];
  const countBefore = (column: number): number => countWhile(ranges, (range) => range.column < column);
  const cells: SheetCell[] = [];
  for (const { matrix, ...cell } of stored) {
    const { row, column, formula } = cell;
    if (matrix !== undefined) {
      const range = { column, endColumn: column + matrix.columns, endRow: row + matrix.rows, results: [] };
      const first = countBefore(column);
      ranges.splice(first, countBefore(range.endColumn) - first, range);
      const size = { row: matrix.rows, column: matrix.columns };
      cells.push({ ...cell, results: range.results, ...(matrix.isDynamic !== true && { size }) });
      continue;
    }
    const range = formula === undefined ? ranges[countBefore(column + 1) - 1] : undefined;
    (range !== undefined && row < range.endRow && column < range.endColumn ? range.results : cells).push(cell);
  }
  return cells;
}
