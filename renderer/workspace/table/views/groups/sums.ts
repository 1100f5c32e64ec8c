/** The sums of numeric columns. They are added as decimals, so 0.1 + 0.2 is 0.3. */
import { amountOf } from '../../../../../main/shared/fields/amounts.ts';
import { FormulaError } from '../../../../../main/shared/formula/formula-error.ts';
import { t } from '../messages.ts';
import type { Column } from '../../columns.ts';
import type { TableRow } from '../../../../../main/shared/table/rows.ts';

/** Numbers with up to this many decimals are added as safe integers, which is much faster than `BigInt`. */
const FAST_DECIMALS = 4;
const FAST_SCALE = 10 ** FAST_DECIMALS;
const DECIMALS_MAX = 20;

/** The sum for print, which says in words if it is incomplete. */
export function sumText(column: Column, rows: readonly TableRow[]): string {
  const found = columnSum(column, rows);
  return found.leftOut === 0 ? found.sum : t('sum', found);
}

/**
 * The formatted sum, which is `''` without any number, and the number of filled cells that are not numbers. As in a
 * spreadsheet, a formula's error replaces the sum.
 */
export function columnSum(column: Column, rows: readonly TableRow[]): { sum: string; leftOut: number } {
  if (!column.isNumeric) return { sum: '', leftOut: 0 };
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
  const sum = exactSum(numbers);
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
