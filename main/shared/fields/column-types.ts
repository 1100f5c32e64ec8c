/** The kinds that a column can declare, and the behaviour of a declared column's values. */
import type { ColumnSpec, DeclaredKind } from '../../contract/data/tables.ts';
import type { DeclaredField } from '../merge/decision.ts';
import type { Cell } from './cell.ts';
import type { Declared, Notation, ValueType, Kind, Trait } from './kind.ts';
import { fieldKindOfValue, kindNamed } from './kinds.ts';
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
import { t } from './messages.ts';

/** In menu order. */
const BY_NAME: Readonly<Record<DeclaredKind, Declared>> = {
  text: declaredText,
  number: declaredNumber,
  money: declaredMoney,
  count: declaredCount,
  date: declaredDate,
  boolean: declaredBoolean,
  choice: declaredChoice,
  choices: declaredChoices,
  person: declaredPerson,
  link: declaredLink,
  file: declaredFile,
  formula: declaredFormula,
};

export const KIND_NAMES = Object.keys(BY_NAME) as readonly DeclaredKind[];
/** All kinds but `formula`, which stores no value. */
export const STORED_KINDS = KIND_NAMES.filter((name) => name !== 'formula');

/** A kind that this release does not know is text, but its values are never combined. */
export function declaredKind(name = 'text'): Declared {
  return Object.hasOwn(BY_NAME, name) ? BY_NAME[name as DeclaredKind] : { ...declaredText, combination: 'none' };
}

export const kindLabel = (name: DeclaredKind): string => t(`${name}Label`);
export const kindHint = (name: DeclaredKind): string => t(`${name}Hint`);
export const hasTrait = (name: string | undefined, trait: Trait): boolean =>
  declaredKind(name).traits?.includes(trait) === true;
export const baseOf = (name: string | undefined): Declared['base'] => declaredKind(name).base;
export const isNumeric = (name: string | undefined): boolean => baseOf(name) === 'number';
export const mayBeNumeric = (name: DeclaredKind): boolean => isNumeric(name) || name === 'formula';
export const hasUnit = (name: DeclaredKind): boolean => declaredKind(name).acceptsUnit !== undefined;
/** A number without a unit may be a stock or an interval. */
export const isPlainNumber = (name: DeclaredKind): boolean => isNumeric(name) && !hasUnit(name);
/** A number that has no unit and is not a count. */
export const isGeneralNumber = (name: DeclaredKind | undefined): boolean =>
  name !== undefined && isPlainNumber(name) && declaredKind(name).combination !== 'sum';
/** Whether the stored value is one that people type and read. */
export const isTypable = (name: string | undefined): boolean => name !== 'formula' && !hasTrait(name, 'reference');
/** Whether the kind's columns have the property `multiple`. */
export const mayBeMultiple = (name: string): boolean =>
  declaredKind(name).list !== undefined && declaredKind(name).combination !== 'union';

/** Release 0.10 stored any value under `multiple`. */
export interface ListColumn {
  readonly kind: string;
  readonly multiple?: unknown;
}

/** Whether the column is meant for several values in a cell. */
export function holdsSeveral({ kind, multiple }: ListColumn): boolean {
  return mayBeMultiple(kind) ? multiple === true : declaredKind(kind).list !== undefined;
}

/** The values in a cell. Returns `undefined` if the kind has no lists, or if the cell holds something else. */
export function splitCell({ kind }: ListColumn, value: unknown): readonly string[] | undefined {
  const { list } = declaredKind(kind);
  return list && (isEmptyValue(value) ? [] : list.split(value));
}

/** The stored form of a cell with these values. */
export function joinCell<Entry>({ kind }: ListColumn, entries: readonly Entry[]) {
  const { list } = declaredKind(kind);
  return list === undefined ? entries : list.join(entries);
}

/**
 * A `ValueType` whose functions accept any value. A value that does not fit is shown and exported as it is stored.
 * The value of a `formula` is its result, and that of a `link` is the linked record's title.
 */
export interface ColumnType extends Pick<Kind, 'filter'>, Pick<ValueType<unknown>, 'control'> {
  /** An empty value always fits. */
  readonly fits: (value: unknown) => boolean;
  readonly misfit: () => string;
  readonly format: (value: unknown) => string;
  /** Returns the JSON to store, or `undefined` if the input is ambiguous or not of this kind. Empty input is blank. */
  readonly parse: (input: string, notation: Notation) => string | undefined;
  readonly toInput: (value: unknown, notation: Notation, written?: string) => string;
  readonly sortKey: (value: unknown) => number | string;
  /** An empty value has the single entry `''`. */
  readonly filterValues: (value: unknown) => readonly string[];
  readonly toCell: (value: unknown) => Cell;
  /** The JSON of an empty cell. */
  readonly blank: string;
}

const types = new WeakMap<ColumnSpec, ColumnType>();

export function columnTypeOf(spec: ColumnSpec): ColumnType {
  let type = types.get(spec);
  if (type === undefined) {
    type = forAnyValue(declaredKind(spec.kind), spec);
    types.set(spec, type);
  }
  return type;
}

/** The columns by field, for a merge. */
export function declaredFields(specs: readonly ColumnSpec[]): ReadonlyMap<string, DeclaredField> {
  return new Map(
    specs.map((spec) => [
      spec.field,
      { spec, combination: holdsSeveral(spec) ? 'union' : declaredKind(spec.kind).combination },
    ]),
  );
}

export function isEmptyValue(value: unknown): boolean {
  return value === undefined || value === null || value === '' || (Array.isArray(value) && value.length === 0);
}

function forAnyValue(kind: Declared, spec: ColumnSpec): ColumnType {
  const type = kind.type(spec);
  const { filter = kindNamed(kind.base ?? 'text').filter, control, blank = 'null' } = type;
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
    toInput: (value, notation, written) =>
      (isFilled(value) ? type.toInput?.(value, notation, written) : undefined) ?? format(value),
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
