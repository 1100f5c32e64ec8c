/**
 * A record's identity (main/data/moves/record/README.md). A *stay* is the time that one record spends at one key: renaming `A`
 * to `B` and back makes three. The *origin* is a hash of the first key and stay. A mark repeats it in each later stay.
 */
import { EMPTY_CONTEXT, union, unionOf, type CausalContext, type ReadSibling } from '../../../../p2p/index.ts';
import { type Keys, mergesAutomatically } from '../../../base/engine/keys.ts';
import { hashOfValue, hashOfCanonical } from '../../../base/formats/values.ts';
import type { KeyName } from '../../../contract/index.ts';
import { Lineage } from './lineage.ts';
import { movementMarksOf, movementsIn } from '../../../base/formats/movements.ts';
import { hashOfParts, hasMark, isDeparture, isLive, writesSeenBy } from '../../../base/formats/versions.ts';
import {
  arrivalMark,
  arrivalsIn,
  birthOf,
  closingMarks,
  deletionMark,
  deletionsOf,
  departureMark,
  departuresIn,
  endedMark,
  hasOpenDeletion,
  isBirth,
  isFurtherOrigin,
  logOf,
  originMark,
  originsIn,
  otherTeamMark,
  resumedMark,
} from './marks.ts';
import type { Arrival, MoveRef } from './marks.ts';
import { ABANDONED_MS, EMPTY_LOG, readLog, readLogEverywhere } from './move-log.ts';
import { stillArriving } from '../moving-keys.ts';

const STAY_CHARS = 8;

export function stayOf({ id }: Pick<MoveRef, 'id'>): string {
  return id.slice(0, STAY_CHARS);
}

/** *Companions* are the moves of several records in one move of their key. Their ids differ only in the stay. */
export function companionId(id: string, siblings: readonly ReadSibling[]): string {
  return stayOf({ id: hashOfParts(id, ...siblings.map(({ dot }) => dot)) }) + id.slice(STAY_CHARS);
}

export function companionsOf<M extends Pick<MoveRef, 'id'>>({ id }: M, moves: readonly M[]): readonly M[] {
  return moves.filter((one) => one.id !== id && one.id.endsWith(id.slice(STAY_CHARS)));
}

/**
 * The names of the record's stay; new marks use the first. A name is a prefix of the id of the record's birth, of the
 * move that brought it, or else of the move that vacated the key. Concurrent moves give a stay several names.
 */
export function staysOf(lineage: Lineage, context: CausalContext): readonly [string, ...string[]] {
  const arrivals = lineage.arrivalsOf(context);
  const seen = lineage.seenBy(context);
  const last = seen.filter((move) => !seen.some((later) => hasMark(later.context, departureMark(move))));
  const [first = '', ...others] = (arrivals.length > 0 ? arrivals : last).map(stayOf);
  return [first, ...others];
}

/** The origins of the record with these stays, primary first. A record has several if a user has merged records. */
export function originsOf(name: KeyName, context: CausalContext, stays: readonly string[]): readonly string[] {
  const rankOf = (origin: string): number => Number(stays.some((stay) => isFurtherOrigin(context, origin, stay)));
  const marked = stays
    .flatMap((stay) => originsIn(context, stay))
    .toSorted()
    .sort((a, b) => rankOf(a) - rankOf(b));
  const unmarked = stays.filter((stay) => originsIn(context, stay).length === 0);
  return [...marked, ...unmarked.map((stay) => hashOfParts(logOf(name), stay))];
}

/** Returns `undefined` while the log entry of a move that the version has seen is still arriving. */
export async function resolveRecordOrigin(
  keys: Keys,
  name: KeyName,
  { past }: Pick<ReadSibling, 'past'>,
): Promise<string | undefined> {
  const lineage = await knownLineage(keys, name, past);
  return lineage.isComplete ? originsOf(name, past, staysOf(lineage, past))[0] : undefined;
}

/** The moves away from a key that a context has seen, as far as their log entries have arrived. */
export async function knownLineage(keys: Keys, name: KeyName, context: CausalContext): Promise<Lineage> {
  return new Lineage(context, departuresIn(context).length === 0 ? EMPTY_LOG : await readLog(keys, logOf(name)));
}

/** Like `knownLineage`. @throws ApiError `QUORUM_UNREACHABLE` if an entry has not arrived. */
export async function lineageSeenBy(keys: Keys, name: KeyName, context: CausalContext): Promise<Lineage> {
  const lineage = await knownLineage(keys, name, context);
  if (!lineage.isComplete) throw stillArriving();
  return lineage;
}

