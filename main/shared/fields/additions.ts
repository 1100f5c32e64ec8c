/** Typed input that changes a number, such as `+5`. Imports and pasted cells never add. */
import type { ColumnSpec } from '../../contract/data/tables.ts';
import { valueJson } from '../meaning/values.ts';
import type { Notation } from './kind.ts';
import { numberKind } from './kinds/number.ts';
import { decimals } from '../merge/decision.ts';
import { declaredKind, isNumeric } from './column-types.ts';

/**
 * The amount that the input adds, or `undefined` if it is a plain value. `-5` takes only from a count, because other
 * numbers are often negative.
 * @param spec `undefined` for a number in an undeclared column.
 */
export function typedAmount(input: string, spec: ColumnSpec | undefined, notation: Notation): number | undefined {
  const [, sign, digits = ''] = /^([-+\u2212])\s*([^-+\u2212%(\s][^-+\u2212]*)$/.exec(input.trim()) ?? [];
  const kind = spec?.kind ?? 'number';
  const adds = kind === 'count' || (sign === '+' && isNumeric(kind));
  if (sign === undefined || !adds) return undefined;
  if (spec && digits.includes('%') && declaredKind(kind).acceptsUnit?.('%', spec) !== true) return undefined;
  const amount = Number(spec === undefined ? numberKind.parse(digits) : valueJson(digits, spec, { notation }));
  return amount <= Number.MAX_SAFE_INTEGER ? amount * (sign === '+' ? 1 : -1) : undefined;
}

/** The operands of `3+5` or `3-5` in a declared column of numbers. In other columns, `10-12` may be a range or a code. */
export function typedSum(
  input: string,
  spec: ColumnSpec | undefined,
  notation: Notation,
): { readonly from: number; readonly amount: number } | undefined {
  if (!isNumeric(spec?.kind)) return undefined;
  const [, first = '', sign, second = ''] = /^(-?[\d.,]+)\s*([-+\u2212])\s*([\d.,]+)$/.exec(input.trim()) ?? [];
  if (sign === undefined) return undefined;
  const [from = NaN, size = NaN] = [first, second].map((operand) => Number(valueJson(operand, spec, { notation })));
  return Math.abs(from) + size <= Number.MAX_SAFE_INTEGER ? { from, amount: sign === '+' ? size : -size } : undefined;
}

/** `=-5` sets a count to -5. */
export function withoutEquals(input: string): string {
  return input.replace(/^\s*=\s*(?=[-+\u2212]?[\d.,]+\s*$)/, '');
}

/** Adds with the decimals of the operands, so that 0.1 and 0.2 make 0.3. An empty value counts as zero. */
export function plus(value: unknown, amount: number): number {
  const before = typeof value === 'number' ? value : 0;
  return Number((before + amount).toFixed(Math.min(100, Math.max(decimals(before), decimals(amount)))));
}
