/**
 * Reads a column of a text file whose numbers are not all plain. It accepts the spellings that programs give to
 * numbers, and none that people give to codes.
 *
 *     a number    0.6666666666666666    1500.0    9.99E+01    1.249,5
 *     text        12345678901234567     1.10      1E5         192.168.100.200
 */
import { numberOf, readAmount, type DecimalMark } from '../../../shared/merge/amounts.ts';

export interface SpelledNumbers {
  readonly decimalMark: DecimalMark;
  /** The JSON of each trimmed cell. */
  readonly numbers: ReadonlyMap<string, string>;
  /** The first cell that has two readings, if only the file's other columns reveal the decimal mark. */
  readonly assumed?: string;
}

interface Options {
  readonly readsGroups: boolean;
  /** The decimal mark of the file's other columns. */
  readonly fileMark: DecimalMark | undefined;
  /** The decimal mark that the user has chosen. */
  readonly chosenMark?: DecimalMark | undefined;
  /** The column is known to hold numbers. */
  readonly isNumeric: boolean;
}

export const DECIMAL_MARKS = ['.', ','] as const;
const DECIMAL = /^-?(?:0|[1-9]\d*)\.\d+$/;
const SCIENTIFIC = /^-?\d(?:\.\d+e[-+]\d{1,3}|e[-+]\d{2,3})$/i;
const GROUPED = /^-?[1-9]\d{0,2}(?:[.,'’\s]\d{3})+(?:[.,]\d+)?$/;
/** Spreadsheets shorten integers from this size on, so `9.78E+12` may be the rest of an article number. */
const SHORTENED_FROM = 1e11;
/** Smaller doubles lose digits. */
const NORMAL_FROM = 1e-307;
/** C and databases print a double with this many digits. */
const DOUBLE_DIGITS = 17;
/** The limit of `toPrecision`. */
const PRECISION_MAX = 100;

/** Returns `undefined` unless every text is a number. */
export function spelledNumbers(texts: readonly string[], options: Options): SpelledNumbers | undefined {
  if (options.chosenMark !== undefined)
    return readAll(texts, options.chosenMark, { ...options, readsGroups: true, isNumeric: true });
  const [first, second] = DECIMAL_MARKS.flatMap((mark) => readAll(texts, mark, options) ?? []);
  const assumed = texts.find((text) => first?.numbers.has(text) === true && hasTwoReadings(text));
  if (assumed === undefined || texts.some((text) => /[.,]/.test(text) && !hasTwoReadings(text))) return first;
  const chosen = [first, second].find((one) => one?.decimalMark === options.fileMark);
  return chosen && options.readsGroups ? { ...chosen, assumed } : undefined;
}

function hasTwoReadings(text: string): boolean {
  return /^-?[1-9]\d{0,2}[.,]\d{3}$/.test(text);
}

function readAll(
  texts: readonly string[],
  decimalMark: DecimalMark,
  { readsGroups, isNumeric, chosenMark }: Options,
): SpelledNumbers | undefined {
  const numbers = new Map<string, string>();
  for (const text of texts) {
    // A chosen mark declares the cells to be numbers, so the zeros of `2,500` are no sign of a code.
    const json = numberJson(text, decimalMark, readsGroups) ?? (chosenMark && plainJson(text, chosenMark));
    if (json === undefined) return undefined;
    numbers.set(text, json);
  }
  if (isNumeric) return { decimalMark, numbers };
  // `171 234 567` and `1E-05` are codes, unless a neighbour has decimals or is a small number.
  const hasQuantity = texts.some((text) => text.includes(decimalMark) || /^-?\d{1,3}$/.test(text));
  // In an outline, `1` and `1.0` are different items.
  const areDistinct = new Set([...numbers.values()].map(Number)).size === numbers.size;
  return hasQuantity && areDistinct ? { decimalMark, numbers } : undefined;
}

function plainJson(text: string, mark: DecimalMark): string | undefined {
  const json = text.replace(mark, '.');
  return text.includes(mark) && DECIMAL.test(json) ? json : undefined;
}

/** The JSON of a cell, or `undefined` if a number could change its meaning. */
export function numberJson(text: string, mark: DecimalMark, readsGroups: boolean): string | undefined {
  const plain = numberOf(text, mark);
  if (plain !== undefined) return String(plain);
  if (text.includes(mark === '.' ? ',' : '.') || /['’\s]/.test(text)) {
    const amount = readsGroups && GROUPED.test(text) ? readAmount(text, mark) : undefined;
    return amount?.isExact === true && Math.abs(amount.value) < SHORTENED_FROM ? String(amount.value) : undefined;
  }
  const json = text.replace(',', '.');
  const value = Number(json);
  const size = Math.abs(value);
  if (SCIENTIFIC.test(json)) return size < SHORTENED_FROM && keepsDigits(size, json) ? String(value) : undefined;
  if (!DECIMAL.test(json)) return undefined;
  if (json.endsWith('.0')) return numberOf(json.slice(0, -2), '.') === undefined ? undefined : json;
  return String(value) === json || value.toPrecision(DOUBLE_DIGITS) === json ? json : undefined;
}

/** Whether the double prints with the significant digits of the text. */
function keepsDigits(size: number, text: string): boolean {
  const digits = significantDigits(text);
  if (digits === '') return true;
  const printed = [String(size), size.toPrecision(Math.min(digits.length, PRECISION_MAX))];
  return size >= NORMAL_FROM && printed.map(significantDigits).includes(digits);
}

function significantDigits(text: string): string {
  return /[1-9](?:\d*[1-9])?/.exec(text.replace('.', '').replace(/e.*/i, ''))?.[0] ?? '';
}