/**
 * Whether another device has the log entries that this one lacks for a version, or an offline device may have them.
 * They may never arrive: a bucket's backup from release 0.3 has no log, and a lost device may have had the only copy.
 */
export async function isLogArriving(keys: Keys, name: KeyName, version: ReadSibling): Promise<boolean> {
  const log = await readLogEverywhere(keys, logOf(name));
  if (log === undefined) return keys.clock.wallMs() - version.writtenAt <= ABANDONED_MS;
  return new Lineage(version.past, log).isComplete;
}

/** The marks of a birth. Equal seeds give the same stay. With `origin`, the birth continues that record. */
export function birthMarks(name: KeyName, seed: string, origin?: string): CausalContext {
  const birth = birthOf(hashOfParts(logOf(name), seed, origin));
  return union(arrivalMark(birth), origin === undefined ? EMPTY_CONTEXT : originMark(origin, stayOf(birth)));
}

/**
 * The birth for undeleting a record that has no arrival, and so cannot resume its stay once another record has left the
 * key. A move of the deleted record names this birth in advance, so that a concurrent undelete follows the move.
 */
export function rebirthMarks(name: KeyName, origin: string): CausalContext {
  return birthMarks(name, 'rebirth', origin);
}

/** The marks for a write over `over` that keeps the arrivals in `kept` and ends all others. */
export function marksToKeep(lineage: Lineage, over: CausalContext, kept: readonly Arrival[]): CausalContext {
  const others = lineage.arrivalsOf(over).filter(({ id }) => !kept.some((one) => one.id === id));
  return unionOf([
    closingMarks(over),
    ...others.map((arrival) => endedMark(over, arrival)),
    ...kept.map((arrival) => resumedMark(over, arrival)),
  ]);
}

/**
 * The marks that make a write over `over` a version of the record `origin`, and end any other record at the key.
 * @param seed Must be the same for each retry of the write.
 */
export async function marksToRestore(
  keys: Keys,
  name: KeyName,
  over: CausalContext,
  origin: string,
  seed: string,
): Promise<CausalContext> {
  if (!mergesAutomatically(keys, name.bucket)) return EMPTY_CONTEXT;
  const lineage = await lineageSeenBy(keys, name, over);
  const isOwn = (stay: string): boolean => originsOf(name, over, [stay]).includes(origin);
  // Without a birth here, `births.ts` would treat a write with an empty context as a new record.
  if (over.upper.size === 0) return birthMarks(name, seed, origin);
  if (staysOf(lineage, over).every(isOwn)) return closingMarks(over);
  if (staysOf(lineage, over).some(isOwn)) {
    const { siblings, versions } = await keys.history(name);
    const values = [...siblings, ...versions].filter(isLive);
    return marksToRevive(lineage, over, values, ({ past }) => staysOf(lineage, past).some(isOwn));
  }
  const ended = union(over, marksToDelete(lineage, over));
  // A record that was deleted here resumes its stay, and with it its history and its counts.
  const isResumable = (stay: string): boolean => isOwn(stay) && deletionsOf(over, stay) > 0;
  const own = arrivalsIn(over).filter((arrival) => isResumable(stayOf(arrival)));
  const resumed = marksToKeep(lineage, ended, own);
  if (staysOf(lineage, union(over, resumed)).some(isResumable)) return resumed;
  const staysWithoutArrival = ['', ...lineage.moves.map(stayOf)];
  // A new stay must mark the movements of the earlier stays again, or a merge would apply them a second time.
  const movements = movementsIn(over, [...arrivalsIn(over).map(stayOf), ...staysWithoutArrival].filter(isOwn));
  const beginStay = (birth: CausalContext): CausalContext =>
    unionOf([
      marksToKeep(lineage, ended, []),
      birth,
      ...arrivalsIn(birth).map((arrival) => movementMarksOf(movements, stayOf(arrival))),
    ]);
  const rebirth = rebirthMarks(name, origin);
  const reborn = beginStay(rebirth);
  const isUsable = !hasMark(over, rebirth) && lineage.arrivalsOf(union(over, reborn)).length > 0;
  if (isUsable && staysWithoutArrival.some(isResumable)) return reborn;
  const unused = hashOfParts(
    seed,
    ...arrivalsIn(over)
      .map(({ id }) => id)
      .toSorted(),
  );
  return beginStay(birthMarks(name, unused, origin));
}

/**
 * The marks of a value that undeletes the chosen versions. If one deletion replaced several records that moves had
 * brought to this key, only the chosen one returns, unless one of `values` has merged them.
 */
