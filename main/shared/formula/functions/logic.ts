import { FormulaError } from '../formula-error.ts';
import { t } from '../messages.ts';
import { isBlankValue, toBoolean, type Value } from '../values.ts';
import { typed, variadic, type Context, type Evaluate, type FormulaFunction } from './definition.ts';

const NO_CONDITION = new FormulaError('no-match', () => t('noCondition'));

export const LOGIC_FUNCTIONS = {
  IF: {
    parameters: 'condition, then, [else]',
    accepts: (count) => count === 2 || count === 3,
    call: (args, context) => firstMatch(args, context, false),
  },
  IFS: {
    parameters: 'condition, then, …',
    accepts: (count) => count > 0 && count % 2 === 0,
    call: (args, context) => firstMatch(args, context, NO_CONDITION),
  },
  IFERROR: {
    parameters: 'value, fallback',
    accepts: (count) => count === 2,
    call([first, fallback], context) {
      const value = first?.(context) ?? null;
      return value instanceof FormulaError ? (fallback?.(context) ?? null) : value;
    },
  },
  AND: connective((conditions) => !conditions.includes(false)),
  OR: connective((conditions) => conditions.includes(true)),
  NOT: typed('condition', ['boolean'], (condition) => !condition),
  ISBLANK: predicate(isBlankValue),
  ISERROR: predicate((value) => value instanceof FormulaError),
} satisfies Record<string, FormulaFunction>;

/** @param args Pairs of a condition and a result, and optionally a last result without a condition. */
function firstMatch<C extends Context>(args: readonly Evaluate<C>[], context: C, otherwise: Value): Value {
  for (let at = 0; at < args.length; at += 2) {
    const value = args[at]?.(context) ?? null;
    const result = args[at + 1];
    if (result === undefined) return value;
    const condition = toBoolean(value);
    if (condition !== false) return condition === true ? result(context) : condition;
  }
  return otherwise;
}

function connective(combine: (conditions: readonly Value[]) => boolean): FormulaFunction {
  return variadic('condition', (values) => {
    const conditions = values.map(toBoolean);
    return conditions.find((condition) => condition instanceof FormulaError) ?? combine(conditions);
  });
}

function predicate(holds: (value: Value) => boolean): FormulaFunction {
  return {
    parameters: 'value',
    accepts: (count) => count === 1,
    call: ([value], context) => holds(value?.(context) ?? null),
  };
}
