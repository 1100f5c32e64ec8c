/** Reads across moves: a record's new key, its versions at earlier keys, and the title from a rival move. */
import { covers } from '../../../../p2p/index.ts';
import type { CausalContext, EarlierVersion, HistoryOutcome, KeyState, ReadSibling } from '../../../../p2p/index.ts';
import { type Keys, type KeysOptions, mergesAutomatically, openKeys } from '../../../base/engine/keys.ts';
import type { KeyEngine } from '../../../base/engine/steps.ts';
import { hasSameValue } from '../../../base/formats/values.ts';
import type { KeyName, ReadResult } from '../../../contract/index.ts';
import { homeAfter, HOPS_MAX, loadLineage, moveContextParts, readKeyHistory } from '../record/lineage.ts';
import type { KeyHistory, Lineage } from '../record/lineage.ts';
import { covering, dotOf, isDeparture, isLive } from '../../../base/formats/versions.ts';
import {
  arrivalsIn,
  deletionsOf,
  departuresIn,
  hasQuestions,
  isBirth,
  logOf,
  openQuestionsIn,
} from '../record/marks.ts';
import type { Arrival, MoveRef } from '../record/marks.ts';
import { type Move, readMoves } from '../record/move-log.ts';
import { originsOf, sharesStay, stayOf, staysOf } from '../record/origin.ts';

/**
 * The key of the note that last left `name`. `undefined` if no note left, if another note has been there since, or if
 * a late edit cannot follow and a user has to decide.
 */
export async function movedTo(keys: Keys, name: KeyName, state: KeyState): Promise<KeyName | undefined> {
  const { siblings } = state;
  if (!siblings.some(isDeparture)) return undefined;
  const lineage = await loadLineage(keys, name, state);
  const move = lineage.lastMove;
  if (move === undefined || siblings.some((one) => !isDeparture(one) && !lineage.departureOf(one))) return undefined;
  const home = (await homeAfter(keys, move))?.name ?? move.to;
  const canFollow = mergesAutomatically(keys, name.bucket) && keys.bucketSettings(home.bucket).resolution !== 'lww';
  return canFollow || !siblings.some(isLive) ? home : undefined;
}

export interface TrailVersion extends EarlierVersion {
  /** The key that stores this version, if the note has moved since. */
  readonly at?: KeyName;
  /** The version belongs to another record, which had the key when this one arrived. Such versions come last. */
  readonly otherRecord?: true;
}

export interface Trail extends HistoryOutcome {
  readonly versions: readonly TrailVersion[];
  /** The note came to this key by a move. */
  readonly hasMoved?: boolean;
  /** The logged moves that brought it here, newest first. */
  readonly moves?: readonly Move[];
}

/** The moves from one key, one for each record, and the versions there that they have seen. */
interface Hop {
  readonly moves: readonly Move[];
  readonly own: readonly TrailVersion[];
}

/**
 * A key's history, without the notes that have left it, and with the note's versions under its earlier keys.
 * @param withLate Whether to list the versions of a live note that were written concurrently with its moves.
 */
