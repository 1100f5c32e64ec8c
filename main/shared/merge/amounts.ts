/**
 * Parses amounts as people and spreadsheets write them: `1.516,17 €`, `(12.50)`, `50%`. The member uses these rules for
 * imports, and the window for sorting, filtering and sums.
 *
 * `118.000` is 118 in English and 118000 in German, so parsing needs a decimal mark. If the mark is unknown, a text is
 * a number only if it has just one possible value.
 */
import { isSymbol, SYMBOL_SHAPE } from '../fields/currencies.ts';

export type DecimalMark = '.' | ',';

export interface Amount {
  /** The value that a spreadsheet stores: 0.5 for `50%`. */
  readonly value: number;
  /** The displayed value: 50 for `50%`. */
  readonly shown: number;
  /** The number of digits after the decimal mark. */
  readonly decimals: number;
  /** `value` preserves every digit of the text. */
  readonly isExact: boolean;
  /** The text has grouping, a unit or zero padding, so a number format produced it and may have rounded it. */
  readonly isFormatted: boolean;
  /** The value of one unit in the last digit. */
  readonly step: number;
  /**
   * The maximum rounding error if a spreadsheet wrote this text without a format; `undefined` if no spreadsheet would.
   */
  readonly lost: number | undefined;
}

const MARKS = ['.', ','] as const;
/** The number of significant digits that spreadsheets keep and that a double always preserves. */
const DIGITS_MAX = 15;
/** Excel shortens unformatted numbers to this many digits: its CSV files have pi as `3.141592654`. */
const DIGITS_SHORTENED = 10;

