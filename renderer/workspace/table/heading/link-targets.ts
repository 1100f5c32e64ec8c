/** Converts the titles in a column to links. */
import type { Api } from '../../../../main/contract/index.ts';
import type { Conversion } from './column-values.ts';

const KEYS_PER_REQUEST_MAX = 64;

/** Replaces the keys in these conversions by permanent ids, and drops those whose record is gone. */
export async function withIds(
  client: Pick<Api, 'recordIds'>,
  bucket: string,
  conversions: readonly Conversion[],
): Promise<readonly Conversion[]> {
  const all = [...new Set(conversions.map(({ value }) => value as string))];
  const idByKey = new Map<unknown, string | null | undefined>();
  for (let from = 0; from < all.length; from += KEYS_PER_REQUEST_MAX) {
    const keys = all.slice(from, from + KEYS_PER_REQUEST_MAX);
    const { ids } = await client.recordIds({ bucket, keys });
    for (const [at, key] of keys.entries()) idByKey.set(key, ids[at]);
  }
  return conversions.flatMap(({ row, value }) => {
    const id = idByKey.get(value);
    return typeof id === 'string' ? [{ row, value: id }] : [];
  });
}
