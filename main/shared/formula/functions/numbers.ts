import { Day, isZoned } from '../day.ts';
import {
  add,
  awayFromZero,
  divide,
  halfAwayFromZero,
  modulo,
  roundToDecimals,
  roundToMultiple,
  type Rounding,
} from '../decimal.ts';
import { FormulaError } from '../formula-error.ts';
import { power } from '../operators.ts';
import { DIVISION_BY_ZERO, isAbort, isBlankValue, NO_DATE, toDay, toNumber, type Value } from '../values.ts';
import { typed, variadic, type FormulaFunction } from './definition.ts';

/** The functions that also take the values of linking rows. */
export const AGGREGATES = {
  SUM: (values) => aggregate(values, sum),
  COUNT: (values) =>
    values.find((one) => one instanceof FormulaError) ?? values.filter((one) => !isBlankValue(one)).length,
  AVERAGE: (values) =>
    aggregate(values, (numbers) => (numbers.length === 0 ? DIVISION_BY_ZERO : divide(sum(numbers), numbers.length))),
  MIN: (values) => extreme(values, Math.min),
  MAX: (values) => extreme(values, Math.max),
} satisfies Record<string, (values: readonly Value[]) => Value>;

export const NUMBER_FUNCTIONS = {
  SUM: variadic('number', AGGREGATES.SUM),
  COUNT: variadic('value', AGGREGATES.COUNT),
  AVERAGE: variadic('number', AGGREGATES.AVERAGE),
  MIN: variadic('value', AGGREGATES.MIN),
  MAX: variadic('value', AGGREGATES.MAX),
  ABS: typed('number', ['number'], Math.abs),
  MOD: typed('number, divisor', ['number', 'number'], (number, divisor) =>
    divisor === 0 ? DIVISION_BY_ZERO : modulo(number, divisor),
  ),
  POWER: typed('number, exponent', ['number', 'number'], power),
  SQRT: typed('number', ['number'], Math.sqrt),
  ROUND: toDecimals(halfAwayFromZero),
  ROUNDUP: toDecimals(awayFromZero),
  ROUNDDOWN: toDecimals(Math.trunc),
  INT: typed('number', ['number'], (number) => roundToDecimals(number, 0, Math.floor)),
  CEILING: toMultiple(Math.ceil),
  FLOOR: toMultiple(Math.floor),
} satisfies Record<string, FormulaFunction>;

function sum(numbers: readonly number[]): number {
  return numbers.reduce(add, 0);
}

/** Skips empty values. */
function aggregate(values: readonly Value[], compute: (numbers: readonly number[]) => Value): Value {
  const numbers = values.filter((value) => !isBlankValue(value)).map(toNumber);
  return numbers.find(isAbort) ?? compute(numbers as number[]);
}

/** The result is a date if an argument is one. */
function extreme(values: readonly Value[], pick: (a: number, b: number) => number): Value {
  const none = values.includes(NO_DATE) ? NO_DATE : 0;
  if (!values.some((value) => value instanceof Day || isZoned(value)))
    return aggregate(values, (numbers) => (numbers.length === 0 ? none : numbers.reduce((a, b) => pick(a, b))));
  const days = values.filter((value) => !isBlankValue(value)).map(toDay);
  return days.find(isAbort) ?? (days as Day[]).reduce((a, b) => (pick(0, b.msSince(a)) === 0 ? a : b));
}

function toDecimals(rounding: Rounding): FormulaFunction {
  return typed('number, [decimals]', ['number', 'number'], (number, decimals = 0) =>
    roundToDecimals(number, decimals, rounding),
  );
}

function toMultiple(rounding: Rounding): FormulaFunction {
  return typed('number, [step]', ['number', 'number'], (number, step = 1) => roundToMultiple(number, step, rounding));
}
