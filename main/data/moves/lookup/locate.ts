/** Finds a record's current key and state, starting from any key that it has had. */
import { contextOfToken, union, type CausalContext, type ReadOutcome } from '../../../../p2p/index.ts';
import { type Keys, mergesAutomatically } from '../../../base/engine/keys.ts';
import type { KeyName } from '../../../contract/index.ts';
import { isSameKey } from '../../../shared/same-key.ts';
import { movesTo } from './earlier.ts';
import { HOPS_MAX, Lineage, moveContextParts } from '../record/lineage.ts';
import { contextOf, hashOfParts, hasMark, isDeparture, isLive } from '../../../base/formats/versions.ts';
import {
  arrivalMark,
  arrivalsIn,
  byRank,
  deletionsOf,
  departureMark,
  departuresIn,
  hasLeftTeam,
  isEnded,
  hasBackupImportMark,
  logOf,
} from '../record/marks.ts';
import { ABANDONED_MS, EMPTY_LOG, type Move, type MoveLog, readLog } from '../record/move-log.ts';
import { isDisplaced, knownLineage, originsOf, stayOf, staysOf } from '../record/origin.ts';
import { ARRIVING, followSighting, type Located, NO_TRACE, type Sighted, sightingOf } from './sightings.ts';

export type { Located };

/** Refers to a record by its origin, or by a context that it had at the key, as releases up to 0.3 did. */
export type RecordRef = (KeyName & { readonly origin: string }) | Sighted;

export async function locate(keys: Keys, ref: RecordRef): Promise<Located> {
  const name = { bucket: ref.bucket, key: ref.key };
  if ('origin' in ref) return followOrigin(keys, [name], ref.origin);
  const sighted = await followSighting(keys, ref);
  if (sighted.state === 'live' || sighted === ARRIVING) return sighted;
  // Without a birth or a move, the origin is a hash of the key, which recurs once the key's deletion is collected.
  if (sighted === NO_TRACE && arrivalsIn(ref.context).length === 0) return sighted;
  const lineage = await knownLineage(keys, name, ref.context);
  const stays = lineage.isComplete ? staysOf(lineage, ref.context) : [];
  // The key may also have had the deletion of another record that was created there apart.
  const kept = stays.filter((stay) => deletionsOf(ref.context, stay) === 0);
  const [origin] = originsOf(name, ref.context, kept.length > 0 ? kept : stays);
  const found = origin === undefined ? NO_TRACE : await followOrigin(keys, await keysUpTo(keys, ref), origin);
  if (found.state === 'unknown') return sighted;
  // The sighting leads to no live record. Only a restore can have revived it, and a restore leaves a mark.
  // Below level 2, after an import into another team, a record that replaced it has the same origin.
  const mayBeSuccessor = ref.isReplaced === true && sighted !== NO_TRACE && isSameKey(found.name, name);
  const restored = found.siblings.find(
    (one) => isLive(one) && (arrivalsIn(one.past).length > 0 || (hasBackupImportMark(one.past) && !mayBeSuccessor)),
  );
  if (restored !== undefined && mergesAutomatically(keys, found.name.bucket))
    return { ...found, update: sightingOf(found.name, found.read, restored) };
  return found.state === 'departed' || (found.state === 'deleted' && sighted === NO_TRACE) ? found : sighted;
}

/** The sighted key and the record's earlier keys. A backup may have restored the record at any of them. */
async function keysUpTo(keys: Keys, { bucket, key, context }: Sighted): Promise<readonly KeyName[]> {
  const moves = await movesTo(keys, { bucket, key }, context);
  return [{ bucket, key }, ...moves.map(({ from }) => from)];
}

/** Follows the log even if a key lacks the departure mark: its tombstone may be collected, or be from another team. */
async function followOrigin(keys: Keys, names: readonly KeyName[], origin: string): Promise<Located> {
  const origins = new Set([origin]);
  const known = new Map<string, KeyNow>();
  const followed = new Set<string>();
  const queue: { readonly name: KeyName; readonly awaited?: Move }[] = names.map((name) => ({ name }));
  let result = NO_TRACE;
  for (const { name, awaited } of queue) {
    const now = known.get(logOf(name)) ?? (await readKey(keys, name, origins));
    known.set(logOf(name), now);
    const { found, moves } = search(keys, now, origins);
    if (found.state === 'live') return found;
    if (awaited !== undefined && !hasMark(now.context, arrivalMark(awaited.arrival))) result = ARRIVING;
    if (weightOf(found) > weightOf(result)) result = found;
    for (const move of moves) {
      if (followed.has(move.id) || followed.size >= HOPS_MAX) continue;
      followed.add(move.id);
      // Releases up to 0.3 did not mark the origin of a note or file that they moved.
      origins.add(hashOfParts(logOf(move.to), stayOf(move.arrival)));
      const isDue = hasMark(now.context, departureMark(move)) && keys.clock.wallMs() - move.at < ABANDONED_MS;
      queue.push({ name: move.to, ...(isDue && { awaited: move }) });
    }
    if (found.state === 'deleted') queue.push(...winnersIn(now.log).filter((one) => !known.has(logOf(one.name))));
  }
  return result;
}

