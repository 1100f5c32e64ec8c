/**
 * Releases before `snapshots.ts` left tables in which two states of a row are parted: the newer one ends
 * a table, the older one begins the next table of the same level.
 *
 *     level 2   [ a … k@9 ] [ k@4 … z ]      reads find k@9
 *     level 2               [ k@4 … z ]      the first table went down alone: reads find k@4
 *     level 3   [ a … k@9 ]
 *
 * Such a row is written once more before anything else happens: a state above both tables takes the place
 * of each, however they move. Where the first table went down already, a purge brings the newer state up.
 */
import { describeError } from '../base/errors.ts';
import type { Level } from '../level/level.ts';
import { type LiveTable, liveTables } from '../tables/manifest.ts';

/** Keys of which two tables of a level have a state. */
export function splitRows(tables: readonly LiveTable[]): readonly Buffer[] {
  const inOrder = tables
    .filter(({ level }) => level > 0)
    .sort((a, b) => a.level - b.level || Buffer.compare(a.firstKey, b.firstKey));
  const keys = new Map<string, Buffer>();
  for (const [index, { level, lastKey }] of inOrder.entries()) {
    const next = inOrder[index + 1];
    if (next?.level === level && next.firstKey.equals(lastKey)) keys.set(nameOf(lastKey), lastKey);
  }
  return [...keys.values()];
}

/** LevelDB compacts from its opening on, so only what is still in place afterwards was read as it should be. */
export async function joinSplitRows(dir: string, level: Level): Promise<void> {
  const rows = splitRows(liveTables(dir) ?? []).flatMap((key) => readRow(level, key));
  if (rows.length === 0) return;
  const inPlace = new Set(splitRows(liveTables(dir) ?? []).map(nameOf));
  const batch = level.batch();
  for (const { key, sealed } of rows.filter((row) => inPlace.has(nameOf(row.key)))) {
    if (sealed === undefined) batch.del(key);
    else batch.put(key, sealed);
  }
  await batch.write({ sync: true });
}

/** Nothing for a row in a damaged block: the checks of tables deal with it. */
function readRow(level: Level, key: Buffer): readonly { readonly key: Buffer; readonly sealed: Buffer | undefined }[] {
  try {
    return [{ key, sealed: level.getSync(key) }];
  } catch (error) {
    if (describeError(error).code !== 'LEVEL_CORRUPTION') throw error;
    return [];
  }
}

const nameOf = (key: Buffer): string => key.toString('latin1');
