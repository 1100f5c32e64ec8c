/** The kinds that a column can declare, and the behaviour of a declared column's values. */
import type { ColumnSpec } from '../../contract/data/tables.ts';
import type { DeclaredField } from '../merge/decision.ts';
import type { Cell } from './cell.ts';
import type { Declared, Notation, ValueType } from './kind.ts';
import { fieldKindOfValue } from './kinds.ts';
import { declaredBoolean } from './kinds/boolean.ts';
import { declaredChoice, declaredChoices } from './kinds/choice.ts';
import { declaredDate } from './kinds/date.ts';
import { declaredFile } from './kinds/file.ts';
import { declaredFormula } from './kinds/formula.ts';
import { declaredLink } from './kinds/link.ts';
import { declaredMoney } from './kinds/money.ts';
import { declaredCount, declaredNumber } from './kinds/number.ts';
import { declaredPerson } from './kinds/person.ts';
import { declaredText } from './kinds/text.ts';

/** In menu order. */
export const DECLARED_KINDS: readonly Declared[] = [
  declaredText,
  declaredNumber,
  declaredMoney,
  declaredCount,
  declaredDate,
  declaredBoolean,
  declaredChoice,
  declaredChoices,
  declaredPerson,
  declaredLink,
  declaredFile,
  declaredFormula,
];

/**
 * A `ValueType` whose functions accept any value. A value that does not fit is shown and exported as it is stored.
 * The value of a `formula` is its result, and that of a `link` is the linked record's title.
 */
export interface ColumnType extends Pick<ValueType<unknown>, 'filter' | 'control'> {
  /** An empty value always fits. */
  readonly fits: (value: unknown) => boolean;
  readonly misfit: () => string;
  readonly format: (value: unknown) => string;
  /** Returns the JSON to store, or `undefined` if the input is ambiguous or not of this kind. Empty input is blank. */
  readonly parse: (input: string, notation: Notation) => string | undefined;
  readonly toInput: (value: unknown, notation: Notation) => string;
  readonly sortKey: (value: unknown) => number | string;
  /** An empty value has the single entry `''`. */
  readonly filterValues: (value: unknown) => readonly string[];
  readonly toCell: (value: unknown) => Cell;
  /** The JSON of an empty cell. */
  readonly blank: string;
}

const types = new WeakMap<ColumnSpec, ColumnType>();

/** A kind that this release does not know is text. */
export function columnTypeOf(spec: ColumnSpec): ColumnType {
  let type = types.get(spec);
  if (type === undefined) {
    type = forAnyValue((DECLARED_KINDS.find(({ name }) => name === spec.kind) ?? declaredText).type(spec));
    types.set(spec, type);
  }
  return type;
}

/** The columns by field, for a merge. The values of a kind that this release does not know are never combined. */
export function declaredFields(specs: readonly ColumnSpec[]): ReadonlyMap<string, DeclaredField> {
  return new Map(
    specs.map((spec) => {
      const combination = DECLARED_KINDS.find(({ name }) => name === spec.kind)?.combination ?? 'none';
      return [spec.field, { spec, combination }];
    }),
  );
}

export function isEmptyValue(value: unknown): boolean {
  return value === undefined || value === null || value === '' || (Array.isArray(value) && value.length === 0);
}

function forAnyValue(type: ValueType<unknown>): ColumnType {
  const { filter, control, blank = 'null' } = type;
  const isFilled = (value: unknown): boolean => !isEmptyValue(value) && type.fits(value);
  const format = (value: unknown): string => (isFilled(value) ? type.format(value) : storedText(value));
  return {
    filter,
    control,
    blank,
    format,
    fits: (value) => isEmptyValue(value) || type.fits(value),
    misfit: () => type.misfit(),
    parse: (input, notation) => (input.trim() === '' ? blank : type.parse(input.trim(), notation)),
    toInput: (value, notation) => (isFilled(value) ? type.toInput?.(value, notation) : undefined) ?? format(value),
    sortKey: (value) => (isFilled(value) ? type.sortKey?.(value) : undefined) ?? format(value),
    filterValues: (value) => (isFilled(value) ? type.filterValues?.(value) : undefined) ?? [format(value)],
    toCell(value) {
      if (isEmptyValue(value)) return null;
      if (type.fits(value)) return type.toCell?.(value) ?? type.format(value);
      return fieldKindOfValue(value).toCell?.(storedText(value)) ?? storedText(value);
    },
  };
}

function storedText(value: unknown): string {
  if (isEmptyValue(value)) return '';
  return typeof value === 'string' ? value : JSON.stringify(value);
}