export async function loadHistoryTrail(
  keys: Keys,
  name: KeyName,
  history: HistoryOutcome,
  { withLate = true } = {},
): Promise<Trail> {
  const { siblings } = history;
  const context = covering(siblings);
  const isPlain = arrivalsIn(context).length + departuresIn(context).length === 0;
  // A vacated key keeps the history of the note that left.
  if (isPlain || siblings.every(isDeparture)) return history;
  const lineage = await loadLineage(keys, name, history, history.versions);
  const silent = new Set(history.silent);
  let { isWhole } = history;
  let arrivals = lastArrivalsOf(name, lineage, context);
  const hasMoved = arrivals.length > 0;
  const here = splitByOrigin(name, lineage, context, history.versions);
  const hops: Hop[] = [];
  // A note that moves back and forth passes the same keys again.
  const known = new Map([[logOf(name), { name, history, lineage }]]);
  const read = async (key: KeyName): Promise<KeyHistory> => {
    const found = known.get(logOf(key)) ?? (await readKeyHistory(keys, key));
    known.set(logOf(key), found);
    return found;
  };
  const followed = new Set<string>();
  const follow = async ({ log, id }: Arrival): Promise<Move | undefined> => {
    followed.add(log + id);
    return known.get(log)?.lineage.moves.find((one) => one.id === id) ?? (await findMove(keys, { log, id }));
  };
  const listed = new Set<EarlierVersion>(here.own);
  while (arrivals.length > 0 && hops.length < HOPS_MAX) {
    const found = await Promise.all(arrivals.filter(({ log, id }) => !followed.has(log + id)).map(follow));
    isWhole &&= !found.includes(undefined);
    const logged = found.filter((move) => move !== undefined);
    arrivals = [];
    for (const [log, from] of new Map(logged.map((move) => [logOf(move.from), move.from]))) {
      const moves = logged.filter((move) => logOf(move.from) === log);
      const { history: old, lineage: before } = await read(from);
      const stored = [...old.siblings, ...old.versions];
      const taken = new Set<EarlierVersion>();
      for (const move of moves) {
        const moved = stored.filter(({ dot }) => covers(move.context, dotOf(dot)));
        const { own } = splitByOrigin(from, before, move.context, moved);
        for (const version of own) taken.add(version);
        // Versions of later records at the old key can evict this record's versions from that key's history.
        isWhole &&= old.isWhole && (own.length > 0 || old.versions.length === 0);
        arrivals.push(...lastArrivalsOf(from, before, move.context));
      }
      const unlisted = stored.filter((version) => taken.has(version) && !listed.has(version));
      for (const version of unlisted) listed.add(version);
      hops.push({ moves, own: unlisted.map((version) => ({ ...version, at: from })) });
      for (const member of old.silent) silent.add(member);
    }
  }
  const earlier =
    withLate && siblings.some(isLive)
      ? await withLateVersions(keys, read, hops, [...siblings, ...here.own])
      : hops.flatMap(({ own }) => own);
  const versions = [...here.own, ...earlier];
  const unbroken = Math.min(history.unbroken, versions.length);
  const moves = hops.flatMap((hop) => hop.moves);
  return {
    ...history,
    versions: [...versions, ...here.others],
    unbroken,
    silent: [...silent],
    isWhole,
    hasMoved,
    moves,
  };
}

/** The arrival of each record that a move has brought to the key. Of a record's rival moves, the highest rank counts. */
function lastArrivalsOf(name: KeyName, lineage: Lineage, context: CausalContext): Arrival[] {
  const moved = lineage.arrivalsOf(context).filter((arrival) => !isBirth(arrival));
  const byOrigin = Map.groupBy(moved, (arrival) => originsOf(name, context, [stayOf(arrival)])[0]);
  return [...byOrigin.values()].flatMap((rivals) => rivals.slice(0, 1));
}

/** Lists each hop's late versions before its own. A late edit that was carried unchanged is listed only at its new key. */
async function withLateVersions(
  keys: Keys,
  read: (name: KeyName) => Promise<KeyHistory>,
  hops: readonly Hop[],
  newer: readonly ReadSibling[],
): Promise<readonly TrailVersion[]> {
  const listed = [...newer, ...hops.flatMap(({ own }) => own)];
  const visited = new Set(hops.flatMap(({ moves }) => moves.map(({ arrival }) => arrival.id)));
  const versions: TrailVersion[] = [];
  for (const { moves, own } of hops) {
    for (const move of moves.filter(({ from }) => mergesAutomatically(keys, from.bucket)))
      for (const late of await lateVersions(read, move, visited)) {
        if (listed.some((one) => hasSameValue(one, late))) continue;
        listed.push(late);
        versions.push(late);
      }
    versions.push(...own);
  }
  return versions;
}

/**
 * The note's versions that a move has not seen: late edits at the old key, and edits of the copies that rival moves made.
 * @param visited The ids of the arrivals whose versions are listed. Those of the rivals are added.
 */
async function lateVersions(
  read: (name: KeyName) => Promise<KeyHistory>,
  move: Move,
  visited: Set<string>,
): Promise<readonly TrailVersion[]> {
  const old = await read(move.from);
  const isTaken = (context: CausalContext): boolean => old.lineage.hasTaken(move, context);
  const late = old.history.versions
    .filter((one) => !covers(move.context, dotOf(one.dot)) && isTaken(one.past))
    .map((one) => ({ ...one, at: move.from }));
  const rivals = old.lineage.moves.filter((one) => !visited.has(one.arrival.id) && moveContextParts(one).some(isTaken));
  for (const { to, arrival } of rivals) {
    if (visited.has(arrival.id) || visited.size >= HOPS_MAX) continue;
    visited.add(arrival.id);
    const { history, lineage } = await read(to);
    const isOwn = (context: CausalContext): boolean => lineage.hasArrival(context, arrival);
    late.unshift(...history.versions.filter(({ past }) => isOwn(past)).map((one) => ({ ...one, at: to })));
    rivals.push(...lineage.moves.filter((one) => moveContextParts(one).some(isOwn)));
  }
  return late.filter(isLive);
}

