/**
 * Finds the deleted records of a key, and their versions at every key that they have had.
 * main/data/trash/README.md explains the design.
 */
import { covers, difference, EMPTY_CONTEXT, intersection, unionOf, withoutMarks } from '../../../../p2p/index.ts';
import type { CausalContext, EarlierVersion, HistoryOutcome, ReadSibling } from '../../../../p2p/index.ts';
import { isByMember } from '../../../../p2p/write-id.ts';
import { type Keys, mergesAutomatically } from '../../../base/engine/keys.ts';
import type { KeyName } from '../../../contract/index.ts';
import { isSameKey, keyId } from '../../../shared/same-key.ts';
import { HOPS_MAX, loadLineage, moveContextParts, type KeyHistory } from '../record/lineage.ts';
import { endedStays, locate } from '../lookup/locate.ts';
import {
  contextOf,
  covering,
  dotOf,
  dotsOf,
  hasMark,
  isDeletion,
  isLive,
  latestVersions,
} from '../../../base/formats/versions.ts';
import { arrivalMark, arrivalsIn, deletionsOf, departureMark, departuresIn } from '../record/marks.ts';
import { type Arrival, isBirth } from '../record/marks.ts';
import type { Move } from '../record/move-log.ts';
import { marksToDelete, marksToRevive, originsOf, sharesStay, stayOf, staysOf } from '../record/origin.ts';
import { findMove, splitVersions } from '../lookup/trail.ts';

/** A deleted record's versions at one key. */
export interface Remains extends KeyName {
  /** Covers the versions, including those only on offline devices, and the deletion or move that followed them. */
  readonly context: CausalContext;
  /** The versions that the reachable devices have, newest first. */
  readonly versions: readonly EarlierVersion[];
}

/** A deleted record whose key another record has taken. */
export interface Replaced {
  readonly last: EarlierVersion;
  readonly remains: readonly Remains[];
}

/** Copies of an erased record that a move or a link rewrite made concurrently with emptying the Trash. */
export interface LateCopies {
  /** The keys to which members have carried the record's deletion. */
  readonly deletions: readonly (KeyName & { readonly deletedAt: number })[];
  readonly remains: readonly Remains[];
}

interface Key extends KeyHistory {
  readonly isFollowed: boolean;
  /** Earlier versions that no mark assigns to a record, such as a put without a context that was later merged. */
  readonly strays: ReadonlySet<ReadSibling>;
}

interface Stay {
  readonly key: Key;
  /** `undefined` if the record was created at the key without a birth. */
  readonly arrival: Arrival | undefined;
  /** A context that the record has had during the stay. */
  readonly context: CausalContext;
  readonly versions: readonly EarlierVersion[];
  /** The moves that took the record away. */
  readonly moves: readonly Move[];
}

/** False if `replacedAt` would find nothing at a key with this context. */
export function mayHaveReplaced(context: CausalContext): boolean {
  const ended = endedStays(context);
  // A key that has seen only one stay has held only one record.
  return ended.length > 0 && new Set([...ended, ...arrivalsIn(context).map(stayOf), ...departuresIn(context)]).size > 1;
}

/**
 * @param history The history of a key that has only deletions.
 * @param others Replaced records, which the Trash lists separately. Their versions are excluded.
 * @param sparesEarlier Also excludes the versions without marks that a key had before the record was moved there.
 */
export async function collectRemains(
  keys: Keys,
  name: KeyName,
  history: HistoryOutcome,
  others: readonly Replaced[],
  { sparesEarlier = false } = {},
): Promise<readonly Remains[]> {
  const key = await loadDeletedKey(keys, name, history);
  // Without the whole move log, the record's versions cannot be told from those of another record.
  if (!key.lineage.isComplete) return [{ ...key.name, context: EMPTY_CONTEXT, versions: [] }];
  const last = staysAt(key, covering(history.siblings)).filter(
    ({ versions }) => !others.some((one) => versions.includes(one.last)),
  );
  const stays = (await allStays(keys, last)) ?? last;
  return stays.map((stay) => {
    const remains = remainsIn(keys, stay, last.includes(stay));
    return sparesEarlier ? sinceMove(remains, stay) : remains;
  });
}

function sinceMove(remains: Remains, { arrival, versions }: Stay): Remains {
  const first = versions.at(-1);
  if (arrival === undefined || isBirth(arrival) || first === undefined) return remains;
  const later = remains.versions.filter((one) => !hasSeen(first.past, one));
  if (later.length === remains.versions.length) return remains;
  return { ...remains, context: difference(remains.context, withoutMarks(first.past)), versions: later };
}

