/**
 * Repairs rows whose entries are split across two tables. Releases without `snapshots.ts` could leave the newer entry
 * at the end of one table and the older entry at the start of the next.
 *
 *     level 2   [ a … k@9 ] [ k@4 … z ]      reads find k@9
 *     level 2               [ k@4 … z ]      the first table moved down alone: reads find k@4
 *     level 3   [ a … k@9 ]
 *
 * Such a row is rewritten right after the open, so that the new entry shadows both tables however they move. If the
 * first table has already moved down, a purge restores the newer entry.
 */
import { describeError } from '../base/errors.ts';
import type { Level } from '../level/level.ts';
import { type LiveTable, liveTables } from '../tables/manifest.ts';
import { keyToRowName } from '../level/row-codec.ts';

/** Returns the keys that appear in two tables of the same level. */
export function splitRows(tables: readonly LiveTable[]): readonly Buffer[] {
  const inOrder = tables
    .filter(({ level }) => level > 0)
    .sort((a, b) => a.level - b.level || Buffer.compare(a.firstKey, b.firstKey));
  const keys = new Map<string, Buffer>();
  for (const [index, { level, lastKey }] of inOrder.entries()) {
    const next = inOrder[index + 1];
    if (next?.level === level && next.firstKey.equals(lastKey)) keys.set(keyToRowName(lastKey), lastKey);
  }
  return [...keys.values()];
}

/** LevelDB starts compacting on open, so a value is trusted only if its row is still split after the read. */
export async function joinSplitRows(dir: string, level: Level): Promise<void> {
  const rows = splitRows(liveTables(dir) ?? []).flatMap((key) => readRow(level, key));
  if (rows.length === 0) return;
  const inPlace = new Set(splitRows(liveTables(dir) ?? []).map(keyToRowName));
  const batch = level.batch();
  for (const { key, sealed } of rows.filter((row) => inPlace.has(keyToRowName(row.key)))) {
    if (sealed === undefined) batch.del(key);
    else batch.put(key, sealed);
  }
  await batch.write({ sync: true });
}

/** Skips a row in a damaged block, which the table checks handle. */
function readRow(level: Level, key: Buffer): readonly { readonly key: Buffer; readonly sealed: Buffer | undefined }[] {
  try {
    return [{ key, sealed: level.getSync(key) }];
  } catch (error) {
    if (describeError(error).code !== 'LEVEL_CORRUPTION') throw error;
    return [];
  }
}
