/** Templates are the notes in a top-level folder titled "Templates", or in such a folder at the top of the current bucket. */
import type { Api, KeyName, KeyRow } from '../../../main/contract/index.ts';
import { shownTitle } from '../../../main/shared/meaning/rows.ts';
import { languageOf } from '../../../main/shared/content-type.ts';
import { compareNames } from '../../ui/format/name-order.ts';
import { folderTitle } from '../../client/folder-names.ts';

export interface NoteTemplate extends KeyName {
  /** The path below the templates' folder, without `.md`. */
  readonly label: string;
}

type KeysApi = Pick<Api, 'keys'>;

const FOLDER_NAMES = ['templates', 'vorlagen'];
/** The most keys that are read from one folder of templates, pictures included. */
const KEYS_MAX = 1_000;
const PROBE_KEYS = 50;

/** Skips folders that cannot be listed, so that a blank note can always be started. */
export async function findTemplates(
  api: KeysApi,
  buckets: readonly string[],
  current: string,
): Promise<readonly NoteTemplate[]> {
  const homes = buckets.filter((bucket) => FOLDER_NAMES.includes(folderTitle(bucket).toLowerCase()));
  const folders = current === '' || homes.includes(current) ? [] : FOLDER_NAMES.map((name) => `${name}/`);
  const found = await Promise.allSettled([
    ...folders.map(async (folder) => templatesAmong(await keysBelow(api, current, folder, ''), current, folder)),
    ...homes.map(async (bucket) => templatesAmong(await keysBelow(api, bucket, '', ''), bucket, '')),
  ]);
  return found
    .flatMap((one) => (one.status === 'fulfilled' ? one.value : []))
    .sort((a, b) => compareNames(a.label, b.label));
}

/**
 * Lists the keys that begin with `folder` in any letter case. Prefixes are case-sensitive, so this tries both cases of
 * one letter after the other, until a prefix has few enough keys to filter them.
 * @param spelled One spelling of the first letters of `folder`.
 */
async function keysBelow(api: KeysApi, bucket: string, folder: string, spelled: string): Promise<readonly KeyRow[]> {
  const letter = folder[spelled.length];
  if (letter === undefined || spelled !== '') {
    const limit = letter === undefined ? KEYS_MAX : PROBE_KEYS;
    const { keys, next } = await api.keys({ bucket, prefix: spelled, limit, here: true });
    if (letter === undefined || next === undefined)
      return keys.filter(({ key }) => key.toLowerCase().startsWith(folder));
  }
  const cases = [...new Set([letter, letter.toUpperCase()])];
  return (await Promise.all(cases.map((one) => keysBelow(api, bucket, folder, spelled + one)))).flat();
}

function templatesAmong(rows: readonly KeyRow[], bucket: string, folder: string): readonly NoteTemplate[] {
  return rows
    .filter(({ contentType }) => languageOf(contentType) === 'markdown')
    .map(({ key }) => ({ bucket, key, label: shownTitle(key.slice(folder.length)) }));
}
