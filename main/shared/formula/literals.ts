/** Judges a constant that a formula compares with a column. */
import type { ColumnSpec } from '../../contract/data/tables.ts';
import { formerNames, hasChoices } from '../columns/choices.ts';
import { isNumeric, baseOf } from '../fields/column-types.ts';
import { valueJson } from '../meaning/values.ts';
import { Day } from './day.ts';
import { t } from './messages.ts';
import { OPERATORS } from './operators.ts';
import { quoteText } from './tokens.ts';
import { parseFormulaNumber, toNumber } from './values.ts';

type Constant = number | string | boolean;

const LISTED_MAX = 12;

/** Explains why the constant is no value of the column's kind. @param names Both sides, as the formula has them. */
export function misfitOf(
  value: Constant,
  column: ColumnSpec,
  isEquality: boolean,
  names: { readonly name: string; readonly text: string },
): string | undefined {
  const { kind, choices = [] } = column;
  if (fits(value, column)) return undefined;
  if (baseOf(kind) === 'date') return t('comparedDate', names);
  if (baseOf(kind) === 'boolean') return t('comparedBoolean', names);
  if (isNumeric(kind)) return t('comparedNumber', names);
  const listed = choices.length > LISTED_MAX ? [...choices.slice(0, LISTED_MAX), '…'] : choices;
  return isEquality ? t('comparedChoice', { ...names, choices: listed.join(', ') }) : undefined;
}

/** The constant for the value that typing the text into the column gives, if there is exactly one. */
export function literalFor(text: string, column: ColumnSpec): string | undefined {
  if (column.kind === 'link') return quoteText(text);
  // A formula has no locale.
  const read: unknown = JSON.parse(valueJson(text, column, { notation: {} }) ?? 'null');
  const value = Array.isArray(read) ? read.join(', ') : read;
  if (typeof value === 'string') return fits(value, column) ? quoteText(value) : undefined;
  return typeof value === 'number' || typeof value === 'boolean' ? String(value).toUpperCase() : undefined;
}

function fits(value: Constant, column: ColumnSpec): boolean {
  const { kind, choices = [] } = column;
  if (value === '') return true;
  if (baseOf(kind) === 'date') return typeof value === 'string' && Day.parse(value) !== undefined;
  if (baseOf(kind) === 'boolean') return toNumber(value) === 0 || toNumber(value) === 1;
  if (isNumeric(kind)) return typeof value !== 'string' || parseFormulaNumber(value) !== undefined;
  if (!hasChoices(column) || choices.length === 0) return true;
  const names = [...choices, ...formerNames(column).keys()];
  const partsOf = (one: Constant): readonly Constant[] => (kind === 'choices' ? String(one).split(', ') : [one]);
  return partsOf(value).every((part) => names.flatMap(partsOf).some((name) => OPERATORS['='](name, part) === true));
}