/**
 * Lists the replaced records of which the key's history has a version, newest first.
 * @param withLast Includes the record that undeleting the key would restore.
 */
export async function replacedAt(
  keys: Keys,
  name: KeyName,
  history: HistoryOutcome,
  { withLast = false } = {},
): Promise<readonly Replaced[]> {
  if (!mayHaveReplaced(contextOf(history))) return [];
  const key = await loadDeletedKey(keys, name, history);
  const held = history.siblings.filter(isLive).flatMap(({ past }) => originsAt(key, past));
  if (held.length === 0 && !withLast) held.push(...lastOrigins(key));
  const versions = key.history.versions.filter((one) => isLive(one) && !key.strays.has(one));
  const replaced: Replaced[] = [];
  for (const [origin, own] of Map.groupBy(versions, ({ past }) => originsAt(key, past)[0])) {
    const [last] = own;
    if (origin === undefined || last === undefined || held.includes(origin)) continue;
    held.push(...originsAt(key, last.past));
    const found = await locate(keys, { ...key.name, origin });
    if (found.state === 'live' || found.state === 'unknown' || !isSameKey(found.name, name)) continue;
    const context = covering(own.filter(({ past }) => sharesStay(key.lineage, past, last.past)));
    const stays = await allStays(keys, staysAt(key, context));
    if (stays !== undefined) replaced.push({ last, remains: stays.map((stay) => remainsIn(keys, stay, false)) });
  }
  return replaced;
}

/** The origins of the record that undeleting the key would restore. Its deletions may have ended other records too. */
function lastOrigins(key: Key): readonly string[] {
  const { siblings, versions } = key.history;
  const deleted = siblings.filter(isDeletion).flatMap(({ past }) => originsAt(key, past));
  const over = covering(siblings);
  const { own } = splitVersions(key.lineage, over, versions);
  const [last] = own;
  if (last === undefined || !key.isFollowed) return deleted;
  const revived = unionOf([over, marksToRevive(key.lineage, over, own, (one) => one === last)]);
  return [last.past, revived].flatMap((one) => originsAt(key, one)).filter((one) => deleted.includes(one));
}

/** The last versions of a record's latest stay at the key. Empty in a bucket that does not merge automatically. */
export async function readLastVersions(keys: Keys, name: KeyName, origin: string): Promise<ReadSibling[]> {
  if (!mergesAutomatically(keys, name.bucket)) return [];
  const key = await loadDeletedKey(keys, name, await keys.history(name));
  const values = key.history.versions.filter((one) => isLive(one) && key.lineage.departureOf(one) === undefined);
  const last = latestVersions(values.filter(({ past }) => originsAt(key, past).includes(origin)));
  return last.filter((one) => key.lineage.isSameNote(covering([one]), covering(last.slice(0, 1))));
}

/** Reads a key's history, and adds the departure mark to versions that were put at a vacated key without a context. */
export async function historyWithStays(keys: Keys, name: KeyName): Promise<HistoryOutcome> {
  return (await loadDeletedKey(keys, name, await keys.history(name))).history;
}

/**
 * Finds the copies of erased versions that have lost to the deletion, and that no user has edited or deleted since.
 * @param erased What emptying the Trash has erased at one key.
 * @returns `undefined` while a copy is live, because the deletion may still be carried to it.
 */
export async function findLateCopies(keys: Keys, erased: Omit<Remains, 'versions'>): Promise<LateCopies | undefined> {
  const none = { deletions: [], remains: [] };
  const { context, ...name } = erased;
  if (!mergesAutomatically(keys, name.bucket)) return none;
  const history = await keys.history(name);
  const lineage = await loadLineage(keys, name, history);
  const isErased = (dot: string): boolean => covers(context, dotOf(dot));
  const lateMove = lineage.moves.find(
    (move) => !hasMark(context, departureMark(move)) && move.versions.length > 0 && move.versions.every(isErased),
  );
  const isLateCopy = ({ writeId, dot, past }: ReadSibling): boolean =>
    isByMember({ writeId }) &&
    !isErased(dot) &&
    staysOf(lineage, past).some((stay) => deletionsOf(context, stay) > deletionsOf(past, stay));
  const late = lateMove?.context ?? [...history.siblings, ...history.versions].find(isLateCopy)?.past;
  if (late === undefined) return lineage.isComplete ? none : undefined;
  const stays = await allStays(keys, staysAt(await loadDeletedKey(keys, name, history), late));
  if (stays === undefined) return undefined;
  const remains = stays.map((stay) => remainsIn(keys, stay, false));
  const last = stays.filter(({ moves, versions }) => moves.length === 0 && versions.length > 0);
  const hasLost = ({ key, context: own }: Stay): boolean =>
    key.history.siblings.every((one) => isDeletion(one) && isByMember(one) && key.lineage.isSameNote(one.past, own));
  if (!last.every(hasLost) || !remains.every(({ versions }) => versions.every(isByMember))) return none;
  const deletions = last.map(({ key }) => ({
    ...key.name,
    deletedAt: Math.max(...key.history.siblings.map(({ writtenAt }) => writtenAt)),
  }));
  return { deletions, remains };
}

