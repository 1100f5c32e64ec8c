/** Reads a record's fields as the values of a formula. */
import type { ColumnSpec } from '../../contract/data/tables.ts';
import { renamedValue, withCurrentChoices } from '../columns/choices.ts';
import { baseOf } from '../fields/column-types.ts';
import { fieldNamed } from '../meaning/columns.ts';
import { Day } from './day.ts';
import { FormulaError } from './formula-error.ts';
import { t } from './messages.ts';
import { inRange, NO_DATE, type Value } from './values.ts';

export interface FormulaRecord {
  readonly key: string;
  /** The parsed JSON object. */
  readonly values: Readonly<Record<string, unknown>>;
}

/** This name means the record's title, unless a column or a field has it. */
const TITLE_NAME = 'name';

/** Reads an own property only, so that `constructor` and `__proto__` are names like any other. */
export function storedValue({ values }: FormulaRecord, field: string): unknown {
  return Object.hasOwn(values, field) ? values[field] : undefined;
}

/** @param person Returns the current name of somebody in a person column. */
export function readDeclared(record: FormulaRecord, column: ColumnSpec, person?: (name: string) => string): Value {
  const { field, label, kind } = column;
  const stored = storedValue(record, field);
  const value = fromJson(person ? renamedValue(stored, person) : withCurrentChoices(column, stored), label);
  if (baseOf(kind) !== 'date') return value;
  if (value === null) return NO_DATE;
  return withDay(value);
}

/** A record lacks a field that no column declares. */
export class MissingField extends FormulaError {}

/** Reads a name that no column declares. It is an error if the record has no such field. */
export function readUndeclared(record: FormulaRecord, name: string): Value {
  const field = fieldNamed(name, record.values);
  if (field === undefined)
    return isTitleName(name) ? record.key : new MissingField('unknown-column', () => t('unknownColumn', { name }));
  return withDay(fromJson(record.values[field], name));
}

/** A time with a zone stays text until it is used as a date, because programs also compare it with `"2026-01"`. */
function withDay(value: Value): Value {
  const day = typeof value === 'string' ? Day.parse(value) : undefined;
  return day?.zone === '' ? day : value;
}

export function isTitleName(name: string): boolean {
  return name.toLowerCase() === TITLE_NAME;
}

function fromJson(value: unknown, name: string): Value {
  if (value === undefined || value === null || value === '') return null;
  if (typeof value === 'number') return inRange(value);
  if (typeof value === 'string' || typeof value === 'boolean') return value;
  if (Array.isArray(value) && value.every((item) => typeof item === 'string')) return value.join(', ') || null;
  return new FormulaError('type', () => t('notPlain', { name }));
}
