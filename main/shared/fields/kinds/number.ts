/** A number keeps its JSON spelling, such as `1.50` or `2e3`. */
import { amountOf, numberOf, readAmount } from '../../merge/amounts.ts';
import type { ColumnKind } from '../kind.ts';
import { t } from '../messages.ts';

const JSON_NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/;
const PLAIN_DECIMAL = /^-?\d+(?:\.\d+)?$/;
/** Digits with separators. A leading zero marks a code, not a number. */
const GROUPED = /^[-+\u2212]?(?!0\d)\d(?:[\d.,'’\s]*\d)?$/;

export const numberKind: ColumnKind<'number'> = {
  name: 'number',
  label: () => t('kindNumber'),
  recognizes: (value) => typeof value === 'number',
  isString: false,
  initial: () => '0',
  parse: (input) => (JSON_NUMBER.test(input.trim()) ? input.trim() : undefined),
  mistyped: {
    pattern: /^[-+]?[\d.,\s]+$/,
    message: (input) => t(input === '' ? 'numberMissing' : /^-?\d+,\d+$/.test(input) ? 'numberComma' : 'numberInvalid'),
  },
  format: (text) => text,
  sortRank: 10,
  sortKey: Number,
  filter: 'numbers',
  control: 'line',
  fromClipboard(cell, { decimalMark, isFormatted }) {
    const isLocalized = GROUPED.test(cell) && (isFormatted || !PLAIN_DECIMAL.test(cell));
    const amount = isLocalized ? readAmount(cell, decimalMark) : undefined;
    return amount?.isExact === true ? amount.value.toFixed(amount.decimals) : undefined;
  },
  // A German spreadsheet would read 3.5 as a date.
  toClipboard: (text, { decimalMark }) => (PLAIN_DECIMAL.test(text) ? text.replace('.', decimalMark) : text),
  toCell(text) {
    const number = Number(text);
    // A double would lose digits of a long integer.
    return Number.isInteger(number) && !Number.isSafeInteger(number) ? text : number;
  },
  matchesCell: (cell, text, { isTyped, decimalMark }) =>
    typeof cell === 'number' || (!isTyped && numberOf(text, decimalMark) !== undefined),
  fromCell: (cell, text, { decimalMark }) => (typeof cell === 'number' ? cell : amountOf(text, decimalMark)),
};
