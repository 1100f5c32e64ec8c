/** Finds a record from a sighting, using the marks that the key's context has gained since. */
import { covers, EMPTY_CONTEXT, foreignActor, intersection, unionOf } from '../../../../p2p/index.ts';
import type { CausalContext, ReadOutcome, ReadSibling } from '../../../../p2p/index.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import type { KeyName } from '../../../contract/index.ts';
import { type Home, homeAfter, type Lineage, loadLineage } from '../record/lineage.ts';
import { contextOf, covering, dotOf, isDeparture, isLive } from '../../../base/formats/versions.ts';
import { arrivalMark, arrivalsIn, departuresIn, isEnded, originMark, originsIn } from '../record/marks.ts';
import type { Move } from '../record/move-log.ts';
import { hasDeleted, isDisplaced, stayOf } from '../record/origin.ts';

/** Where a record was seen at some time. Permanent ids store this, to find the record again later. */
export interface Sighting extends KeyName {
  /** The context of the key at that time. */
  readonly context: CausalContext;
  /** A version that the key had then. */
  readonly dot: string;
  /** The record was deleted, and another record has been moved to its key. */
  readonly isReplaced?: true;
}

/** Without its dot, a sighting is not recognized after an import into another team. */
export type Sighted = Omit<Sighting, 'dot'> & Partial<Pick<Sighting, 'dot'>>;

export type Located =
  | {
      /** `departed`: the record was moved to another team. */
      readonly state: 'live' | 'deleted' | 'departed';
      /** The record's last key. */
      readonly name: KeyName;
      readonly read: ReadOutcome;
      /** The record's own siblings. It has none if another record has taken the key. */
      readonly siblings: readonly ReadSibling[];
      /** Present if the sighting that was followed is out of date. */
      readonly update?: Sighting;
    }
  /** `unknown` does not mean deleted: a move is still arriving, or no reachable device has a trace of the record. */
  | { readonly state: 'unknown'; readonly isArriving: boolean };

/** The longest chain of backups, each imported into another team, after which a sighting is recognized. */
const IMPORTS_MAX = 16;
export const ARRIVING: Located = { state: 'unknown', isArriving: true };
export const NO_TRACE: Located = { state: 'unknown', isArriving: false };

export function sightingOf({ bucket, key }: KeyName, read: ReadOutcome, { dot }: ReadSibling): Sighting {
  return { bucket, key, context: contextOf(read), dot };
}

export async function followSighting(keys: Keys, sighting: Sighted): Promise<Located> {
  const name = { bucket: sighting.bucket, key: sighting.key };
  const read = await keys.read(name);
  const context = contextOf(read);
  const imports = importsSince(sighting, context);
  if (imports === undefined) return NO_TRACE;
  if (imports > 0 && sighting.isReplaced === true) return at(sighting, read, []);
  // An import into another team turns the marks into ordinary actors.
  const seen = imports === 0 ? sighting.context : EMPTY_CONTEXT;
  const isSwapped = arrivalsIn(seen).some((arrival) => isEnded(context, arrival) !== isEnded(seen, arrival));
  if (newDepartures(context, seen).length + newArrivals(context, seen).length === 0 && !isSwapped)
    return unmoved(sighting, read, imports > 0);
  const { versions } = await keys.history(name);
  const lineage = await loadLineage(keys, sighting, read, [...versions, ...sightedVersion(sighting, read)]);
  if (!lineage.isComplete) return ARRIVING;
  const hasAncestry = imports === 0 && !isLastWriterWins(keys, sighting);
  const dropped = newDepartures(context, seen).filter((id) => !lineage.moves.some((move) => move.id === id));
  const moves = lineage.moves.filter((move) => !departuresIn(move.context).some((id) => dropped.includes(id)));
  const move = hasAncestry ? moves.find((one) => lineage.hasTaken(one, seen)) : firstMove(moves, seen);
  if (move !== undefined) {
    const home = await homeAfter(keys, move);
    return home === undefined ? ARRIVING : atHome(keys, home);
  }
  const stayed = hasAncestry && dropped.length === 0 ? staying(sighting, { read, lineage, versions }) : undefined;
  return stayed ?? replaced(sighting, read);
}

/** How often the sighted version was imported into another team. `undefined` if it has not arrived or was collected. */
function importsSince({ dot, context: seen }: Sighted, context: CausalContext): number | undefined {
  if (dot === undefined) return intersection(seen, context).upper.size > 0 ? 0 : undefined;
  let renamed = dotOf(dot);
  for (let imports = 0; imports <= IMPORTS_MAX; imports += 1) {
    if (covers(context, renamed)) return imports;
    renamed = { ...renamed, actor: foreignActor(renamed.actor) };
  }
  return undefined;
}

