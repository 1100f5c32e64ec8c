/** Finds when listed keys were written. The row of an imported file shows the file's own, earlier date. */
import type { IndexEntry } from '../../../p2p/index.ts';
import { mayBeFileDate } from '../../shared/file-date.ts';
import { readKeysInGroups } from './every-key.ts';
import type { Keys } from './keys.ts';

/** Replaces the dates of files with the times of their writes. Reads only the keys that may have such a date. */
export async function withWriteTimes(
  access: Keys,
  bucket: string,
  rows: readonly IndexEntry[],
): Promise<readonly IndexEntry[]> {
  const dated = rows.filter(({ live, writtenAt }) => live > 0 && mayBeFileDate(writtenAt)).map(({ key }) => key);
  const times = new Map<string, number>();
  for await (const { key, found } of readKeysInGroups(dated, (one) => access.read({ bucket, key: one })))
    times.set(key, Math.max(...found.siblings.map(({ value, writtenAt }) => (value === undefined ? 0 : writtenAt))));
  return rows.map((row) => ({ ...row, writtenAt: Math.max(row.writtenAt, times.get(row.key) ?? 0) }));
}