/**
 * Separates the versions of the note that has this context from those of a note that it replaced at the key. Versions
 * of notes that had moved away are dropped.
 */
export function splitVersions(
  lineage: Lineage,
  context: CausalContext,
  versions: readonly EarlierVersion[],
): { readonly own: readonly TrailVersion[]; readonly others: readonly TrailVersion[] } {
  const gone = lineage.seenBy(context);
  const hasLeft = ({ dot, past }: ReadSibling): boolean =>
    gone.some((move) => covers(move.context, dotOf(dot)) || lineage.hasTaken(move, past));
  const arrivals = lineage.arrivalsOf(context);
  const isOwn = ({ past }: ReadSibling): boolean =>
    arrivals.length === 0
      ? !lineage.arrivalsOf(past).some(isBirth)
      : arrivals.some((arrival) => lineage.hasArrival(past, arrival));
  const kept = versions.filter((version) => isLive(version) && !hasLeft(version));
  return {
    own: kept.filter(isOwn),
    others: kept.filter((version) => !isOwn(version)).map((version) => ({ ...version, otherRecord: true })),
  };
}

/** Like `splitVersions`, but a restored record also owns its versions from before it was deleted and replaced. */
function splitByOrigin(
  name: KeyName,
  lineage: Lineage,
  context: CausalContext,
  versions: readonly EarlierVersion[],
): ReturnType<typeof splitVersions> {
  const { own, others } = splitVersions(lineage, context, versions);
  const origins = originsOf(name, context, staysOf(lineage, context));
  const wasDeleted = ({ past }: ReadSibling): boolean => {
    const stays = staysOf(lineage, past).filter((stay) => deletionsOf(context, stay) > 0);
    return (
      originsOf(name, past, stays).some((origin) => origins.includes(origin)) &&
      !lineage.seenBy(context).some((move) => sharesStay(lineage, move.context, past))
    );
  };
  const all = versions.filter((version) => own.includes(version) || wasDeleted(version));
  return { own: all, others: others.filter(({ dot }) => !all.some((one) => one.dot === dot)) };
}

/** The key that a rival move chose for the record. `undefined` once a user has chosen between the two titles. */
export async function findRivalMoveTarget(keys: Keys, name: KeyName, state: KeyState): Promise<KeyName | undefined> {
  const { siblings } = state;
  const context = covering(siblings);
  const questions = openQuestionsIn(context);
  if (questions.length === 0 || !siblings.some(isLive)) return undefined;
  const lineage = await loadLineage(keys, name, state);
  const isHere = (arrival: Arrival): boolean =>
    siblings.some((one) => isLive(one) && lineage.hasArrival(one.past, arrival));
  const earlier = lineage.seenBy(context).flatMap((move) => openQuestionsIn(move.context).map(({ id }) => id));
  for (const question of questions.filter(({ id }) => !earlier.includes(id))) {
    const join = await findMove(keys, question);
    if (join === undefined) return undefined;
    // Another record inherits the mark if the question's record was deleted here, or was leaving as the mark arrived.
    const home = isHere(join.arrival) ? join : await homeAfter(keys, join);
    if (home === undefined || isHere(home.arrival)) return join.from;
  }
  return undefined;
}

export async function findMove(keys: Keys, { log, id }: MoveRef): Promise<Move | undefined> {
  return isBirth({ log, id }) ? undefined : (await readMoves(keys, log)).find((move) => move.id === id);
}

/**
 * The record's new key, and the key that a rival move chose. A log that cannot be read yields neither.
 * Returns `undefined` at once for a key that no move has left or disputed.
 */
export function findOtherKeys(
  engine: KeyEngine,
  { bucket, key, timeoutMs }: KeyName & Pick<KeysOptions, 'timeoutMs'>,
  state: KeyState,
): Promise<Pick<ReadResult, 'movedTo' | 'otherTitle'>> | undefined {
  if (!state.siblings.some((one) => isDeparture(one) || hasQuestions(one.past))) return undefined;
  const keys = openKeys(engine, { timeoutMs });
  const finding = [movedTo, findRivalMoveTarget].map((find) =>
    find(keys, { bucket, key }, state).catch(() => undefined),
  );
  return Promise.all(finding).then(([to, otherTitle]) => ({
    ...(to && { movedTo: to }),
    ...(otherTitle && { otherTitle }),
  }));
}