/**
 * Follows a record's moves in both directions, which also finds the copies that rival moves have made.
 * @returns `undefined` if the record is live at one of the keys, or a write that could show this has not arrived.
 */
async function allStays(keys: Keys, first: readonly Stay[]): Promise<readonly Stay[] | undefined> {
  const stays = [...first];
  const known = new Map(first.map(({ key }) => [keyId(key.name), key]));
  const read = async (name: KeyName): Promise<Key> => {
    const key = known.get(keyId(name)) ?? (await loadDeletedKey(keys, name, await keys.history(name)));
    known.set(keyId(name), key);
    return key;
  };
  const add = (found: readonly Stay[]): void => {
    for (const stay of found)
      if (stays.length < HOPS_MAX && !stays.some((known) => isSameStay(known, stay))) stays.push(stay);
  };
  // Rival copies are joined only in buckets that merge automatically. Elsewhere they remain separate records.
  const isShared = ({ moves }: Stay): boolean =>
    moves.length > 1 && !moves.every(({ to }) => mergesAutomatically(keys, to.bucket));
  for (const stay of stays) {
    const { key, arrival, moves } = stay;
    if (!key.lineage.isComplete || isShared(stay) || isLiveIn(stay)) return undefined;
    for (const version of relatedTo(stay)) add(staysAt(key, covering([version])));
    for (const move of moves) {
      const to = await read(move.to);
      if (!hasMark(contextOf(to.history), arrivalMark(move.arrival))) return undefined;
      add(staysAt(to, arrivalMark(move.arrival)));
    }
    const move = arrival && (await findMove(keys, arrival));
    if (move === undefined) continue;
    const from = await read(move.from);
    if (hasMark(contextOf(from.history), departureMark(move)))
      add(
        moveContextParts(move).flatMap((part) => staysAt(from, part).filter((one) => hasBegun(one) && !isShared(one))),
      );
  }
  return stays;
}

async function loadDeletedKey(keys: Keys, { bucket, key }: KeyName, history: HistoryOutcome): Promise<Key> {
  const name = { bucket, key };
  const { siblings, versions } = history;
  const lineage = await loadLineage(keys, name, history, versions);
  const endedWith = (version: ReadSibling, stay: string): boolean => {
    const seen = deletionsOf(version.past, stay);
    const later = [...siblings, ...versions].filter(({ past }) => deletionsOf(past, stay) > seen);
    return later.length > 0 && (version.isFirst !== true || later.every(({ past }) => hasSeen(past, version)));
  };
  const isStray = (version: ReadSibling): boolean => {
    if (!isLive(version) || lineage.arrivalsOf(version.past).length > 0) return false;
    const context = covering([version]);
    if (lineage.moves.some((move) => lineage.hasTaken(move, context))) return false;
    if (siblings.some((one) => isLive(one) && lineage.isSameNote(one.past, context))) return false;
    return !endedWith(version, staysOf(lineage, context)[0]);
  };
  const strays = new Set(versions.filter(isStray));
  const isFollowed = mergesAutomatically(keys, bucket);
  // Below level 2, a put without a context at a vacated key has no mark, so its stay is inferred from its deletion.
  const withStay = (version: EarlierVersion): EarlierVersion => {
    if (!isFollowed || version.isFirst !== true || !strays.has(version)) return version;
    const move = lineage.moves.find((one) => !hasSeen(one.context, version) && endedWith(version, stayOf(one)));
    return move ? { ...version, past: unionOf([version.past, move.context, departureMark(move)]) } : version;
  };
  const placed = versions.map(withStay);
  return {
    name,
    history: { ...history, versions: placed },
    lineage,
    isFollowed,
    strays: new Set(placed.filter((one) => strays.has(one))),
  };
}

/** The stays of the record that has this context. Concurrent moves to one key give it several. */
function staysAt(key: Key, context: CausalContext): readonly Stay[] {
  const { lineage, history } = key;
  const arrivals = lineage.arrivalsOf(context);
  return (arrivals.length > 0 ? arrivals : [undefined]).map((arrival) => {
    const own = arrival === undefined ? context : arrivalMark(arrival);
    const versions = history.versions.filter((one) => isLive(one) && lineage.isSameNote(covering([one]), own));
    return { key, arrival, context, versions, moves: lineage.moves.filter((move) => lineage.hasTaken(move, own)) };
  });
}

