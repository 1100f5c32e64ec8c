/**
 * Amounts that records store as strings, because the user's spreadsheet had them that way: `1.516,17 €`, `99.50`. They
 * keep their spelling, but are sorted, filtered and summed by value.
 */
import { currencyOf, isSignOf, signIn } from './currencies.ts';
import { decimalMarkIn, readAmount, type DecimalMark } from '../merge/amounts.ts';

/** A leading zero marks a code, not an amount. */
export const LEADING_ZERO = /^0\d/;
const CODE = /^[A-Z]{3}$/;
/** Most currencies have fewer decimals than this. The Kuwaiti dinar is one of the exceptions. */
const THOUSAND_DIGITS = 3;

/**
 * The decimal mark of a column of amounts. Unless each text has a currency, some must have decimals, and all of these
 * the same number, because `1.9` and `1.10` are versions or section numbers.
 * @param currency The currency that a symbol such as `Ft` is known to mean. Otherwise that symbol may be a unit.
 * @returns `undefined` if the texts are not amounts.
 */
export function decimalMarkOf(texts: readonly string[], currency = ''): DecimalMark | undefined {
  const isWhole = (mark: DecimalMark): boolean =>
    texts.every((text) => readAmount(text, mark)?.decimals === 0 && isMoney(text));
  const mark = decimalMarkIn(texts) ?? (['.', ','] as const).find(isWhole);
  if (mark === undefined) return undefined;
  const decimals = new Set<number>();
  for (const text of texts) {
    const amount = LEADING_ZERO.test(text) ? undefined : readAmount(text, mark);
    if (amount === undefined) return undefined;
    if (amount.decimals > 0) decimals.add(amount.decimals);
  }
  const signs = [...new Set(texts.flatMap((text) => signIn(text) ?? []))];
  if (signs.some((sign) => !CODE.test(sign) && !isSignOf(sign, currency) && currencyOf(sign) === undefined))
    return undefined;
  if (decimals.size === 1) return mark;
  // Beside `2.50 €`, `1.500 €` is a thousand with the other mark.
  return !decimals.has(THOUSAND_DIGITS) && texts.every(isMoney) ? mark : undefined;
}

/**
 * The numeric value of a cell. A string that only parses with the other decimal mark is read with that mark.
 * @param decimalMark Set if the column's strings are amounts.
 * @returns `undefined` if the value is not a number.
 */
export function amountOf(value: unknown, decimalMark: DecimalMark | undefined): number | undefined {
  if (typeof value === 'number') return value;
  if (typeof value !== 'string' || decimalMark === undefined) return undefined;
  const amount = readAmount(value, decimalMark);
  const needsOtherMark = amount === undefined || (amount.decimals === THOUSAND_DIGITS && isMoney(value));
  return ((needsOtherMark ? readAmount(value, decimalMark === '.' ? ',' : '.') : undefined) ?? amount)?.shown;
}

/** The currency, percent sign or three-letter unit of an amount, or `''`. */
export function unitIn(text: string): string {
  return /\d/.test(text) ? (signIn(text) ?? /%/.exec(text)?.[0] ?? '') : '';
}

/** Money does not have three decimals, so `1.500 €` is 1500 with either decimal mark. */
function isMoney(text: string): boolean {
  const sign = signIn(text);
  return sign !== undefined && (!CODE.test(sign) || isCurrency(sign));
}

const currencies = new Map<string, boolean>();

/** Whether the code is a currency with fewer than three decimals. `KWH` is not a currency, and `KWD` has three. */
function isCurrency(code: string): boolean {
  const known = currencies.get(code);
  if (known !== undefined) return known;
  const { maximumFractionDigits = 0 } = new Intl.NumberFormat('en', {
    style: 'currency',
    currency: code,
  }).resolvedOptions();
  const isCommonCurrency = Intl.supportedValuesOf('currency').includes(code) && maximumFractionDigits < THOUSAND_DIGITS;
  currencies.set(code, isCommonCurrency);
  return isCommonCurrency;
}
