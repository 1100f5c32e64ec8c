/** Converts the titles in a column to links. */
import type { Api } from '../../../../main/contract/index.ts';
import { ROWS_MAX } from '../record-table.svelte.ts';
import type { Conversion } from './column-values.ts';

const PAGE_ROWS = 1_000;
const KEYS_PER_REQUEST_MAX = 64;

/** Returns a function that finds a record's key by its title. Case is ignored, unless that leaves several records. */
export async function loadKeyFinder(
  client: Pick<Api, 'rows'>,
  bucket: string,
): Promise<(title: string) => string | undefined> {
  const keys = new Set<string>();
  let after: string | undefined;
  do {
    const page = await client.rows({ bucket, limit: PAGE_ROWS, ...(after !== undefined && { after }) });
    for (const { key } of page.rows) keys.add(key);
    after = page.next;
  } while (after !== undefined && keys.size < ROWS_MAX);
  const byLowerCase = new Map<string, string[]>();
  for (const key of keys) byLowerCase.set(key.toLowerCase(), [...(byLowerCase.get(key.toLowerCase()) ?? []), key]);
  return (title) => {
    const [only, other] = keys.has(title) ? [title] : (byLowerCase.get(title.toLowerCase()) ?? []);
    return other === undefined ? only : undefined;
  };
}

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
