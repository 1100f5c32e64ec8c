/** Formulas for common colour rules. */
import { quoteName } from '../formula/tokens.ts';

export function pastFormula(field: string): string {
  return `${quoteName(field)} < TODAY()`;
}

export function soonFormula(field: string, days: number): string {
  return `AND(${quoteName(field)} >= TODAY(), ${quoteName(field)} <= TODAY() + ${days})`;
}

export function comparisonFormula(field: string, operator: '<' | '>', other: string): string {
  return `${quoteName(field)} ${operator} ${quoteName(other)}`;
}