/** The keys that rival copies were joined into. A join's log entry has no origin, so these keys are searched too. */
function winnersIn({ moves }: MoveLog): readonly { readonly name: KeyName }[] {
  return moves.filter(({ fork }) => fork !== undefined).map(({ to }) => ({ name: to }));
}

/** Ranks the results from several keys. A key with the record's own tombstone beats a key without one. */
function weightOf(found: Located): number {
  if (found.state === 'unknown') return found.isArriving ? 4 : 0;
  return found.state === 'departed' ? 3 : found.siblings.length > 0 ? 2 : 1;
}

interface KeyNow {
  readonly name: KeyName;
  readonly read: ReadOutcome;
  /** Has every mark of the key. */
  readonly context: CausalContext;
  readonly log: MoveLog;
}

/** Reads a key, and its move log unless the record is found live there. The usual case thus costs one read. */
async function readKey(keys: Keys, name: KeyName, origins: Set<string>): Promise<KeyNow> {
  const read = await keys.read(name);
  const context = union(contextOf(read), contextOfToken(name.bucket, name.key, read.context));
  const now = { name, read, context, log: EMPTY_LOG };
  return search(keys, now, origins).found.state === 'live' ? now : { ...now, log: await readLog(keys, logOf(name)) };
}

/** Finds the record at one key, and its moves away from there. Adds the origins of records merged with it to `origins`. */
function search(
  keys: Keys,
  { name, read, context, log }: KeyNow,
  origins: Set<string>,
): { readonly found: Located; readonly moves: readonly Move[] } {
  const lineage = new Lineage(context, log);
  if (!lineage.isComplete) return { found: ARRIVING, moves: [] };
  const isOwn = (marks: CausalContext, stays: readonly string[]): boolean =>
    originsOf(name, marks, stays).some((one) => origins.has(one));
  const moves: Move[] = [];
  const left = new Set<string>();
  for (const move of log.moves.toSorted((a, b) => byRank(a.arrival, b.arrival)))
    for (const part of moveContextParts(move)) {
      const stays = staysOf(new Lineage(part, log), part);
      const marks = move.versions.length === 0 ? union(part, context) : part;
      if (!isOwn(marks, stays)) continue;
      moves.push(move);
      for (const one of originsOf(name, marks, stays)) origins.add(one);
      if (hasMark(context, departureMark(move))) for (const stay of stays) left.add(stay);
    }
  // In a last-writer-wins bucket, a write without a context replaces the record but lacks its marks: use the key's.
  const ofKey = keys.bucketSettings(name.bucket).resolution === 'lww' ? [context] : [];
  const isHere = (past: CausalContext): boolean => {
    const stays = staysOf(lineage, past);
    return isOwn(past, stays) && !stays.some((stay) => left.has(stay));
  };
  const siblings = read.siblings.filter(
    (one) => !isDeparture(one) && [one.past, ...ofKey].some(isHere) && !isDisplaced(lineage, one, read.siblings),
  );
  if (siblings.some(isLive)) return { found: { state: 'live', name, read, siblings }, moves };
  const ended = endedStays(context).filter((stay) => isOwn(context, [stay]) && !left.has(stay));
  // An undo deletes a record at a vacated key by writing the departure again.
  const isUndone = read.siblings.some((one) => isDeparture(one) && isHere(one.past));
  if (siblings.length + ended.length === 0 && !isUndone) return { found: NO_TRACE, moves };
  const state = ended.some((stay) => hasLeftTeam(context, stay)) ? 'departed' : 'deleted';
  return { found: { state, name, read, siblings }, moves };
}

/** The stays that a deletion has ended at this key, even if the record was undeleted later. */
export function endedStays(context: CausalContext): readonly string[] {
  const arrivals = arrivalsIn(context);
  const all = ['', ...arrivals.map(stayOf), ...departuresIn(context).map((id) => stayOf({ id }))];
  return [
    ...all.filter((stay) => deletionsOf(context, stay) > 0),
    ...arrivals.filter((arrival) => isEnded(context, arrival)).map(stayOf),
  ];
}
