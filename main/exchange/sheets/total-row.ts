/** Detects a final row that sums the rows above it, so that it is not imported as a record. */
import { createYielder } from '../../base/engine/backoff.ts';
import { numberOf, readAmount, type DecimalMark } from '../../shared/merge/amounts.ts';
import { isEmpty, cellToText, type Cell } from '../../shared/fields/cell.ts';
import type { TableRow } from './sheet.ts';
import type { Table } from './table.ts';

/** In English, German and French. */
const LABEL = /^(?:grand |gesamt)?(?:total|totals|sum|summe|gesamt|insgesamt|somme)(?: général)?\s*:?$/i;
/** A label that may also name a record, such as "Total cost" or "Total station". */
const LABEL_WORD = /total|\bsum\b|summe\b|gesamt|\bsomme\b/i;
const MARKS = ['.', ','] as const;
const ROWS_MIN = 2;
/** Two numbers often add up to the next by chance, as in 1, 2, 3. */
const UNLABELLED_TERMS_MIN = 3;
/** Relative tolerances of a sum: for floating-point error, and for terms that were rounded for display. */
const EXACT = 1e-9;
const ROUNDED = 0.005;

export function isTotalLabel(cell: Cell | undefined): boolean {
  return typeof cell === 'string' && LABEL.test(cell.trim());
}

/**
 * Returns the last row, apart from footnotes, if it looks like a total. It is certain only if it ends the table and has
 * both a plain label such as "Total" and a correct sum.
 */
export async function findTotalRow({
  columns,
  rows,
}: Table): Promise<{ readonly row: number; readonly isCertain: boolean } | undefined> {
  const at = rows.findLastIndex((row) => !isFootnote(row));
  const last = rows[at];
  if (last === undefined || at < ROWS_MIN) return undefined;
  const above = rows.slice(0, at);
  const sums: Sum[] = [];
  const giveWay = createYielder();
  for (const { index, decimalMark } of columns) {
    await giveWay();
    // If the decimal mark is unknown, a correct sum with either mark counts.
    const marks = decimalMark === undefined ? MARKS : [decimalMark];
    sums.push(...marks.flatMap((mark) => compareSum(above, last, index, mark) ?? []));
  }
  if (sums.length > 0 && last.cells.some(isTotalLabel))
    return { row: last.number, isCertain: at === rows.length - 1 && sums.some(({ error }) => error < EXACT) };
  const hasWord = last.cells.some((cell) => LABEL_WORD.test(cellToText(cell)));
  const termsMin = isEmpty(last.cells[columns[0]?.index ?? 0]) ? ROWS_MIN : UNLABELLED_TERMS_MIN;
  const addsUp = sums.some(({ error, terms }) => (hasWord ? error < ROUNDED : error < EXACT && terms >= termsMin));
  return addsUp ? { row: last.number, isCertain: false } : undefined;
}

interface Sum {
  /** The relative difference between a cell and the sum above it. */
  readonly error: number;
  /** The number of terms other than 0. */
  readonly terms: number;
}

function compareSum(above: readonly TableRow[], last: TableRow, index: number, mark: DecimalMark): Sum | undefined {
  const total = amountIn(last.cells[index], mark);
  if (total === 0) return undefined;
  const terms = above.map(({ cells }) => amountIn(cells[index], mark)).filter((term) => term !== 0);
  return { error: Math.abs(terms.reduce((sum, term) => sum + term, 0) / total - 1), terms: terms.length };
}

function isFootnote({ cells }: TableRow): boolean {
  const [first, second] = cells.filter((cell) => !isEmpty(cell));
  return second === undefined && MARKS.every((mark) => amountIn(first, mark) === 0);
}

function amountIn(cell: Cell | undefined, mark: DecimalMark): number {
  if (typeof cell === 'number') return cell;
  const text = cellToText(cell).trim();
  return numberOf(text, mark) ?? readAmount(text, mark)?.value ?? 0;
}
