/** Shows labels instead of field names, and titles instead of permanent ids, in views that compare a record's versions. */
import { getContext, onDestroy, setContext } from 'svelte';
import { isRecordId } from '../../../main/shared/record-id.ts';
import type { App } from '../../context/app.svelte.ts';
import { FolderSchema } from './folder-schema.svelte.ts';
import { LinkedRecords } from './linked-records.svelte.ts';

/** Both functions are reactive. */
export interface FieldLabels {
  /** @param path A field's name, or a path such as `tags › 2`. */
  readonly path: (path: string) => string;
  readonly value: (text: string) => string;
}

const KEY = Symbol();
const UNCHANGED: FieldLabels = { path: (path) => path, value: (text) => text };

/** Call while a component is initialized. Its descendants then get the labels of this folder. */
export function provideFieldLabels(app: App, bucket: string): void {
  const [schema, links] = [new FolderSchema(app, bucket), new LinkedRecords(app)];
  onDestroy(() => {
    schema.close();
    links.close();
  });
  setContext<FieldLabels>(KEY, {
    path(path) {
      const column = schema.column(path) ?? schema.columns.find(({ field }) => path.startsWith(`${field} › `));
      return column === undefined ? path : column.label + path.slice(column.field.length);
    },
    value: (text) => (isRecordId(text) ? links.get(text)?.key : undefined) ?? text,
  });
}

export function getFieldLabels(): FieldLabels {
  return getContext<FieldLabels | undefined>(KEY) ?? UNCHANGED;
}
