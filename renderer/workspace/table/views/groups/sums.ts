/** The summaries of columns. Numbers are added as decimals, so 0.1 + 0.2 is 0.3. */
import type { ColumnSummary } from '../../../../../main/contract/index.ts';
import { isEmptyValue } from '../../../../../main/shared/fields/column-types.ts';
import { amountOf } from '../../../../../main/shared/fields/amounts.ts';
import { FormulaError } from '../../../../../main/shared/formula/formula-error.ts';
import { t } from '../messages.ts';
import type { Column } from '../../columns.ts';
import type { TableRow } from '../../../../../main/shared/table/rows.ts';

/** Numbers with up to this many decimals are added as safe integers, which is much faster than `BigInt`. */
const FAST_DECIMALS = 4;
const FAST_SCALE = 10 ** FAST_DECIMALS;
const DECIMALS_MAX = 20;
const AVERAGE_DIGITS = 3;

export function summariesOf({ isNumeric }: Column): readonly ColumnSummary[] {
  return isNumeric ? ['none', 'sum', 'average', 'min', 'max', 'filled', 'empty'] : ['none', 'filled', 'empty'];
}

/** A stored summary that does not suit the column has no effect. */
export function columnSummaryOf(column: Column): ColumnSummary {
  return summariesOf(column).find((one) => one === column.spec?.summary) ?? (column.isNumeric ? 'sum' : 'none');
}

/** The summary for print. Only a complete sum has no explanation. */
export function printedSummaryText(column: Column, rows: readonly TableRow[]): string {
  const [summary, found] = [columnSummaryOf(column), columnSum(column, rows)];
  if (found.sum === '' || (summary === 'sum' && found.leftOut === 0)) return found.sum;
  return t('sum', { ...found, name: t('summaryName', { summary }) });
}

/**
 * The formatted summary, which is `''` without a result, and the number of filled cells that are not numbers. As in a
 * spreadsheet, a formula's error replaces a computed result.
 */
export function columnSum(
  column: Column,
  rows: readonly TableRow[],
  summary = columnSummaryOf(column),
): { sum: string; leftOut: number } {
  if (summary === 'none' || rows.length === 0) return { sum: '', leftOut: 0 };
  if (summary !== 'filled' && summary !== 'empty') return numericSummary(column, rows, REDUCERS[summary]);
  const empty = rows.map((row) => column.valueOf(row)).filter((value) => value === false || isEmptyValue(value)).length;
  return { sum: (summary === 'empty' ? empty : rows.length - empty).toLocaleString(), leftOut: 0 };
}

type Reducer = (numbers: readonly number[], column: Column) => number;

const REDUCERS: Readonly<Record<'sum' | 'average' | 'min' | 'max', Reducer>> = {
  sum: exactSum,
  average,
  min: (numbers) => numbers.reduce((a, b) => Math.min(a, b)),
  max: (numbers) => numbers.reduce((a, b) => Math.max(a, b)),
};

/** Rounds the result unless the column's format does. */
function average(numbers: readonly number[], { spec }: Column): number {
  const mean = exactSum(numbers) / numbers.length;
  if (spec?.decimals !== undefined || spec?.currency !== undefined) return mean;
  return Number(Math.abs(mean) < 1 ? mean.toPrecision(AVERAGE_DIGITS) : mean.toFixed(AVERAGE_DIGITS - 1));
}

function numericSummary(column: Column, rows: readonly TableRow[], reduce: Reducer): ReturnType<typeof columnSum> {
  let leftOut = 0;
  const numbers: number[] = [];
  for (const row of rows) {
    const value = column.valueOf(row) ?? '';
    if (value instanceof FormulaError) return { sum: value.short, leftOut: 0 };
    const amount = amountOf(value, column.decimalMark);
    if (amount !== undefined && Number.isFinite(amount)) numbers.push(amount);
    else if (value !== '') leftOut += 1;
  }
  if (numbers.length === 0) return { sum: '', leftOut: 0 };
  const sum = reduce(numbers, column);
  const text = column.type?.format(sum) ?? sum.toLocaleString(undefined, { maximumFractionDigits: DECIMALS_MAX });
  return { sum: text, leftOut };
}

/** Adds the shortest decimal forms of finite numbers, and rounds only the result. */
export function exactSum(numbers: readonly number[]): number {
  let fast = 0;
  let [units, exponent] = [0n, -FAST_DECIMALS];
  for (const number of numbers) {
    const scaled = Math.round(number * FAST_SCALE);
    if (scaled / FAST_SCALE === number && Math.abs(scaled) < 1e15 && Number.isSafeInteger(fast + scaled)) {
      fast += scaled;
      continue;
    }
    const [mantissa = '', power = ''] = number.toExponential().split('e');
    const [whole = '', fraction = ''] = mantissa.split('.');
    const own = Number(power) - fraction.length;
    if (own < exponent) [units, exponent] = [units * 10n ** BigInt(exponent - own), own];
    units += BigInt(whole + fraction) * 10n ** BigInt(own - exponent);
  }
  return Number(`${units + BigInt(fast) * 10n ** BigInt(-FAST_DECIMALS - exponent)}e${exponent}`);
}
