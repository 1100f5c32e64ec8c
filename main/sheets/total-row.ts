/** The last row of a list often adds up those above it. As a record it would be a thing that nobody has. */
import { readAmount, type DecimalMark } from '../shared/merge/amounts.ts';
import { isEmpty, spell, type Cell } from '../shared/fields/cell.ts';
import type { TableRow } from './sheet.ts';
import type { Table } from './table.ts';

/** In English, German and French. */
const LABEL = /^(?:grand |gesamt)?(?:total|totals|sum|summe|gesamt|insgesamt|somme)(?: général)?\s*:?$/i;
const ROWS_MIN = 2;

export function saysTotal(cell: Cell | undefined): boolean {
  return typeof cell === 'string' && LABEL.test(cell.trim());
}

/** @returns the row that says so in a word and has a sum to show for it; no other is certain enough to be left out. */
export function totalRow({ columns, rows }: Table): TableRow | undefined {
  const last = rows.at(-1);
  if (last === undefined || rows.length <= ROWS_MIN || !last.cells.some(saysTotal)) return undefined;
  const addsUp = (index: number, mark: DecimalMark): boolean => {
    const valueOf = (cell: Cell | undefined): number | undefined =>
      typeof cell === 'number' ? cell : isEmpty(cell) ? undefined : readAmount(spell(cell).trim(), mark)?.value;
    const total = valueOf(last.cells[index]);
    if (total === undefined || total === 0) return false;
    const sum = rows.slice(0, -1).reduce((so, { cells }) => so + (valueOf(cells[index]) ?? 0), 0);
    // Binary fractions leave a rest.
    return Math.abs(sum - total) < Math.abs(total) * 1e-9;
  };
  // Where no number tells the mark, a sum that is right with one of them does.
  const isSum = columns.some(({ index, decimalMark }) =>
    (decimalMark === undefined ? (['.', ','] as const) : [decimalMark]).some((mark) => addsUp(index, mark)),
  );
  return isSum ? last : undefined;
}
