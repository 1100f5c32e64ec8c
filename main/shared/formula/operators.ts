/** The binary operators. */
import { Day, isZoned } from './day.ts';
import { add, divide, multiply, significant } from './decimal.ts';
import { FormulaError } from './formula-error.ts';
import { TEXT_MAX } from './limits.ts';
import { t } from './messages.ts';
import {
  DIVISION_BY_ZERO,
  excerpt,
  isAbort,
  isBlankValue,
  NO_DATE,
  parseFormulaNumber,
  TEXT_TOO_LONG,
  toDay,
  toNumber,
  toText,
  type Value,
} from './values.ts';
import { DAY_MS } from '../time-of-day.ts';

/** From the weakest to the strongest binding. All associate to the left, also `^`. */
export const PRECEDENCE = [['=', '<>', '<', '<=', '>', '>='], ['&'], ['+', '-'], ['*', '/'], ['^']] as const;

export type Operator = (typeof PRECEDENCE)[number][number];

type Binary = (left: Value, right: Value) => Value;

const addNumbers = numeric(add);
const subtractNumbers = numeric((a, b) => add(a, -b));
/** Comparisons ignore letter case but not accents. The locale is fixed, so that all devices get the same result. */
let collator: Intl.Collator | undefined;

/** The operands are never errors. */
export const OPERATORS: Readonly<Record<Operator, Binary>> = {
  '+': plus,
  '-': minus,
  '*': numeric(multiply),
  '/': numeric((a, b) => (b === 0 ? DIVISION_BY_ZERO : divide(a, b))),
  '^': numeric(power),
  '&': concatenate,
  '=': (left, right) => isEqual(left, right),
  '<>': (left, right) => !isEqual(left, right),
  '<': ordering((order) => order < 0),
  '<=': ordering((order) => order <= 0),
  '>': ordering((order) => order > 0),
  '>=': ordering((order) => order >= 0),
};

export function power(base: number, exponent: number): Value {
  return base === 0 && exponent < 0 ? DIVISION_BY_ZERO : base ** exponent;
}

export function concatenate(left: Value, right: Value): Value {
  const a = toText(left);
  const b = toText(right);
  if (typeof a !== 'string') return a;
  if (typeof b !== 'string') return b;
  return a.length + b.length > TEXT_MAX ? TEXT_TOO_LONG : a + b;
}

function numeric(operate: (a: number, b: number) => Value): Binary {
  return (left, right) => {
    const a = toNumber(left);
    if (typeof a !== 'number') return a;
    const b = toNumber(right);
    return typeof b === 'number' ? operate(a, b) : b;
  };
}

/** Reads text such as `2027-04-03` as a date. */
function withDates(value: Value): Value {
  return typeof value === 'string' ? (Day.parse(value) ?? value) : value;
}

function plus(left: Value, right: Value): Value {
  const a = withDates(left);
  const b = withDates(right);
  if (a instanceof Day) return shift(a, b, 1);
  return b instanceof Day ? shift(b, a, 1) : addNumbers(a, b);
}

function minus(left: Value, right: Value): Value {
  const a = withDates(left);
  const b = withDates(right);
  if (!(b instanceof Day)) return a instanceof Day ? shift(a, b, -1) : subtractNumbers(a, b);
  const end = toDay(a);
  return isAbort(end) ? end : end.msSince(b) / DAY_MS;
}

function shift(day: Day, by: Value, sign: 1 | -1): Value {
  const days = toNumber(by);
  return isAbort(days) ? days : day.plusDays(sign * significant(days));
}

function isEqual(left: Value, right: Value): boolean {
  if (left === NO_DATE || right === NO_DATE) return isBlankValue(left) && isBlankValue(right);
  return left === right || compare(left, right) === 0;
}

/** An empty date is neither before nor after anything. */
function ordering(holds: (order: number) => boolean): Binary {
  return (left, right) => {
    if (left === NO_DATE || right === NO_DATE) return false;
    if ((left instanceof Day && isBlankValue(right)) || (right instanceof Day && isBlankValue(left))) return false;
    const order = orderBesideDayText(left, right) ?? compare(left, right);
    if (!Number.isNaN(order)) return holds(order);
    return new FormulaError('type', () => t('notComparable', { left: excerpt(left), right: excerpt(right) }));
  };
}

/** A zoned time and a text without a time sort as texts. Programs rely on `at > "2026-01-05"` including that day. */
function orderBesideDayText(left: Value, right: Value): number | undefined {
  if (typeof left !== 'string' || typeof right !== 'string' || isZoned(left) === isZoned(right)) return undefined;
  return Day.parse(isZoned(left) ? right : left)?.time === '' ? compareTexts(left, right) : undefined;
}

/** Negative if `left` comes first, and `NaN` if the types cannot be compared. */
function compare(left: Value, right: Value): number {
  if (left instanceof Day || right instanceof Day) return compareDates(withDates(left), withDates(right));
  const order = isZoned(left) || isZoned(right) ? compareDates(withDates(left), withDates(right)) : NaN;
  if (!Number.isNaN(order)) return order;
  const a = left ?? '';
  const b = right ?? '';
  if (typeof a === 'string' && typeof b === 'string') return compareTexts(a, b);
  return numberOf(left) - numberOf(right);
}

function compareTexts(a: string, b: string): number {
  return (collator ??= new Intl.Collator('en', { sensitivity: 'accent' })).compare(a, b);
}

/** A day without a time equals each of its times, so `Due = TODAY()` holds all day. */
function compareDates(a: Value, b: Value): number {
  if (!(a instanceof Day && b instanceof Day)) return NaN;
  return a.time === '' || b.time === '' ? a.serial - b.serial : a.msSince(b);
}

function numberOf(value: Value): number {
  if (typeof value === 'string') return parseFormulaNumber(value) ?? NaN;
  return typeof value === 'number' ? significant(value) : Number(value === true);
}