/** Whether the key has the stay's arrival mark. A move can name a birth that never happens (`rebirthMarks`). */
function hasBegun({ key, arrival }: Stay): boolean {
  return arrival === undefined || hasMark(contextOf(key.history), arrivalMark(arrival));
}

function isSameStay(a: Stay, b: Stay): boolean {
  if (a.key !== b.key || a.arrival?.id !== b.arrival?.id) return false;
  return (
    a.arrival !== undefined ||
    (b.versions.every((one) => a.versions.includes(one)) && b.moves.every((move) => a.moves.includes(move)))
  );
}

/** Whether the record has a value at this key. A late edit counts only in a bucket where it will follow the record. */
function isLiveIn({ key: { history, lineage, isFollowed }, arrival, context, moves }: Stay): boolean {
  const own = arrival === undefined ? context : arrivalMark(arrival);
  const isOwn = (one: ReadSibling): boolean => isLive(one) && lineage.isSameNote(covering([one]), own);
  return (isFollowed || moves.length === 0) && history.siblings.some(isOwn);
}

/**
 * Returns one version for each of the record's stays at this key. A restore or a merge can give it several: if Ada and
 * Ben each create `Plan` offline and later merge the two, the merged record has both stays.
 */
function relatedTo({ key, context, versions }: Stay): readonly ReadSibling[] {
  const { history, lineage, strays } = key;
  const origins = originsAt(key, versions[0]?.past ?? context);
  const isRestored = (one: ReadSibling): boolean => {
    if (!isLive(one) || strays.has(one) || !originsAt(key, one.past).some((own) => origins.includes(own))) return false;
    // Records without a birth can share an origin, so this record must also have seen that stay's deletion.
    const [stay] = staysOf(lineage, one.past);
    return lineage.arrivalsOf(one.past).length > 0 || deletionsOf(context, stay) > deletionsOf(one.past, stay);
  };
  const restored = key.isFollowed ? [...history.siblings, ...history.versions].filter(isRestored) : [];
  const byStay = Map.groupBy([...versions, ...restored], ({ past }) => staysOf(lineage, past).join());
  return [...byStay.values()].flatMap((group) => group.slice(0, 1));
}

/** @param isLast True if the key's current deletion is the one that ended the stay. */
function remainsIn(keys: Keys, stay: Stay, isLast: boolean): Remains {
  const { name, history, lineage, strays, isFollowed } = stay.key;
  const values = history.versions.filter(isLive);
  const seen = unionOf([stay.context, covering(stay.versions), ...stay.moves.map(({ context }) => context)]);
  const gone = unionOf(lineage.seenBy(seen).map(({ context }) => context));
  // In a last-writer-wins bucket, a write also replaces versions that its context does not cover.
  const replacesAll = isLast && keys.bucketSettings(name.bucket).resolution === 'lww';
  const own = new Set([...stay.versions, ...(replacesAll ? splitVersions(lineage, seen, values).own : [])]);
  for (const stray of isFollowed || isLast ? strays : []) {
    const next = values.findLast((one) => !strays.has(one) && hasSeen(one.past, stray));
    if ((replacesAll || hasSeen(seen, stray)) && !hasSeen(gone, stray) && (next === undefined || own.has(next)))
      own.add(stray);
  }
  const versions = values.filter((one) => own.has(one));
  // The contexts also cover earlier records of the key, including versions that only offline devices have.
  const stays = staysOf(lineage, stay.context);
  const isSuccessor =
    endedStays(seen).some((one) => !stays.includes(one)) || (!isLast && lineage.lastArrivalOf(seen) !== undefined);
  const before = isSuccessor ? (versions.at(-1)?.past ?? seen) : EMPTY_CONTEXT;
  const others = values.filter((one) => !own.has(one) && hasSeen(seen, one) && !hasSeen(before, one));
  const context = unionOf([
    difference(seen, unionOf([gone, before, covering(others)])),
    dotsOf(versions),
    ...stay.moves.map(departureMark),
    intersection(marksToDelete(lineage, stay.context), contextOf(history)),
  ]);
  return { ...name, context, versions };
}

function originsAt({ name, lineage }: Key, context: CausalContext): readonly string[] {
  return originsOf(name, context, staysOf(lineage, context));
}

function hasSeen(context: CausalContext, { dot }: ReadSibling): boolean {
  return covers(context, dotOf(dot));
}
