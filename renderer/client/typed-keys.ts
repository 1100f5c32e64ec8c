/** Chooses the keys for typed names. */
import type { Api, KeyName } from '../../main/contract/index.ts';
import { hiddenSuffix, storedTitle, withSlashes } from '../../main/shared/meaning/rows.ts';
import { withoutControls } from '../../main/shared/fields/text-field.ts';
import { newWriteId } from '../../main/shared/write-id.ts';
import { validateName } from './key-name.ts';
import { parentOf } from '../../main/shared/links/resolve.ts';

type KeysApi = Pick<Api, 'keys'>;

/** Leaves room for the suffix within a key's 1,024 bytes. */
const STEM_CHARACTERS_MAX = 200;

/**
 * The key for a new row of a table with a title column. Even the first row with a title gets a random suffix, because
 * a device that is apart may add that title too.
 */
export function titledKey(title: string): string {
  const stem = [...storedTitle(withoutControls(title, ' '))].slice(0, STEM_CHARACTERS_MAX).join('');
  return stem === '' ? stem : stem + hiddenSuffix(newWriteId());
}

/** Finds another key that is shown with the same title: one with a hidden extension, or an imported row with a slash. */
export async function findSameTitleKey(
  api: KeysApi,
  { bucket, key }: KeyName,
  isRow: boolean,
): Promise<string | undefined> {
  const spellings = [`${key}.md`, `${key}.json`, ...(isRow ? [withSlashes(key)] : [])].filter((one) => one !== key);
  const found = await Promise.all(spellings.map((spelling) => firstKey(api, bucket, spelling)));
  return spellings.find((spelling, at) => found[at] === spelling);
}

/** The key for a typed path. Only the slashes of existing subfolders separate; the others belong to the title. */
export async function inExistingFolder(api: KeysApi, { bucket, key }: KeyName): Promise<KeyName> {
  let folder = '';
  let title = '';
  for (const part of parentOf(key).split('/').slice(0, -1)) {
    const inner = `${folder}${storedTitle(title + part)}/`;
    if ((await firstKey(api, bucket, inner)) === undefined) title += `${part}/`;
    else [folder, title] = [inner, ''];
  }
  return { bucket, key: folder + storedTitle(title + key.slice(parentOf(key).length)) };
}

async function firstKey(api: KeysApi, bucket: string, prefix: string): Promise<string | undefined> {
  if (validateName('key', prefix) !== null) return undefined;
  return (await api.keys({ bucket, prefix, limit: 1, here: true })).keys[0]?.key;
}
