/** What a new record begins with: the fields that its neighbours have, empty. */
import type { RecordRow } from '../../../main/contract/index.ts';
import { shapeOf } from './shape.ts';
import type { FieldKind, RecordField } from '../../../main/shared/fields/record.ts';
import { kindNamed } from '../../../main/shared/fields/kinds.ts';

/** Of the neighbours; what fewer have is theirs alone. */
const SHARE = 0.5;

/** @returns the text of a record; `{}` without neighbours. */
export function recordLike(rows: readonly { readonly text?: string | undefined }[]): string {
  const records = recordsIn(rows);
  const found = new Map<string, { readonly kind: FieldKind; readonly count: number }>();
  for (const field of records.flat()) {
    const had = found.get(field.name);
    // A field that is empty in one record says nothing of what it is for.
    found.set(field.name, {
      kind: had === undefined || had.kind === 'empty' ? field.kind : had.kind,
      count: (had?.count ?? 0) + 1,
    });
  }
  const shared = [...found].filter(([, { count }]) => count >= records.length * SHARE);
  if (shared.length === 0) return '{}';
  return `{\n${shared.map(([name, { kind }]) => `  ${JSON.stringify(name)}: ${kindNamed(kind).blank ?? 'null'}`).join(',\n')}\n}`;
}

/** Names of the fields in what a new record begins with. */
export function fieldsIn(record: string): readonly string[] {
  const shape = shapeOf(record);
  return shape.form === 'record' ? shape.fields.map(({ name }) => name) : [];
}

/** Most of what is there are records: the next one will be one, too. */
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