/** The result if no record has come or gone. Updates the sighting if an import has given the record a new dot. */
function unmoved(sighting: Sighted, read: ReadOutcome, isImported: boolean): Located {
  const live = read.siblings.find(isLive);
  const { dot } = sighting;
  const isRewritten = !isImported && dot !== undefined && !covers(covering(read.siblings), dotOf(dot));
  return at(sighting, read, read.siblings, live && isRewritten ? sightingOf(sighting, read, live) : undefined);
}

/** A placeholder for the sighted version, which the history may have dropped. */
function sightedVersion({ dot }: Sighted, { siblings: [any] }: ReadOutcome): readonly ReadSibling[] {
  return any === undefined || dot === undefined ? [] : [{ ...any, dot, value: new Uint8Array() }];
}

/** The first move since `seen`, unless it took a record that had arrived meanwhile. */
function firstMove(moves: readonly Move[], seen: CausalContext): Move | undefined {
  const since = moves.filter(({ id }) => !departuresIn(seen).includes(id));
  const [first] = since.filter(({ context }) => newDepartures(context, seen).length === 0).sort((a, b) => a.at - b.at);
  return first !== undefined && newArrivals(first.context, seen).length === 0 ? first : undefined;
}

/** In such a bucket, a write without a context replaces the record, yet does not descend from it. */
function isLastWriterWins({ bucketSettings }: Keys, { bucket }: KeyName): boolean {
  return bucketSettings(bucket).resolution === 'lww';
}

function atHome(keys: Keys, { name, arrival, read, lineage }: Home): Located {
  const pastOf = (one: ReadSibling): CausalContext =>
    isLastWriterWins(keys, name) ? contextOf(read) : covering([one]);
  const own = read.siblings.filter(
    (one) => !isDeparture(one) && lineage.hasArrival(pastOf(one), arrival) && !isDisplaced(lineage, one, read.siblings),
  );
  const version = own.find(isLive) ?? own[0];
  const [other] = read.siblings;
  const origins = originsIn(contextOf(read), stayOf(arrival)).map((origin) => originMark(origin, stayOf(arrival)));
  if (version === undefined)
    return other
      ? replaced({ ...name, context: unionOf([arrivalMark(arrival), ...origins]), dot: other.dot }, read)
      : ARRIVING;
  const update = { ...name, context: pastOf(version), dot: version.dot };
  return at(name, read, own, update);
}

interface KeyNow {
  readonly read: ReadOutcome;
  readonly lineage: Lineage;
  readonly versions: readonly ReadSibling[];
}

/** Finds the record at its sighted key, in case only other records have moved. */
function staying(sighting: Sighted, { read, lineage, versions }: KeyNow): Located | undefined {
  const isOwn = (version: ReadSibling): boolean => lineage.isSameNote(sighting.context, covering([version]));
  const own = read.siblings.filter(
    (one) => !isDeparture(one) && isOwn(one) && !isDisplaced(lineage, one, read.siblings),
  );
  const [only, ...others] = read.siblings;
  if (only === undefined || others.length > 0) return own.length === 0 ? undefined : at(sighting, read, own);
  // The sighting may be of the deletion itself, so only the record's values show whether `only` follows that deletion.
  const values = versions.filter((one) => isLive(one) && isOwn(one) && !hasDeleted(lineage, only, one.past));
  // Another record came here concurrently and conflicted with this one, and a user has merged the two.
  const isBeside = (arrived: ReadSibling): boolean =>
    (arrived.origin === 'moved' || arrived.isFirst === true) &&
    !isOwn(arrived) &&
    lineage.isSameNote(arrived.past, only.past) &&
    values.some((one) => !covers(arrived.past, dotOf(one.dot)) && covers(only.past, dotOf(one.dot)));
  const isJoined = !hasDeleted(lineage, only, sighting.context) && versions.some(isBeside);
  if (isDeparture(only) || (own.length === 0 && !isJoined)) return undefined;
  return at(sighting, read, [only], sightingOf(sighting, read, only));
}

function replaced(sighting: Sighted, read: ReadOutcome): Located {
  const { dot, isReplaced = false } = sighting;
  return at(sighting, read, [], dot === undefined || isReplaced ? undefined : { ...sighting, dot, isReplaced: true });
}

function at({ bucket, key }: KeyName, read: ReadOutcome, siblings: readonly ReadSibling[], update?: Sighting): Located {
  const state = siblings.some(isLive) ? 'live' : 'deleted';
  return { state, name: { bucket, key }, read, siblings, ...(update && { update }) };
}

function newDepartures(context: CausalContext, seen: CausalContext): readonly string[] {
  const known = departuresIn(seen);
  return departuresIn(context).filter((id) => !known.includes(id));
}

function newArrivals(context: CausalContext, seen: CausalContext): readonly string[] {
  const known = arrivalsIn(seen).map(({ id }) => id);
  return arrivalsIn(context).flatMap(({ id }) => (known.includes(id) ? [] : id));
}
