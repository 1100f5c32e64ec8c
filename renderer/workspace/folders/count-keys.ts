import type { Api } from '../../../main/contract/index.ts';
import type { Movable } from '../../context/movable.ts';

const PAGE_ROWS = 1_000;
const COUNTED_MAX = 10_000;

export interface KeyCount {
  readonly count: number;
  /** False if there may be more keys: the count reached its limit, or some devices are offline. */
  readonly isExact: boolean;
}

/** Counts the keys among the items and in their folders. */
export async function countKeys(api: Pick<Api, 'keys'>, items: readonly Movable[]): Promise<KeyCount> {
  const folders = items.filter(({ isFolder }) => isFolder);
  let count = items.length - folders.length;
  let isExact = true;
  for (const { bucket, key } of folders) {
    let after: string | undefined;
    do {
      if (count >= COUNTED_MAX) return { count, isExact: false };
      const range = { ...(key !== '' && { prefix: key }), ...(after !== undefined && { after }) };
      const page = await api.keys({ bucket, limit: PAGE_ROWS, ...range });
      count += page.keys.length;
      isExact &&= (page.partial ?? []).length === 0;
      after = page.next;
    } while (after !== undefined);
  }
  return { count, isExact };
}
