/** Detects the rows that sum the rows above them, so that they are not imported as records. */
import { createYielder } from '../../base/engine/backoff.ts';
import { numberOf, readAmount, type DecimalMark } from '../../shared/merge/amounts.ts';
import { isEmpty, cellToText, type Cell } from '../../shared/fields/cell.ts';
import type { TableRow } from './sheet.ts';
import type { Table } from './table.ts';

/** In English, German and French. */
const LABEL =
  /^(?:grand |gesamt|sub[- ]?|zwischen|teil|sous-)?(?:total|totals|sum|summe|gesamt|insgesamt|somme|(?<=.)ergebnis)(?: général)?\s*:?$/i;
/** Unlike "Total", it never names a record. */
const SUBTOTAL_LABEL = /^\s*(?:sub[- ]?total|zwischensumme|sous-total)\b/i;
/** The labels that spreadsheets give to the total of a group, such as "Tools Total". */
const GROUP_LABEL = / (?:total|subtotal|summe|ergebnis)$/i;
/** A label that may also name a record, such as "Total cost" or "Total station". */
const LABEL_WORD = /total|\bsum\b|summe\b|gesamt|\bsomme\b|ergebnis$| result$/i;
const MARKS = ['.', ','] as const;
const ROWS_MIN = 2;
/** Two numbers often add up to the next by chance, as in 1, 2, 3. */
const UNLABELLED_TERMS_MIN = 3;
/** Relative tolerances of a sum: for floating-point error, and for terms that were rounded for display. */
const EXACT = 1e-9;
const ROUNDED = 0.005;
/** A total may span all rows, or up to this many of the groups above it. */
const NESTED_GROUPS_MAX = 64;

export interface Totals {
  /** The numbers of the rows, in ascending order. */
  readonly rows: readonly number[];
  /** Each row has both an unmistakable label and a correct sum. */
  readonly isCertain: boolean;
}

/** Whether a row with this cell may be skipped by default. */
export function isTotalLabel(cell: Cell | undefined): boolean {
  return isPlainLabel(cell) || (typeof cell === 'string' && GROUP_LABEL.test(cell.trim()));
}

function isPlainLabel(cell: Cell | undefined): boolean {
  return typeof cell === 'string' && LABEL.test(cell.trim());
}

function isSubtotalLabel(cell: Cell | undefined): boolean {
  return typeof cell === 'string' && SUBTOTAL_LABEL.test(cell);
}

function hasLabelWord({ cells }: TableRow): boolean {
  return cells.some((cell) => typeof cell === 'string' && LABEL_WORD.test(cell));
}

/**
 * Returns `undefined` unless a row looks like a total or a subtotal.
 * @param isLastOnly Looks only at the last row.
 */
export async function findTotalRows(table: Table, isLastOnly = false): Promise<Totals | undefined> {
  const rows = table.rows.slice(0, table.rows.findLastIndex((row) => !isFootnote(row)) + 1);
  const last = rows.at(-1);
  if (last === undefined || rows.length <= ROWS_MIN) return undefined;
  const found: Found[] = [];
  const isLabelled = rows.map(hasLabelWord);
  const isSetApart = await setApartFinder({ ...table, rows });
  const giveWay = createYielder();
  for (const { index, decimalMark } of table.columns)
    // If the decimal mark is unknown, a correct sum with either mark counts.
    for (const mark of decimalMark === undefined ? MARKS : [decimalMark]) {
      await giveWay();
      const amounts = rows.map(({ cells }) => amountIn(cells[index], mark));
      if (amounts.every((amount) => !amount)) continue;
      const list = { rows, amounts, isFirstEmpty: isEmpty(last.cells[table.columns[0]?.index ?? 0]) };
      found.push((isLastOnly ? undefined : innerTotals(list, isLabelled, isSetApart)) ?? finalTotal(list));
    }
  const exactIn = (totals: Found): number => totals.filter(({ error }) => error < EXACT).length;
  const [best = []] = found.toSorted((a, b) => exactIn(b) - exactIn(a) || b.length - a.length);
  if (best.length === 0) return undefined;
  const hasGrandTotal = last.cells.some(isPlainLabel);
  // "Tools Total" is spelled like "Colgate Total", so its label alone does not decide.
  const isClear = ({ row, at }: Found[number]): boolean =>
    row.cells.some(best.length > 1 && (hasGrandTotal || isSetApart(at)) ? isTotalLabel : isPlainLabel);
  return {
    rows: best.map(({ row }) => row.number),
    isCertain:
      best.at(-1)?.row === (best.length > 1 ? last : table.rows.at(-1)) &&
      best.every((total) => total.error < EXACT && isClear(total)),
  };
}

