/**
 * Removes the old entries of overwritten and deleted rows. LevelDB keeps them in older tables until a compaction
 * reaches them, and damage to a newer table would expose them again.
 *
 * A purge compacts all tables. LevelDB rewrites a table of the deepest level only when something is compacted into it,
 * so the purge first deletes a nonexistent key within the range of each table.
 */
import { type Operation, deleteStored } from './database.ts';
import type { LiveTable } from '../tables/manifest.ts';

/** The database can be closed between two slices. */
const SLICE_BYTES = 16 * 1024 * 1024;
/** A generous bound on the temporary space that a compaction needs. A full disk would block all writes. */
export const PURGE_FREE_BYTES = 512 * 1024 * 1024;
/** Longer than a sequence number, which can end with 0xff. */
const FILLER = Buffer.alloc(8, 0xff);
/** Deletes a key that never exists. Writing it tests whether LevelDB accepts writes, and gives a table a second key. */
export const NO_ROW = deleteStored(Buffer.of(0));

/**
 * Returns one harmless deletion within the range of each table.
 * @param tables All live tables. The memtable must be empty.
 */
export function touch(tables: readonly LiveTable[]): readonly Operation[] {
  return tables.map(({ lastKey }) => deleteStored(justBefore(lastKey)));
}

/** Returns sorted keys that divide the store into slices of about `SLICE_BYTES`. */
export function slicesOf(tables: readonly LiveTable[]): readonly Buffer[] {
  const ends: Buffer[] = [];
  let bytes = 0;
  for (const { size, lastKey } of [...tables].sort((a, b) => Buffer.compare(a.lastKey, b.lastKey))) {
    bytes += size;
    if (bytes < SLICE_BYTES) continue;
    ends.push(lastKey);
    bytes = 0;
  }
  return ends;
}

/**
 * Returns a stored key between `key` and its predecessor. It cannot be a real key: no plain key ends with `FILLER`, and
 * an altered encrypted key does not match its siv.
 */
function justBefore(key: Buffer): Buffer {
  const last = key.at(-1) ?? 0;
  return last === 0 ? key.subarray(0, -1) : Buffer.concat([key.subarray(0, -1), Buffer.of(last - 1), FILLER]);
}
