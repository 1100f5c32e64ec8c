/**
 * Recounts keys, conflicts, hints and part files when the counters row is missing or may be stale. Until a family has been counted,
 * its count is unknown rather than zero, and callers that depend on it read the rows instead.
 *
 *     rows   h h h h h │ h h h   f f   i i i i i   c c c
 *            counted   │ not yet counted: the recount will see any change here
 *
 * The recount runs in slices between commit groups. A commit updates a counter only if its row has already been
 * counted, so the final sum is exact despite concurrent writes, and no commit waits for more than one slice. Hints come
 * first because decisions depend on their count. Conflicts come last because every open recounts them, usually alone.
 */
import type { MemberId } from '../../p2p/types.ts';
import type { CountersDraft } from '../rows/counters.ts';
import type { Database } from '../level/database.ts';
import { familyRange, hintsRange, justAfter, parseRowKey, hintTargetOf } from '../base/keyspace.ts';
import { fileLength } from '../parts/file-rows.ts';
import { hintLength } from '../rows/hint-rows.ts';
import { decodeSummary, hintBytes } from '../rows/records.ts';

const FAMILIES = ['h', 'f', 'i', 'c'] as const;

/** The rows per slice, which take a few milliseconds. */
export const RECOUNT_SLICE_ROWS = 1_024;
const CHUNK_ROWS = 256;

/** The position of a recount. All earlier families, and the rows of this family before `from`, have been counted. */
export interface RecountPosition {
  readonly family: number;
  /** A stored key. Counting in stored order loads no keys into memory. */
  readonly from: Buffer;
}

export const RECOUNT_ALL: RecountPosition = { family: 0, from: familyRange(FAMILIES[0]).gte };
export const RECOUNT_FROM_KEYS: RecountPosition = { family: 2, from: familyRange(FAMILIES[2]).gte };
export const RECOUNT_CONFLICTS: RecountPosition = { family: 3, from: familyRange(FAMILIES[3]).gte };

/**
 * Whether a change to this row must update the counters.
 * @param uncounted `undefined` if no recount is running.
 */
export function affectsCounters({ codec }: Database, uncounted: RecountPosition | undefined, key: Buffer): boolean {
  if (uncounted === undefined) return true;
  const family = FAMILIES.findIndex((letter) => letter.charCodeAt(0) === key[0]);
  return family < uncounted.family || (family === uncounted.family && codec.storedKey(key).compare(uncounted.from) < 0);
}

/** Whether the hint counts are complete. */
export function knowsHints(uncounted: RecountPosition | undefined): boolean {
  return uncounted === undefined || uncounted.family > 0;
}

/** Adds up to `RECOUNT_SLICE_ROWS` rows to the counters. Returns the next position, or `undefined` when finished. */
export async function countSlice(
  database: Database,
  uncounted: RecountPosition,
  counters: CountersDraft,
): Promise<RecountPosition | undefined> {
  let left = RECOUNT_SLICE_ROWS;
  for (const [family, letter] of FAMILIES.entries()) {
    if (family < uncounted.family) continue;
    const { gte, lt } = familyRange(letter);
    let from = family === uncounted.family ? uncounted.from : gte;
    await database.walkStored({ gte: from, lt }, CHUNK_ROWS, ({ stored, key, payload }) => {
      if (key !== undefined) countRow(database, counters, { key, payload });
      from = justAfter(stored);
      left -= 1;
      return left > 0;
    });
    if (left <= 0) return { family, from };
  }
  return undefined;
}

/** A damaged row is counted too, because the write that replaces it assumes that it was counted. */
function countRow(
  database: Database,
  counters: CountersDraft,
  { key, payload }: { readonly key: Buffer; readonly payload: Buffer | undefined },
): void {
  switch (key[0]) {
    case 0x68:
      return counters.addHint(
        hintTargetOf(key),
        1,
        payload === undefined ? hintBytes(database.sizeOf(key) ?? 0) : hintLength(key, payload),
      );
    case 0x66:
      return counters.addFileBytes(payload === undefined ? 0 : fileLength(payload));
    case 0x63:
      return counters.addConflicts(parseRowKey(key)?.bucket ?? '', 1);
    default:
      return counters.addKeys(
        parseRowKey(key)?.bucket ?? '',
        Number(payload === undefined || decodeSummary(payload).live > 0),
      );
  }
}

/** Lists the members that have hints here, with one seek per member. */
export async function findHintTargets(database: Database): Promise<readonly MemberId[]> {
  const targets: MemberId[] = [];
  let range = familyRange('h');
  for (;;) {
    const key = await database.nextKey(range);
    if (key === undefined) return targets;
    const target = hintTargetOf(key);
    targets.push(target);
    range = { gte: hintsRange(target).lt, lt: range.lt };
  }
}
