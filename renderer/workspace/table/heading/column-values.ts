/** Examines the stored values of a column for its dialog: the options that they suggest, and their exact conversion. */
import type { ColumnSpec } from '../../../../main/contract/index.ts';
import { unitIn } from '../../../../main/shared/fields/amounts.ts';
import { isEmptyValue, columnTypeOf, declaredKind } from '../../../../main/shared/fields/column-types.ts';
import { currencyOf } from '../../../../main/shared/fields/currencies.ts';
import { splitItems } from '../../../../main/shared/fields/kinds/choice.ts';
import { isRecordId } from '../../../../main/shared/record-id.ts';
import { compareNames } from '../../../ui/format/name-order.ts';
import type { Changes } from '../bulk-edit.ts';
import { rowFieldValue, type TableRow } from '../../../../main/shared/table/rows.ts';
import { rowFieldJson } from '../../editor/saving/field-change.ts';

/** A name that no record and no column uses as a field: the label, with a number if it is taken. */
export function freeField(label: string, rows: readonly TableRow[], columns: readonly ColumnSpec[]): string {
  const isTaken = (name: string): boolean =>
    name === '__proto__' ||
    columns.some(({ field }) => field === name) ||
    rows.some(({ values }) => Object.hasOwn(values, name));
  let name = label;
  for (let number = 2; isTaken(name); number += 1) name = `${label} ${number}`;
  return name;
}

export function filledRows(rows: readonly TableRow[], field: string): readonly TableRow[] {
  return rows.filter((row) => !isEmptyValue(rowFieldValue(row, field)));
}

/** The distinct values as choices, in natural order. @param isList Texts are lists, such as `red, blue`. */
export function distinctChoices(values: readonly unknown[], isList: boolean): readonly string[] {
  const items = values.flatMap((value): readonly unknown[] =>
    Array.isArray(value) ? value : isList && typeof value === 'string' ? splitItems(value) : [value],
  );
  const texts = items.flatMap((item) => (typeof item === 'object' ? [] : [String(item as string).trim()]));
  return [...new Set(texts)].filter((text) => text !== '').toSorted(compareNames);
}

/** The first currency that the values name. */
export function currencyIn(values: readonly unknown[]): string | undefined {
  return [...new Set(textsIn(values).map(unitIn))].map(currencyOf).find((code) => code !== undefined);
}

export interface Conversion {
  readonly row: TableRow;
  readonly value: unknown;
}

export interface Misfits {
  /** The number of values that the kind does not accept. */
  readonly count: number;
  /** The misfits that have exactly one reading in the kind. */
  readonly conversions: readonly Conversion[];
}

export interface ConversionSources {
  /** The key of the record that has this title in the linked folder. A link is converted to that key, not to its id. */
  readonly keyOf?: (title: string) => string | undefined;
  /** Set if the column held links until now. Returns the title of a linked record. */
  readonly titleOf?: (id: string) => string | undefined;
}

export function misfitsIn(rows: readonly TableRow[], spec: ColumnSpec, sources: ConversionSources = {}): Misfits {
  if (spec.kind === 'formula') return { count: 0, conversions: [] };
  const { field } = spec;
  const type = columnTypeOf(spec);
  const titleOf = (value: unknown): string | undefined =>
    spec.kind !== 'link' && typeof value === 'string' ? sources.titleOf?.(value) : undefined;
  const fits = (value: unknown): boolean =>
    spec.kind === 'link' ? typeof value === 'string' && isRecordId(value) : type.fits(value);
  const filled = filledRows(rows, field);
  const misfits = filled.filter(
    (row) => !fits(rowFieldValue(row, field)) || titleOf(rowFieldValue(row, field)) !== undefined,
  );
  const texts = textsIn(filled.map((row) => rowFieldValue(row, field)));
  const convert = spec.kind === 'link' ? sources.keyOf : (declaredKind(spec.kind).converter?.(spec, texts) ?? String);
  const conversions = misfits.flatMap((row) => {
    const value = rowFieldValue(row, field);
    const text = row.inConflict ? undefined : (titleOf(value) ?? plainText(row, spec));
    const converted = text === undefined ? undefined : convert?.(text);
    const isValid = converted !== undefined && (spec.kind === 'link' || fits(converted));
    return isValid ? [{ row, value: converted }] : [];
  });
  return { count: misfits.length, conversions };
}

/** Removes the field from every record that has it. */
export function clearingPlan(rows: readonly TableRow[], field: string): Changes {
  const having = rows.filter((row) => rowFieldValue(row, field) !== undefined);
  const changes = having.flatMap((seen) => (seen.inConflict ? [] : [{ seen, column: field, written: undefined }]));
  return { changes, leftOut: having.length - changes.length, fault: null };
}

/** A value as text, or `undefined` if text would lose its structure. A number keeps its spelling. */
function plainText(row: TableRow, { field, kind }: ColumnSpec): string | undefined {
  const value = rowFieldValue(row, field);
  if (typeof value === 'string') return value.trim();
  if (typeof value !== 'object') return rowFieldJson(row, field);
  const isList = Array.isArray(value) && value.every((item) => typeof item === 'string');
  return isList && (value.length === 1 || kind === 'text') ? value.join(', ') : undefined;
}

function textsIn(values: readonly unknown[]): readonly string[] {
  return values.flatMap((value) => (typeof value === 'string' ? [value.trim()] : []));
}
