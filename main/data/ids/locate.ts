/** Finds a record from its last sighting, by the marks that the key's context has gained since. */
import { covers, EMPTY_CONTEXT, foreignActor } from '../../../p2p/index.ts';
import type { CausalContext, ReadOutcome, ReadSibling } from '../../../p2p/index.ts';
import type { FoundRecord, KeyName } from '../../contract/index.ts';
import { type Home, homeAfter, type Lineage, lineageOf } from '../moves/lineage.ts';
import { arrivalMark, arrivalsIn, contextOf, covering, departuresIn, dotOf } from '../moves/marks.ts';
import type { Move, MovePorts } from '../moves/move-log.ts';
import { isDeparture, isLive } from '../moves/writes.ts';
import type { Sighting } from './registry.ts';

export interface Located {
  readonly record: FoundRecord;
  /** Present if the registry's entry is out of date. */
  readonly update?: Sighting;
}

/** The longest chain of backups, each imported into another team, after which a sighting is recognized. */
const IMPORTS_MAX = 16;
const ARRIVING: Located = { record: { state: 'arriving' } };

export function sightingOf({ bucket, key }: KeyName, read: ReadOutcome, { dot }: ReadSibling): Sighting {
  return { bucket, key, context: contextOf(read), dot };
}

export async function locate(ports: MovePorts, sighting: Sighting): Promise<Located> {
  const read = await ports.keys.read(sighting);
  const context = contextOf(read);
  const imports = importsSince(sighting, context);
  if (imports === undefined || (imports > 0 && sighting.isReplaced === true)) return at(sighting, 'deleted');
  // An import into another team turns the marks into ordinary actors.
  const seen = imports === 0 ? sighting.context : EMPTY_CONTEXT;
  if (newDepartures(context, seen).length + newArrivals(context, seen).length === 0)
    return unmoved(sighting, read, imports > 0);
  const { versions } = await ports.keys.history(sighting);
  const lineage = await lineageOf(ports, sighting, read, [...versions, ...sightedVersion(sighting, read)]);
  if (!lineage.isComplete) return ARRIVING;
  const hasAncestry = imports === 0 && !isLastWriterWins(ports, sighting);
  const dropped = newDepartures(context, seen).filter((id) => !lineage.moves.some((move) => move.id === id));
  const moves = lineage.moves.filter((move) => !departuresIn(move.context).some((id) => dropped.includes(id)));
  const move = hasAncestry ? moves.find((one) => lineage.hasTaken(one, seen)) : firstMove(moves, seen);
  if (move !== undefined) {
    const home = await homeAfter(ports, move);
    return home === undefined ? ARRIVING : atHome(ports, home);
  }
  const stayed = hasAncestry && dropped.length === 0 ? staying(sighting, { read, lineage, versions }) : undefined;
  return stayed ?? replaced(sighting);
}

/** @returns `undefined` if the key lacks the sighted version: it has not arrived, or its deletion was collected. */
function importsSince({ dot }: Sighting, context: CausalContext): number | undefined {
  let renamed = dotOf(dot);
  for (let imports = 0; imports <= IMPORTS_MAX; imports += 1) {
    if (covers(context, renamed)) return imports;
    renamed = { ...renamed, actor: foreignActor(renamed.actor) };
  }
  return undefined;
}

/** An import writes the record under a new dot, from which later moves descend. */
function unmoved(sighting: Sighting, read: ReadOutcome, isImported: boolean): Located {
  const live = read.siblings.find(isLive);
  if (live === undefined) return at(sighting, 'deleted');
  const isRewritten = !isImported && !covers(covering(read.siblings), dotOf(sighting.dot));
  return { ...at(sighting, 'found'), ...(isRewritten && { update: sightingOf(sighting, read, live) }) };
}

/** Stands in for the sighted version, which the history may no longer have. */
function sightedVersion({ dot }: Sighting, { siblings: [any] }: ReadOutcome): readonly ReadSibling[] {
  return any === undefined ? [] : [{ ...any, dot, value: new Uint8Array() }];
}

/** The first move since `seen`, unless it took a record that had arrived meanwhile. */
function firstMove(moves: readonly Move[], seen: CausalContext): Move | undefined {
  const since = moves.filter(({ id }) => !departuresIn(seen).includes(id));
  const [first] = since.filter(({ context }) => newDepartures(context, seen).length === 0).sort((a, b) => a.at - b.at);
  return first !== undefined && newArrivals(first.context, seen).length === 0 ? first : undefined;
}

/** In such a bucket, a write without a context replaces the record, yet does not descend from it. */
function isLastWriterWins({ settingsOf }: MovePorts, { bucket }: KeyName): boolean {
  return settingsOf(bucket).resolution === 'lww';
}

function atHome(ports: MovePorts, { name, arrival, read, lineage }: Home): Located {
  const pastOf = (one: ReadSibling): CausalContext =>
    isLastWriterWins(ports, name) ? contextOf(read) : covering([one]);
  const own = read.siblings.filter((one) => !isDeparture(one) && lineage.hasArrival(pastOf(one), arrival));
  const version = own.find(isLive) ?? own[0];
  const [other] = read.siblings;
  if (version === undefined)
    return other ? replaced({ ...name, context: arrivalMark(arrival), dot: other.dot }) : ARRIVING;
  const update = { ...name, context: pastOf(version), dot: version.dot };
  return { ...at(name, isLive(version) ? 'found' : 'deleted'), update };
}

interface KeyNow {
  readonly read: ReadOutcome;
  readonly lineage: Lineage;
  readonly versions: readonly ReadSibling[];
}

/** The record, if the moves at its key were those of other records. */
function staying(sighting: Sighting, { read, lineage, versions }: KeyNow): Located | undefined {
  const isOwn = (version: ReadSibling): boolean => lineage.isSameNote(sighting.context, covering([version]));
  const own = read.siblings.filter((one) => !isDeparture(one) && isOwn(one));
  const [only, ...others] = read.siblings;
  if (only === undefined || others.length > 0)
    return own.length === 0 ? undefined : at(sighting, own.some(isLive) ? 'found' : 'deleted');
  // A record that was moved here without seeing this one has conflicted with it, and a user has joined the two.
  const isBeside = (arrived: ReadSibling): boolean =>
    arrived.origin === 'moved' &&
    !isOwn(arrived) &&
    lineage.isSameNote(arrived.past, only.past) &&
    versions.some((one) => isOwn(one) && !covers(arrived.past, dotOf(one.dot)) && covers(only.past, dotOf(one.dot)));
  if (isDeparture(only) || (own.length === 0 && !versions.some(isBeside))) return undefined;
  return { ...at(sighting, isLive(only) ? 'found' : 'deleted'), update: sightingOf(sighting, read, only) };
}

function replaced(sighting: Sighting): Located {
  return { ...at(sighting, 'deleted'), ...(!sighting.isReplaced && { update: { ...sighting, isReplaced: true } }) };
}

function at({ bucket, key }: KeyName, state: 'found' | 'deleted'): Located {
  return { record: { state, bucket, key } };
}

function newDepartures(context: CausalContext, seen: CausalContext): readonly string[] {
  const known = departuresIn(seen);
  return departuresIn(context).filter((id) => !known.includes(id));
}

function newArrivals(context: CausalContext, seen: CausalContext): readonly string[] {
  const known = arrivalsIn(seen).map(({ id }) => id);
  return arrivalsIn(context).flatMap(({ id }) => (known.includes(id) ? [] : id));
}