/** All totals of a list, or `undefined` unless one stands above its last row. */
function innerTotals(
  list: List,
  isLabelled: readonly boolean[],
  isSetApart: (at: number) => boolean,
): Found | undefined {
  const last = list.rows.at(-1);
  const isComplete = (totals: Found): boolean =>
    totals.at(-1)?.row === last && totals.every(({ error }) => error < EXACT);
  const hasLabel = (at: number, isLabel: typeof isPlainLabel): boolean =>
    isLabelled[at] === true && list.rows[at]?.cells.some(isLabel) === true;
  // A row that a later total counts is a record, so the reading with the fewest totals comes first.
  const isLast = (at: number): boolean => at === list.rows.length - 1;
  const fewest = groupTotals(
    list,
    (at) => hasLabel(at, isSubtotalLabel) || (isLast(at) && isLabelled[at] === true),
    ROUNDED,
  );
  if (isComplete(fewest)) return fewest.length > 1 ? fewest : undefined;
  const labelled = groupTotals(list, (at) => isLabelled[at] === true, ROUNDED);
  // A record may repeat the number above it, or equal the sum of two.
  const isEvident = labelled.some(({ at, terms }) => {
    const isLikely = isSetApart(at) || hasLabel(at, isPlainLabel) || isComplete(labelled);
    return hasLabel(at, isSubtotalLabel) || terms >= (isLikely ? ROWS_MIN : UNLABELLED_TERMS_MIN);
  });
  if (isEvident && labelled.some(({ row }) => row !== last)) return labelled;
  const unlabelled = groupTotals(list, isSetApart, EXACT);
  if (unlabelled.length > 1 && unlabelled.at(-1)?.row === last && unlabelled.some(({ terms }) => terms > 1))
    return unlabelled;
  if (isLabelled[0] !== true) return undefined;
  const reversed = { rows: list.rows.toReversed(), amounts: list.amounts.toReversed(), isFirstEmpty: false };
  const leading = finalTotal(reversed).filter(({ error }) => error < ROUNDED);
  return leading.length > 0 ? leading : undefined;
}

/** The rows of a table, with the amounts of one column. */
interface List {
  readonly rows: readonly TableRow[];
  /** `undefined` for a cell that is no amount. */
  readonly amounts: readonly (number | undefined)[];
  /** The last row has no value in the first column. */
  readonly isFirstEmpty: boolean;
}

type Found = readonly {
  readonly row: TableRow;
  /** The row's index in its list. */
  readonly at: number;
  /** The relative difference between the row's cell and the sum above it. */
  readonly error: number;
  /** The number of terms other than 0. */
  readonly terms: number;
}[];

/** The last row, if it has a plain label or sums all the others. */
function finalTotal({ rows, amounts, isFirstEmpty }: List): Found {
  const [row, total = 0] = [rows.at(-1), amounts.at(-1)];
  if (row === undefined || total === 0) return [];
  const terms = amounts.slice(0, -1).flatMap((term) => term || []);
  const error = Math.abs(terms.reduce((sum, term) => sum + term, 0) / total - 1);
  const termsMin = isFirstEmpty ? ROWS_MIN : UNLABELLED_TERMS_MIN;
  const addsUp = hasLabelWord(row) ? error < ROUNDED : error < EXACT && terms.length >= termsMin;
  return addsUp || row.cells.some(isPlainLabel) ? [{ row, at: rows.length - 1, error, terms: terms.length }] : [];
}

/** The candidates that sum one or several of the groups above them, or whose label leaves no doubt. */
function groupTotals({ rows, amounts }: List, isCandidate: (at: number) => boolean, tolerance: number): Found {
  const found: Found[number][] = [];
  /** The running sum and the number of its terms, where each group begins. */
  const starts = [{ sum: 0, count: 0 }];
  let [sum, count] = [0, 0];
  for (const [at, row] of rows.entries()) {
    const amount = amounts[at];
    if (amount === undefined) continue;
    if (isCandidate(at) && (amount !== 0 || row.cells.some(isTotalLabel))) {
      let best = { row, at, error: Number.POSITIVE_INFINITY, terms: 0 };
      for (const start of [...starts.slice(0, 1), ...starts.slice(-NESTED_GROUPS_MAX)]) {
        const error = Math.abs(sum - start.sum - amount) / (Math.abs(amount) || 1);
        if (error < best.error) best = { row, at, error, terms: count - start.count };
      }
      if (best.error < tolerance || row.cells.some(at === rows.length - 1 ? isPlainLabel : isSubtotalLabel)) {
        found.push(best);
        starts.push({ sum, count });
        continue;
      }
    }
    sum += amount;
    count += Number(amount !== 0);
  }
  return found;
}

/**
 * Returns a test of whether a row differs from the records as a total does in any language: it leaves a column empty
 * that most rows fill, its name is the only one that recurs, or it ends the table below such a row.
 */
async function setApartFinder({ columns, rows }: Table): Promise<(at: number) => boolean> {
  const usual: number[] = [];
  const giveWay = createYielder();
  for (const { index } of columns) {
    await giveWay();
    if (rows.filter(({ cells }) => !isEmpty(cells[index])).length * 2 >= rows.length) usual.push(index);
  }
  const names = rows.map(({ cells }) => cellToText(cells[columns[0]?.index ?? 0]));
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  const [label, other] = [...counts].flatMap(([name, count]) => (count > 1 ? name : []));
  const isSetApart = rows.map(
    ({ cells }, at) =>
      (other === undefined && counts.size * 2 > rows.length && names[at] === label) ||
      usual.some((index) => isEmpty(cells[index])),
  );
  return (at) => isSetApart[at] === true || (at === rows.length - 1 && isSetApart[at - 1] === true);
}

function isFootnote({ cells }: TableRow): boolean {
  const [first, second] = cells.filter((cell) => !isEmpty(cell));
  return second === undefined && MARKS.every((mark) => !amountIn(first, mark));
}

function amountIn(cell: Cell | undefined, mark: DecimalMark): number | undefined {
  if (typeof cell === 'number') return cell;
  const text = cellToText(cell).trim();
  return numberOf(text, mark) ?? readAmount(text, mark)?.value;
}