const NUMBER = /^-?(?:0|[1-9]\d*)(?:[.,]\d*[1-9])?$/;
/** Accounting notation for negative amounts: `(12.50)`, `12.50-`. */
const BELOW_ZERO = /^\((.*)\)$|^(\d.*)-$/;
/** Sign, currency, sign, digits with separators, exponent, unit. Only the digits are required. */
const AMOUNT = new RegExp(
  String.raw`^([-+\u2212]?)\s?(?:(${SYMBOL_SHAPE})|[A-Z]{3}(?=\s))?\s?([-+\u2212]?)\s?([\d.,](?:[\d.,'’\s]*\d)?)(?:[eE]([-+]?\d{1,3}))?\s?(?:(${SYMBOL_SHAPE})|(%)|[A-Z]{3})?$`,
  'u',
);
/** All groups use the same separator, which differs from the decimal mark. India writes `₹1,23,456`. */
const DIGITS = {
  '.': /^(\d*|[1-9]\d{0,2}([,'’\s])\d{3}(?:\2\d{3})*|[1-9]\d?(?:,\d\d)+,\d{3})(?:\.(\d+))?$/,
  ',': /^(\d*|[1-9]\d{0,2}([.'’\s])\d{3}(?:\2\d{3})*)(?:,(\d+))?$/,
} as const;

/**
 * Parses a plain, unformatted number. Returns `undefined` if formatting the number would not give the same text, or if
 * the text has decimals and `mark` is unknown.
 */
export function numberOf(text: string, mark: DecimalMark | undefined): number | undefined {
  if (!NUMBER.test(text) || text === '-0' || MARKS.some((other) => other !== mark && text.includes(other)))
    return undefined;
  return text.replace(/[-.,]/g, '').length > DIGITS_MAX ? undefined : Number(text.replace(',', '.'));
}

export function readAmount(text: string, mark: DecimalMark): Amount | undefined {
  const [, inBrackets, before = inBrackets] = BELOW_ZERO.exec(text) ?? [];
  if (before !== undefined) return readAmount(`-${before}`, mark);
  const parts = partsOf(text, mark);
  if (parts === undefined) return undefined;
  const { plain, whole, decimals, exponent, isPercent } = parts;
  const power = Number(exponent ?? 0);
  const hundredths = isPercent ? 2 : 0;
  const shown = Number(`${plain}e${power}`);
  const value = Number(`${plain}e${power - hundredths}`);
  if (!Number.isFinite(shown)) return undefined;
  const digits = `${whole}${decimals}`.replace(/^0+/, '');
  const isLong = exponent === undefined && digits.length > DIGITS_MAX;
  const isShortened = exponent !== undefined || whole.length + decimals.length >= DIGITS_SHORTENED;
  const step = 10 ** (power - decimals.length - hundredths);
  return {
    value,
    shown,
    decimals: decimals.length,
    isExact: (exponent === undefined && !isLong) || String(shown) === (exponent === undefined ? plain : text),
    isFormatted: numberOf(text, mark) === undefined,
    step,
    lost: isLong && decimals === '' ? lostOf(digits) : isShortened ? step / 2 : 0,
  };
}

interface Parts {
  /** The number in JavaScript notation, without its exponent. */
  readonly plain: string;
  readonly whole: string;
  readonly decimals: string;
  readonly exponent: string | undefined;
  readonly isPercent: boolean;
}

function partsOf(text: string, mark: DecimalMark): Parts | undefined {
  const [, first = '', before, second = '', written = '', exponent, after, unit] = AMOUNT.exec(text) ?? [];
  const [, groups, , decimals = ''] = (written === '' ? null : DIGITS[mark].exec(written)) ?? [];
  const sign = first + second;
  if (groups === undefined || sign.length > 1) return undefined;
  if (![before, after].every((symbol) => symbol === undefined || isSymbol(symbol))) return undefined;
  // Without a currency, `1,23,456` may be a list.
  if (before === undefined && /,\d\d,/.test(groups)) return undefined;
  const whole = groups.replace(/\D/g, '');
  const plain = `${sign === '' || sign === '+' ? '' : '-'}${whole}${decimals === '' ? '' : '.'}${decimals}`;
  return { plain, whole, decimals, exponent, isPercent: unit === '%' };
}

/** Spreadsheets keep the first 15 digits of a long integer and write zeros for the rest. */
function lostOf(digits: string): number | undefined {
  return /^0+$/.test(digits.slice(DIGITS_MAX)) ? 10 ** (digits.length - DIGITS_MAX) : undefined;
}

/** All possible values of a text. `118.000` has two if the mark is unknown. */
export function readingsOf(text: string, mark: DecimalMark | undefined): readonly Amount[] {
  const [first, second] = (mark === undefined ? MARKS : [mark]).flatMap((each) => readAmount(text, each) ?? []);
  if (first === undefined) return [];
  return second === undefined || second.value === first.value ? [first] : [first, second];
}

/** Returns `undefined` if the text is not an amount, is ambiguous, or has more digits than a double preserves. */
export function parseExactAmount(text: string, mark: DecimalMark | undefined): number | undefined {
  const [amount, other] = readingsOf(text, mark);
  return amount?.isExact === true && other === undefined ? amount.value : undefined;
}

/** Infers the decimal mark of these texts. Returns `undefined` if none reveals it, or if they disagree. */
export function decimalMarkIn(texts: Iterable<string>): DecimalMark | undefined {
  const marks = new Set<DecimalMark>();
  for (const text of texts) {
    if (!/\d[.,]\d/.test(text)) continue;
    const [mark, other] = MARKS.filter((each) => readAmount(text, each) !== undefined);
    if (mark !== undefined && other === undefined) marks.add(mark);
  }
  const [mark] = marks;
  return marks.size === 1 ? mark : undefined;
}

/**
 * True if the texts appear to share one number format: the same number of decimals, and some padding, grouping or unit.
 */
export function haveFormat(texts: readonly string[], mark: DecimalMark | undefined): boolean {
  return (mark === undefined ? MARKS : [mark]).some((each) => {
    const decimals = new Set<number>();
    let isFormatted = false;
    for (const text of texts) {
      const amount = readAmount(text, each);
      if (amount === undefined || decimals.add(amount.decimals).size > 1) return false;
      isFormatted ||= amount.isFormatted;
    }
    return isFormatted;
  });
}

/** True if a spreadsheet could write `number` as this amount without a format. It writes at most 15 digits. */
export function couldBeWrittenAs({ value, lost }: Amount, number: number): boolean {
  return lost !== undefined && (Math.abs(number - value) <= lost || hasSameDigits(number, value));
}

/** True if a spreadsheet could display `number` as this amount with some number format. */
export function couldBeDisplayedAs(amount: Amount, number: number): boolean {
  // The factor allows for floating-point error.
  return (
    couldBeWrittenAs(amount, number) ||
    (amount.lost !== undefined &&
      (amount.shown === number || Math.abs(number - amount.value) <= (amount.step / 2) * (1 + 1e-9)))
  );
}

export function hasSameDigits(one: number, other: number): boolean {
  return one === other || one.toPrecision(DIGITS_MAX) === other.toPrecision(DIGITS_MAX);
}
