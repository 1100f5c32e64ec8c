/** Detects a final row that sums the rows above it, so that it is not imported as a record. */
import { readAmount, type DecimalMark } from '../../shared/merge/amounts.ts';
import { isEmpty, cellToText, type Cell } from '../../shared/fields/cell.ts';
import type { TableRow } from './sheet.ts';
import type { Table } from './table.ts';

/** In English, German and French. */
const LABEL = /^(?:grand |gesamt)?(?:total|totals|sum|summe|gesamt|insgesamt|somme)(?: général)?\s*:?$/i;
const ROWS_MIN = 2;

export function isTotalLabel(cell: Cell | undefined): boolean {
  return typeof cell === 'string' && LABEL.test(cell.trim());
}

/**
 * Returns the last row if it has both a label such as "Total" and a correct sum. Either alone is too weak a reason to
 * skip a row.
 */
export function totalRow({ columns, rows }: Table): TableRow | undefined {
  const last = rows.at(-1);
  if (last === undefined || rows.length <= ROWS_MIN || !last.cells.some(isTotalLabel)) return undefined;
  const addsUp = (index: number, mark: DecimalMark): boolean => {
    const valueOf = (cell: Cell | undefined): number | undefined =>
      typeof cell === 'number' ? cell : isEmpty(cell) ? undefined : readAmount(cellToText(cell).trim(), mark)?.value;
    const total = valueOf(last.cells[index]);
    if (total === undefined || total === 0) return false;
    const sum = rows.slice(0, -1).reduce((subtotal, { cells }) => subtotal + (valueOf(cells[index]) ?? 0), 0);
    // Allows for floating-point error.
    return Math.abs(sum - total) < Math.abs(total) * 1e-9;
  };
  // If the decimal mark is unknown, a correct sum with either mark counts.
  const isSum = columns.some(({ index, decimalMark }) =>
    (decimalMark === undefined ? (['.', ','] as const) : [decimalMark]).some((mark) => addsUp(index, mark)),
  );
  return isSum ? last : undefined;
}
