/**
 * The values that are entered automatically: a column's default, and the fields that Done sets. Release 0.4 stored any
 * value under these properties, so their shape is checked here. A value that does not fit its column has no effect.
 */
import type { AutoValue, ColumnSpec } from '../../contract/data/tables.ts';
import { isEmptyValue, columnTypeOf, baseOf } from '../fields/column-types.ts';
import { withField } from '../fields/record.ts';
import { withCurrentChoices } from './choices.ts';

export interface AutoContext {
  /** ISO 8601. */
  readonly today: string;
  /** `null` if the user has no name. */
  readonly me: string | null;
}

/** Field names with the JSON of their values. */
export type FieldValues = readonly (readonly [field: string, written: string])[];

/** Returns the value with the current names of its choices, or `undefined` if the column cannot take it. */
export function fittingValue(column: ColumnSpec, given: unknown): AutoValue | undefined {
  const { kind, deleted } = column;
  if (typeof given !== 'object' || given === null || deleted === true || kind === 'formula' || kind === 'file')
    return undefined;
  if ('dynamic' in given) {
    const { dynamic } = given;
    return (dynamic === 'today' && baseOf(kind) === 'date') || (dynamic === 'me' && kind === 'person')
      ? { dynamic }
      : undefined;
  }
  const value = withCurrentChoices(column, Reflect.get(given, 'value'));
  return isFixed(value) && !isEmptyValue(value) && columnTypeOf(column).fits(value) ? { value } : undefined;
}

export function defaultsOf(columns: readonly ColumnSpec[], context: AutoContext): FieldValues {
  return columns.flatMap((column) => (column.role === 'title' ? [] : resolve(column, column.default, context)));
}

export function withFields(record: string, fields: FieldValues): string {
  return fields.reduce((text, [field, written]) => withField(text, field, written), record);
}

/** Returns the value that Done on `date` enters into `column`, if any. */
export function doneValue(date: ColumnSpec, column: ColumnSpec): AutoValue | undefined {
  const entries: readonly ({ readonly field?: unknown } | null)[] = Array.isArray(date.onDone) ? date.onDone : [];
  // A count changes by movements, which an undo could not tell from those of teammates.
  if (column.kind === 'count' || column.field === date.field) return undefined;
  return fittingValue(
    column,
    entries.find((entry) => entry?.field === column.field),
  );
}

export function doneFields(date: ColumnSpec, columns: readonly ColumnSpec[], context: AutoContext): FieldValues {
  return columns.flatMap((column) => resolve(column, doneValue(date, column), context));
}

function resolve(column: ColumnSpec, given: unknown, context: AutoContext): FieldValues {
  const auto = fittingValue(column, given);
  if (auto === undefined) return [];
  const value = 'dynamic' in auto ? context[auto.dynamic] : auto.value;
  return value === null ? [] : [[column.field, JSON.stringify(value)]];
}

function isFixed(value: unknown): value is Extract<AutoValue, { value: unknown }>['value'] {
  if (Array.isArray(value)) return value.every((entry) => typeof entry === 'string');
  return ['string', 'number', 'boolean'].includes(typeof value);
}
