/** Shows labels instead of field names, and titles instead of permanent ids, in views that compare a record's versions. */
import { getContext, onDestroy, setContext } from 'svelte';
import type { ColumnSpec } from '../../../main/contract/index.ts';
import { typeOf } from '../../../main/shared/fields/column-types.ts';
import { formatValue } from '../../../main/shared/fields/kinds.ts';
import { isRecordId } from '../../../main/shared/record-id.ts';
import type { App } from '../../context/app.svelte.ts';
import { FolderSchema } from './folder-schema.svelte.ts';
import { LinkedRecords } from './linked-records.svelte.ts';
import { t } from './messages.ts';

/** All functions are reactive. */
export interface FieldLabels {
  /** @param path A field's name, or a path such as `tags › 2`. */
  readonly path: (path: string) => string;
  readonly column: (field: string) => ColumnSpec | undefined;
  /** Replaces a permanent id with the record's title. */
  readonly value: (text: string) => string;
  /** The text that a table's cell shows for this value. */
  readonly cell: (value: unknown, spec: ColumnSpec | undefined) => string;
}

const KEY = Symbol();

export function fieldLabels(columns: () => readonly ColumnSpec[], links: Pick<LinkedRecords, 'get'>): FieldLabels {
  const column = (name: string): ColumnSpec | undefined => columns().find(({ field }) => field === name);
  const title = (text: string): string => (isRecordId(text) ? links.get(text)?.key : undefined) ?? text;
  return {
    column,
    value: title,
    path(path) {
      const spec = column(path) ?? columns().find(({ field }) => path.startsWith(`${field} › `));
      return spec === undefined ? path : spec.label + path.slice(spec.field.length);
    },
    cell(value, spec) {
      if (spec === undefined) return title(formatValue(value));
      if (spec.kind !== 'link' || typeof value !== 'string' || !isRecordId(value)) return typeOf(spec).format(value);
      const record = links.get(value);
      return record === null ? t('linkGone') : (record?.key ?? '…');
    },
  };
}

/**
 * Call while a component is initialized. Its descendants then get the labels.
 * @param bucket The folder whose columns name the fields. Omit it in a view of several folders.
 */
export function provideFieldLabels(app: App, bucket?: string): FieldLabels {
  const schema = bucket === undefined ? undefined : new FolderSchema(app, bucket);
  const links = new LinkedRecords(app);
  onDestroy(() => {
    schema?.close();
    links.close();
  });
  return setContext(
    KEY,
    fieldLabels(() => schema?.columns ?? [], links),
  );
}

export function getFieldLabels(): FieldLabels {
  return getContext<FieldLabels | undefined>(KEY) ?? fieldLabels(() => [], { get: () => undefined });
}
