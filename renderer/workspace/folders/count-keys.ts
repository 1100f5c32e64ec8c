import type { Api, KeyName, KeyRow } from '../../../main/contract/index.ts';
import { keyId } from '../../../main/shared/same-key.ts';
import type { Movable } from '../../context/movable.ts';
import { countNotePictures } from './note-pictures.ts';

const PAGE_ROWS = 1_000;
const COUNTED_MAX = 10_000;

export interface KeyCount {
  readonly count: number;
  /** False if there may be more keys: the count reached its limit, or some devices are offline. */
  readonly isExact: boolean;
}

/** Counts the keys among the items and in their folders, apart from `omitted` and the pictures of a folder's notes. */
export async function countKeys(
  api: Pick<Api, 'keys' | 'summaries'>,
  items: readonly Movable[],
  omitted: readonly KeyName[] = [],
): Promise<KeyCount> {
  const omittedIds = new Set(omitted.map(keyId));
  const folders = items.filter(({ isFolder }) => isFolder);
  let count = items.length - folders.length;
  let isExact = true;
  for (const { bucket, key } of folders) {
    if (count >= COUNTED_MAX) return { count, isExact: false };
    const rows: KeyRow[] = [];
    let after: string | undefined;
    do {
      const range = { ...(key !== '' && { prefix: key }), ...(after !== undefined && { after }) };
      const page = await api.keys({ bucket, limit: PAGE_ROWS, ...range });
      rows.push(...page.keys.filter((row) => !omittedIds.has(keyId({ bucket, key: row.key }))));
      isExact &&= (page.partial ?? []).length === 0;
      after = page.next;
    } while (after !== undefined && count + rows.length < COUNTED_MAX);
    count += rows.length - (await countNotePictures({ api, bucket }, rows));
    if (after !== undefined) return { count, isExact: false };
  }
  return { count, isExact };
}
