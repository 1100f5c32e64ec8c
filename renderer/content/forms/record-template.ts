/** Builds the template for a new record from the fields of the other records in its folder. */
import type { ColumnSpec, RecordRow } from '../../../main/contract/index.ts';
import { shapeOf } from './shape.ts';
import type { FieldKind, RecordField } from '../../../main/shared/fields/record.ts';
import { kindNamed } from '../../../main/shared/fields/kinds.ts';

/** The share of records that must have a field for the template to include it. */
const SHARE = 0.5;

/**
 * Returns the JSON of a record with the common fields, all blank, or `{}` if there are none.
 * @param declared The folder's columns. They are left out, because the form shows them without a stored value.
 */
export function recordTemplate(
  rows: readonly { readonly text?: string | undefined }[],
  declared: readonly Pick<ColumnSpec, 'field'>[] = [],
): string {
  const records = recordsIn(rows);
  const found = new Map<string, { readonly kind: FieldKind; readonly count: number }>();
  for (const field of records.flat()) {
    const had = found.get(field.name);
    // An empty value does not reveal the field's kind.
    found.set(field.name, {
      kind: had === undefined || had.kind === 'empty' ? field.kind : had.kind,
      count: (had?.count ?? 0) + 1,
    });
  }
  for (const { field } of declared) found.delete(field);
  const shared = [...found].filter(([, { count }]) => count >= records.length * SHARE);
  if (shared.length === 0) return '{}';
  return `{\n${shared.map(([name, { kind }]) => `  ${JSON.stringify(name)}: ${kindNamed(kind).blank ?? 'null'}`).join(',\n')}\n}`;
}

/** The field names in a record's JSON. */
export function fieldsIn(record: string): readonly string[] {
  const shape = shapeOf(record);
  return shape.form === 'record' ? shape.fields.map(({ name }) => name) : [];
}

/** Whether most keys of the folder are records, so that a new key should be a record too. */
export function isAmongRecords(rows: readonly Pick<RecordRow, 'text'>[], others: number): boolean {
  const records = recordsIn(rows).length;
  return records >= 2 && records > (rows.length + others) / 2;
}

function recordsIn(rows: readonly { readonly text?: string | undefined }[]): readonly (readonly RecordField[])[] {
  return rows.flatMap(({ text }) => {
    const shape = text === undefined ? undefined : shapeOf(text);
    return shape?.form === 'record' ? [shape.fields] : [];
  });
}
