/** Creates the row that is typed into a link picker. */
import type { ColumnSpec } from '../../../../main/contract/index.ts';
import { titleColumn } from '../../../../main/shared/columns/roles.ts';
import { withField } from '../../../../main/shared/fields/record.ts';
import { withoutControls } from '../../../../main/shared/fields/text-field.ts';
import { plainTitle, storedTitle } from '../../../../main/shared/meaning/rows.ts';
import { visible } from '../../../../main/shared/visible.ts';
import { appendRow } from '../../../client/append-row.ts';
import { visibleFolder } from '../../../client/folder-names.ts';
import { validateName } from '../../../client/key-name.ts';
import { readNewRow } from '../../../client/reading.ts';
import { titledKey } from '../../../client/typed-keys.ts';
import { putWithFallback } from '../../../client/writing.ts';
import type { App } from '../../../context/app.svelte.ts';
import { pushCreation } from '../../../context/undo/own-writes.ts';
import { withDefaults } from '../defaults/new-row.ts';
import { t } from './messages.ts';

export interface LinkedRow {
  readonly key: string;
  /** Present if the row is new. */
  readonly creation?: { readonly text: string; readonly undo: () => Promise<void> };
}

/** The key and the value of a new row with a title and the columns' defaults. */
export function linkedRow(columns: readonly ColumnSpec[], title: string): { key: string; value: string } {
  const column = titleColumn(columns);
  const value = withDefaults('{}', columns);
  if (column === undefined) return { key: storedTitle(title), value };
  return { key: titledKey(title), value: withField(value, column.field, JSON.stringify(title)) };
}

/** A value that already has this key is kept. */
export async function createLinkedRow(app: App, bucket: string, typed: string): Promise<LinkedRow> {
  const { client } = app;
  const title = plainTitle(withoutControls(typed, ' '));
  const { key, value } = linkedRow((await client.schema({ bucket })).columns, title);
  const name = { bucket, key };
  const error = validateName('key', name.key);
  if (error !== null) throw new Error(error);
  const { siblings, context } = await readNewRow(app, name);
  if (siblings.some(({ deleted }) => !deleted)) return { key };
  await putWithFallback(client, {
    ...name,
    value,
    encoding: 'utf8',
    contentType: 'application/json',
    ...(context !== '' && { context }),
  });
  appendRow(client, name);
  const text = t('rowCreated', { text: visible(title), folder: visibleFolder(bucket) });
  return { key, creation: { text, undo: pushCreation(app, name, value) } };
}
