import type { ColumnSpec } from '../../../../main/contract/index.ts';
import { systemNotation } from '../../../../main/shared/fields/notation.ts';
import type { FieldKind } from '../../../../main/shared/fields/record.ts';
import { plus, typedAmount, typedSum } from '../../../../main/shared/fields/additions.ts';
import { readDate } from '../../../../main/shared/meaning/values.ts';
import { today } from '../../../content/forms/today.ts';

/**
 * The JSON that `tomorrow` or `+5` stands for, or `undefined` for other input.
 * @param before The field's JSON before the user began to type.
 */
export function expandShorthand(
  typed: string,
  kind: FieldKind,
  spec: ColumnSpec | undefined,
  before: string,
): string | undefined {
  if (kind === 'date') {
    const date = readDate(typed, { notation: systemNotation(), today: today() });
    // An undeclared field takes only ISO 8601 besides the shorthands.
    return readDate(typed, { notation: systemNotation() }) === undefined ? date && JSON.stringify(date) : undefined;
  }
  if (kind !== 'number') return undefined;
  const operands = typedSum(typed, spec, systemNotation());
  if (operands !== undefined) return String(plus(operands.from, operands.amount));
  const amount = typedAmount(typed, spec, systemNotation());
  const sum = amount === undefined ? NaN : plus(JSON.parse(before), amount);
  return Number.isFinite(sum) ? String(sum) : undefined;
}
