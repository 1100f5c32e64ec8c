/** Looks up a record's past: the moves that brought it to its key, and its versions before links were rewritten. */
import { type CausalContext, EMPTY_CONTEXT, type ReadSibling, union } from '../../../../p2p/index.ts';
import { writeTraits } from '../../../../p2p/write-id.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import type { KeyName } from '../../../contract/index.ts';
import { folderOf } from '../../../shared/links/resolve.ts';
import { knownLineage, originsOf, staysOf } from '../record/origin.ts';
import { HOPS_MAX, Lineage } from '../record/lineage.ts';
import { type Arrival, departureMark } from '../record/marks.ts';
import { type Move, type MoveLog, readLog } from '../record/move-log.ts';
import { loadHistoryTrail } from './trail.ts';

/** The move that caused `last`, and the record's earlier moves, newest first. Stops at a gap in the log. */
export async function movesUpTo(
  last: Arrival | undefined,
  read: (log: string, departure: CausalContext) => Promise<MoveLog>,
): Promise<readonly Move[]> {
  const moves: Move[] = [];
  for (let arrival = last; arrival !== undefined && moves.length < HOPS_MAX;) {
    const { id } = arrival;
    const log = await read(arrival.log, departureMark(arrival));
    const move = log.moves.find((one) => one.id === id);
    if (move === undefined) break;
    moves.push(move);
    arrival = new Lineage(union(move.context, departureMark(move)), log).lastArrivalOf(move.context);
  }
  return moves;
}

/** The earlier versions that differ from a key's only sibling by link rewrites alone, newest first. */
export async function beforeRelinking(
  keys: Keys,
  name: KeyName,
  siblings: readonly ReadSibling[],
): Promise<readonly ReadSibling[]> {
  const isEdit = (one: ReadSibling): boolean => !writeTraits(one).changesOnlyLinks;
  if (siblings.length !== 1 || siblings.some(isEdit)) return [];
  const { versions } = await loadHistoryTrail(keys, name, await keys.history(name), { withLate: false });
  // The history keeps only some of the versions beyond this limit, so an edit could be missing there.
  const newest = versions
    .filter((one) => one.otherRecord === undefined)
    .slice(0, keys.bucketSettings(name.bucket).historyVersions);
  const edit = newest.findIndex(isEdit);
  return edit < 0 ? newest : newest.slice(0, edit + 1);
}

/** The moves that brought the record with this context to the key, newest first. */
export async function movesTo(keys: Keys, name: KeyName, context: CausalContext): Promise<readonly Move[]> {
  return movesUpTo((await knownLineage(keys, name, context)).lastArrivalOf(context), (log) => readLog(keys, log));
}

/** Whether a user created the record in its folder, or put it there with an own move. False if the log has a gap. */
export async function wasFiled(keys: Keys, name: KeyName, context: CausalContext): Promise<boolean> {
  let [first, past] = [name, context];
  for (const move of await movesTo(keys, name, context)) {
    if (move.folder !== undefined || move.fork !== undefined) return false;
    if (move.from.bucket !== name.bucket || folderOf(move.from.key) !== folderOf(name.key)) return true;
    [first, past] = [move.from, move.context];
  }
  const lineage = await knownLineage(keys, first, past);
  const stays = staysOf(lineage, past);
  const born = originsOf(first, EMPTY_CONTEXT, stays);
  return lineage.lastArrivalOf(past) === undefined && originsOf(first, past, stays).every((one) => born.includes(one));
}