export function marksToRevive(
  lineage: Lineage,
  over: CausalContext,
  values: readonly ReadSibling[],
  isChosen: (version: ReadSibling) => boolean,
): CausalContext {
  const chosen = values.filter(isChosen);
  const own = values.filter(({ past }) => chosen.some((one) => sharesStay(lineage, one.past, past)));
  const all = lineage.arrivalsOf(over);
  const kept = all.filter((arrival) => own.some(({ past }) => lineage.hasArrival(past, arrival)));
  if (kept.length === 0 || all.every(isBirth) || !hasOpenDeletion(over)) return closingMarks(over);
  const origins = kept.flatMap((arrival) => originsIn(over, stayOf(arrival)));
  const rivals = all.filter((arrival) => originsIn(over, stayOf(arrival)).some((one) => origins.includes(one)));
  return marksToKeep(lineage, over, [...kept, ...rivals]);
}

export function marksToDelete(lineage: Lineage, past: CausalContext): CausalContext {
  return unionOf(staysOf(lineage, past).map((stay) => deletionMark(past, stay)));
}

/** The marks of a deletion that moves its record to another team. */
export async function marksToDepart(keys: Keys, name: KeyName, past: CausalContext): Promise<CausalContext> {
  return unionOf(staysOf(await lineageSeenBy(keys, name, past), past).map((stay) => otherTeamMark(past, stay)));
}

/** Whether `later` is or has seen a deletion of the record of `past` that `seen` lacks, and is not its undelete. */
export function hasDeleted(lineage: Lineage, later: ReadSibling, past: CausalContext, seen = past): boolean {
  const living: readonly string[] = isLive(later) ? staysOf(lineage, later.past) : [];
  return staysOf(lineage, past).every(
    (stay) => deletionsOf(later.past, stay) > deletionsOf(seen, stay) && !living.includes(stay),
  );
}

/** Whether `edit` is a late edit of a deleted record whose key another record has taken since. */
export function isDisplaced(lineage: Lineage, edit: ReadSibling, siblings: readonly ReadSibling[]): boolean {
  // A write without a context or a birth belongs to no earlier record.
  if (!isLive(edit) || (edit.isFirst === true && arrivalsIn(edit.past).length === 0)) return false;
  // If the record was undeleted, all its values remain as siblings, and a user decides.
  const own = siblings.filter((one) => isLive(one) && sharesStay(lineage, one.past, edit.past));
  return siblings.some(
    (other) => !sharesStay(lineage, other.past, edit.past) && own.every(({ past }) => hasDeleted(lineage, other, past)),
  );
}

/**
 * Whether a value is known to be a separate record, unlike a put without a context beside another value. A record from
 * before level 2 has no birth, so it qualifies only after a move or an undelete.
 */
export function isOwnRecord(lineage: Lineage, past: CausalContext): boolean {
  return lineage.arrivalsOf(past).length > 0 || staysOf(lineage, past).some((stay) => deletionsOf(past, stay) > 0);
}

export function sharesStay(lineage: Lineage, a: CausalContext, b: CausalContext): boolean {
  const stays = staysOf(lineage, b);
  return staysOf(lineage, a).some((stay) => stays.includes(stay));
}

/** Whether `deletion` deleted a different record than the values in `live`, and so does not conflict with them. */
export function isOtherDeletion(
  name: KeyName,
  lineage: Lineage,
  deletion: ReadSibling,
  live: readonly ReadSibling[],
): boolean {
  if (isLive(deletion) || isDeparture(deletion) || !hasOpenDeletion(deletion.past) || live.length === 0) return false;
  const originsAt = (past: CausalContext): readonly string[] => originsOf(name, past, staysOf(lineage, past));
  const deleted = originsAt(deletion.past);
  // Rival moves to one key give a record two stays there.
  return live.every(
    ({ past }) =>
      isOwnRecord(lineage, past) &&
      !sharesStay(lineage, past, deletion.past) &&
      !originsAt(past).some((origin) => deleted.includes(origin)),
  );
}

/** Whether the version created a record: at a new key, or over a deletion. */
export function isCreation(name: KeyName, { past, ...content }: ReadSibling): boolean {
  const seen = writesSeenBy({ past });
  const hasBirth = (seed: string): boolean => hasMark(past, birthMarks(name, seed + seen));
  // Births ignore the value up to 0.7, and hash its bytes in 0.8.
  return seen === '' || hasBirth('') || hasBirth(hashOfValue(content)) || hasBirth(hashOfCanonical(content));
}
