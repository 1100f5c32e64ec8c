/** The functions of formulas. docs/reference/formulas.md describes each. */
import { DATE_FUNCTIONS } from './dates.ts';
import type { FormulaFunction } from './definition.ts';
import { LOGIC_FUNCTIONS } from './logic.ts';
import { NUMBER_FUNCTIONS } from './numbers.ts';
import { TEXT_FUNCTIONS } from './text.ts';

const ALL = { ...LOGIC_FUNCTIONS, ...NUMBER_FUNCTIONS, ...TEXT_FUNCTIONS, ...DATE_FUNCTIONS };

export type FunctionName = keyof typeof ALL;

export const FUNCTION_NAMES = Object.keys(ALL) as readonly FunctionName[];

/** Finds a function's name in any letter case. */
export function functionName(word: string): FunctionName | undefined {
  const upper = word.toUpperCase();
  return FUNCTION_NAMES.find((name) => name === upper);
}

export function functionNamed(name: FunctionName): FormulaFunction {
  return ALL[name];
}

/** As in `ROUND(number, [decimals])`. */
export function signatureOf(name: FunctionName): string {
  return `${name}(${ALL[name].parameters})`;
}
