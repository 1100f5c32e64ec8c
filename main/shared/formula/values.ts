/** The values inside the interpreter, and the conversions between their types. */
import { parseExactAmount } from '../merge/amounts.ts';
import { Day } from './day.ts';
import { significant } from './decimal.ts';
import { FormulaError } from './formula-error.ts';
import { TEXT_MAX } from './limits.ts';
import { t } from './messages.ts';

/**
 * An empty date, or a calculation with one. It passes through arithmetic like an error and is shown as an empty cell.
 * As 0, it would make every row without a date overdue.
 */
export const NO_DATE = Symbol('no date');

/** `null` is an empty cell, which counts as 0, `""` or `FALSE`. */
export type Value = number | string | boolean | Day | null | Abort;

/** A value that ends a calculation and becomes its result. */
export type Abort = FormulaError | typeof NO_DATE;

/** Longer text is neither parsed as a number nor quoted in full. */
const SHORT_TEXT_MAX = 40;

export function isAbort(value: unknown): value is Abort {
  return value === NO_DATE || value instanceof FormulaError;
}

export function isBlankValue(value: Value): value is null | '' | typeof NO_DATE {
  return value === null || value === '' || value === NO_DATE;
}

/** Text is a number only if it has one reading: `1.000` has two. */
export function toNumber(value: Value): number | Abort {
  if (typeof value === 'number' || isAbort(value)) return value;
  if (value === null || value === '') return 0;
  if (typeof value === 'boolean') return Number(value);
  return (typeof value === 'string' ? parseFormulaNumber(value) : undefined) ?? notNumber(value);
}

export function parseFormulaNumber(text: string, decimalMark?: '.' | ','): number | undefined {
  return text.length > SHORT_TEXT_MAX ? undefined : parseExactAmount(text.trim(), decimalMark);
}

export function toText(value: Value): string | FormulaError {
  if (typeof value === 'string' || value instanceof FormulaError) return value;
  if (typeof value === 'number') return String(significant(value));
  if (typeof value === 'boolean') return value ? 'TRUE' : 'FALSE';
  return value instanceof Day ? value.iso : '';
}

export function toDay(value: Value): Day | Abort {
  if (value instanceof Day || value instanceof FormulaError) return value;
  if (isBlankValue(value)) return NO_DATE;
  const day = typeof value === 'string' ? Day.parse(value) : undefined;
  return day ?? new FormulaError('type', () => t('notDate', { text: excerpt(value) }));
}

export function toBoolean(value: Value): boolean | FormulaError {
  if (typeof value === 'boolean' || value instanceof FormulaError) return value;
  if (typeof value === 'number') return value !== 0;
  return isBlankValue(value) ? false : new FormulaError('type', () => t('notBoolean', { text: excerpt(value) }));
}

/** Replaces a result that is out of range with an error. */
export function inRange(value: Value): Value {
  if (typeof value === 'number')
    return Number.isFinite(value) ? value : new FormulaError('range', () => t('numberRange'));
  return value instanceof Day && !value.isInRange ? new FormulaError('range', () => t('dateRange')) : value;
}

/** The beginning of a value, for an error message. */
export function excerpt(value: Value): string {
  const text = toText(value);
  if (typeof text !== 'string') return text.short;
  return text.length > SHORT_TEXT_MAX ? `${text.slice(0, SHORT_TEXT_MAX)}…` : text;
}

export function notNumber(value: Value): FormulaError {
  return new FormulaError('type', () => t('notNumber', { text: excerpt(value) }));
}

export function badArgument(value: Value): FormulaError {
  return new FormulaError('range', () => t('argumentRange', { text: excerpt(value) }));
}

export const DIVISION_BY_ZERO = new FormulaError('division-by-zero', () => t('divisionByZero'));
export const TEXT_TOO_LONG = new FormulaError('limit', () => t('textTooLong', { max: TEXT_MAX }));
