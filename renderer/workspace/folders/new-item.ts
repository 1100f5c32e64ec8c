/** Chooses the key and the first text of a new note, checklist or row. */
import type { ColumnSpec, KeyName } from '../../../main/contract/index.ts';
import { titleColumn } from '../../../main/shared/columns/roles.ts';
import { guessContentType } from '../../../main/shared/content-type.ts';
import { withField } from '../../../main/shared/fields/record.ts';
import { storedTitle } from '../../../main/shared/meaning/rows.ts';
import { appendRow } from '../../client/append-row.ts';
import { displayMessageOf, type Client } from '../../client/client.ts';
import { bucketOfTyped } from '../../client/folder-names.ts';
import { freeKey } from '../../client/free-key.ts';
import { readOrBegin } from '../../client/reading.ts';
import { findSameTitleKey, titledKey } from '../../client/typed-keys.ts';
import { putWithFallback } from '../../client/writing.ts';
import { FIRST_TEXTS, newKeyContentType } from '../../content/forms/templates.ts';
import type { KeyKind } from '../../context/overlays.svelte.ts';
import { t } from './messages.ts';

export interface ItemRequest {
  /** A bucket, or the name of a folder that may not exist yet. */
  readonly folder: { readonly bucket: string } | { readonly name: string };
  /** The subfolder, with a trailing slash. Empty for none. */
  readonly path: string;
  /** Empty for an untitled item. */
  readonly title: string;
  readonly kind: KeyKind;
  readonly template: KeyName | null;
  /** The JSON of a row with the fields of its neighbours. */
  readonly emptyRow: string;
  /** Another row may have the same title. */
  readonly allowsNamesake?: boolean;
}

export interface ItemKey {
  readonly name: KeyName;
  /** The item that already has the title. `name` then has a number. */
  readonly holder?: KeyName;
}

/** An untitled item gets a hidden random suffix, because a device that is offline may start one too. */
export async function chooseKey(client: Client, request: ItemRequest): Promise<ItemKey> {
  const { folder, path, title, kind, allowsNamesake = false } = request;
  const bucket = 'bucket' in folder ? folder.bucket : await bucketOfTyped(folder.name, client.claimFolder);
  const isRow = kind === 'record';
  if (title === '' || allowsNamesake || (isRow && titleColumn(await columnsOf(client, bucket)) !== undefined))
    return { name: { bucket, key: path + titledKey(title || t('untitled')) } };
  const wanted = path + storedTitle(title);
  const freeKeyFor = (key: string): Promise<string> =>
    freeKey({ keys: (params) => client.keys({ ...params, here: true }) }, bucket, key).catch(() => key);
  const [free, namesake] = await Promise.all([
    freeKeyFor(wanted),
    findSameTitleKey(client, { bucket, key: wanted }, isRow).catch(() => undefined),
  ]);
  const key = namesake !== undefined && free === wanted ? await freeKeyFor(`${free} 2`) : free;
  return { name: { bucket, key }, ...(key !== wanted && { holder: { bucket, key: namesake ?? wanted } }) };
}

export async function firstText(client: Client, request: ItemRequest, name: KeyName): Promise<string> {
  const { kind, template } = request;
  if (kind === 'record') return firstRow(request, await columnsOf(client, name.bucket));
  if (template === null) return FIRST_TEXTS[kind];
  const text = await import('../../content/templates/fill-template.ts')
    .then(({ fillTemplate }) => fillTemplate(client, template, name, new Date()))
    .catch((error: unknown) => Promise.reject(new Error(t('templateFailed', { reason: displayMessageOf(error) }))));
  if (text === null) throw new Error(t('templateGone'));
  return text;
}

/** Saves an item without opening it. The write replaces only a deletion; any value survives as a sibling. */
export async function saveItem(client: Client, name: KeyName, kind: KeyKind, value: string): Promise<void> {
  const { siblings, context } = await readOrBegin(client, name, true);
  await putWithFallback(client, {
    ...name,
    value,
    encoding: 'utf8',
    contentType: newKeyContentType(kind, guessContentType(name.key)),
    ...(context !== '' && siblings.every(({ deleted }) => deleted) && { context }),
  });
  if (kind === 'record') appendRow(client, name);
}

export async function columnsOf(client: Client, bucket: string): Promise<readonly ColumnSpec[]> {
  return (await client.schema({ bucket }).catch(() => ({ columns: [] }))).columns;
}

async function firstRow({ emptyRow, title }: ItemRequest, columns: readonly ColumnSpec[]): Promise<string> {
  const row = columns.every((column) => column.default === undefined)
    ? emptyRow
    : (await import('../../content/columns/defaults/new-row.ts')).withDefaults(emptyRow, columns);
  const column = titleColumn(columns);
  return column === undefined ? row : withField(row, column.field, JSON.stringify(title));
}
