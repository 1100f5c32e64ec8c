/**
 * Amounts as people and spreadsheets write them: `1.516,17 €`, `(12.50)`, `50%`. Members take them from
 * tables, and windows sort, filter and add them up, by the same rules.
 *
 *   118.000   is 118 in English, and 118000 in German
 *
 * So a text is read for one decimal mark. Where none is known, only what both give alike is a number.
 */

export type DecimalMark = '.' | ',';

export interface Amount {
  /** As spreadsheets keep it: 0.5 for `50%`. */
  readonly value: number;
  /** As people read it: 50 for `50%`. */
  readonly shown: number;
  /** Digits behind the decimal mark. */
  readonly decimals: number;
  /** All of its digits are in `value`. */
  readonly isExact: boolean;
  /** Grouped, with a unit or with zeros at an end: a format gave it this form, and may have rounded it. */
  readonly isFormatted: boolean;
  /** What one more in the last digit comes to. */
  readonly step: number;
  /** By how much the number may differ that a spreadsheet wrote so without a format; `undefined`: it did not write this. */
  readonly lost: number | undefined;
}

const MARKS = ['.', ','] as const;
/** Digits that a spreadsheet keeps, and that every double gives back. */
const DIGITS_MAX = 15;
/** With so many, Excel has shortened a number that has no format: pi is `3.141592654` in its CSV files. */
const DIGITS_SHORTENED = 10;

const NUMBER = /^-?(?:0|[1-9]\d*)(?:[.,]\d*[1-9])?$/;
/** Below zero, as accounts have it: `(12.50)`, `12.50-`. */
const BELOW_ZERO = /^\((.*)\)$|^(\d.*)-$/;
/** A sign before or behind a unit, digits with what people put between them, an exponent, and a unit. */
const AMOUNT =
  /^([-+\u2212]?)\s?(?:[€$£¥]|[A-Z]{3}(?=\s))?\s?([-+\u2212]?)\s?([\d.,](?:[\d.,'’\s]*\d)?)(?:[eE]([-+]?\d{1,3}))?\s?([€$£¥%]|[A-Z]{3})?$/;
/** Groups of three have one mark between them all, and it is not the one before the decimals. */
const DIGITS = {
  '.': /^(\d*|[1-9]\d{0,2}([,'’\s])\d{3}(?:\2\d{3})*)(?:\.(\d+))?$/,
  ',': /^(\d*|[1-9]\d{0,2}([.'’\s])\d{3}(?:\2\d{3})*)(?:,(\d+))?$/,
} as const;

/** A number as programs write it. @returns `undefined` unless it would be spelled the same again, and for `1.249` where no mark is known. */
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
  const [shown, value] = [Number(`${plain}e${power}`), Number(`${plain}e${power - hundredths}`)];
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
  /** As programs write it, without its exponent. */
  readonly plain: string;
  readonly whole: string;
  readonly decimals: string;
  readonly exponent: string | undefined;
  readonly isPercent: boolean;
}

function partsOf(text: string, mark: DecimalMark): Parts | undefined {
  const [, first = '', second = '', written = '', exponent, unit] = AMOUNT.exec(text) ?? [];
  const [, groups, , decimals = ''] = (written === '' ? null : DIGITS[mark].exec(written)) ?? [];
  const sign = first + second;
  if (groups === undefined || sign.length > 1) return undefined;
  const whole = groups.replace(/\D/g, '');
  const plain = `${sign === '' || sign === '+' ? '' : '-'}${whole}${decimals === '' ? '' : '.'}${decimals}`;
  return { plain, whole, decimals, exponent, isPercent: unit === '%' };
}

/** Of a long whole number spreadsheets keep the first digits, and write zeros for the others. */
function lostOf(digits: string): number | undefined {
  return /^0+$/.test(digits.slice(DIGITS_MAX)) ? 10 ** (digits.length - DIGITS_MAX) : undefined;
}

/** What the text may say: two amounts for `118.000` where no mark is known. */
export function readingsOf(text: string, mark: DecimalMark | undefined): readonly Amount[] {
  const [first, second] = (mark === undefined ? MARKS : [mark]).flatMap((each) => readAmount(text, each) ?? []);
  if (first === undefined) return [];
  return second === undefined || second.value === first.value ? [first] : [first, second];
}

/** The number that the text stands for. @returns `undefined` where it may be two, or has more digits than a number keeps. */
export function amountOf(text: string, mark: DecimalMark | undefined): number | undefined {
  const [amount, other] = readingsOf(text, mark);
  return amount?.isExact === true && other === undefined ? amount.value : undefined;
}

/** The mark that these texts have before their decimals. @returns `undefined` where none of them tells it, or they differ. */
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

/** Have these texts the look that one format gives to a column: as many decimals each, and zeros or groups? */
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

/** Would a spreadsheet without formats write this number so? It keeps 15 digits, and of some it writes fewer. */
export function isSpelledSo({ value, lost }: Amount, number: number): boolean {
  return lost !== undefined && (Math.abs(number - value) <= lost || hasSameDigits(number, value));
}

/** Would a spreadsheet show this number so, in a format of its own? */
export function isShownSo(amount: Amount, number: number): boolean {
  // Binary fractions leave a rest.
  return (
    isSpelledSo(amount, number) ||
    (amount.lost !== undefined &&
      (amount.shown === number || Math.abs(number - amount.value) <= (amount.step / 2) * (1 + 1e-9)))
  );
}

export function hasSameDigits(one: number, other: number): boolean {
  return one === other || one.toPrecision(DIGITS_MAX) === other.toPrecision(DIGITS_MAX);
}
