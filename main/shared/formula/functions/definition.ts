/** The shape of a formula function, and a helper that converts its arguments. */
import type { Day } from '../day.ts';
import { isAbort, toBoolean, toDay, toNumber, toText, type Value } from '../values.ts';

/** All that a function can read besides its arguments. */
export interface Context {
  readonly title: string;
  readonly key: string;
  today(): Value;
}

/** A compiled expression. */
export type Evaluate<C extends Context = Context> = (context: C) => Value;

export interface FormulaFunction {
  /** As in `number, [decimals]`. Brackets mark an optional parameter, and `…` a repetition. */
  readonly parameters: string;
  accepts(count: number): boolean;
  /** The arguments are not evaluated yet, so that `IF` can skip a branch. */
  call<C extends Context>(args: readonly Evaluate<C>[], context: C): Value;
}

interface Types {
  readonly number: number;
  readonly text: string;
  readonly date: Day;
  readonly boolean: boolean;
}

const CONVERSIONS = { number: toNumber, text: toText, date: toDay, boolean: toBoolean };

/** Defines a function whose arguments are converted to `types`. The first argument that fails becomes the result. */
export function typed<const T extends readonly (keyof Types)[]>(
  parameters: string,
  types: T,
  compute: (...args: { -readonly [At in keyof T]: Types[T[At]] }) => Value,
): FormulaFunction {
  const required = types.length - (parameters.split('[').length - 1);
  const conversions = types.map((type) => CONVERSIONS[type]);
  return {
    parameters,
    accepts: (count) => count >= required && count <= types.length,
    call(args, context) {
      const values: unknown[] = [];
      for (const argument of args) {
        const value = conversions[values.length]?.(argument(context));
        if (isAbort(value)) return value;
        values.push(value);
      }
      return compute(...(values as Parameters<typeof compute>));
    },
  };
}

/** Defines a function of one or more values of any type, errors included. */
export function variadic(parameter: string, compute: (values: readonly Value[]) => Value): FormulaFunction {
  return {
    parameters: `${parameter}, …`,
    accepts: (count) => count > 0,
    call: (args, context) => compute(args.map((argument) => argument(context))),
  };
}
