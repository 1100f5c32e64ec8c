/**
 * A *movement* is a change to a count, such as "take 3" (`formats/movements.ts`). This module finds the movements that
 * a version includes, and *aligns* concurrent versions: it applies to each one the movements that it lacks.
 *
 * A key's context also has the marks of earlier records there, so each mark names a stay (`origin.ts`). A move marks
 * the record's movements again, for its stay at the new key.
 */
import { covers, difference, EMPTY_CONTEXT, unionOf } from '../../../../p2p/index.ts';
import type { CausalContext, ReadOutcome, ReadSibling } from '../../../../p2p/index.ts';
import { isByMember } from '../../../../p2p/write-id.ts';
import type { KeyName } from '../../../contract/index.ts';
import {
  hasMovements,
  movementMarksOf,
  type Movements,
  movementsIn,
  withMovements,
} from '../../../base/formats/movements.ts';
import { fieldsOfText } from '../../../shared/fields/resolved-record.ts';
import { encodeValue, mergeVersionOf } from '../../../base/formats/values.ts';
import { areRivalStocktakings } from '../../../shared/merge/stocktakings.ts';
import { groupEqual, mergeKindOf } from '../../../shared/merge/versions.ts';
import { covering, dotOf, isLive, latestVersions } from '../../../base/formats/versions.ts';
import { homeAfter, type Lineage, loadLineage, moveContextParts } from './lineage.ts';
import { deletionsOf, expiryMarksIn, hasDeletion, originMark } from './marks.ts';
import { isFollowedIn, type MovePorts, stillArriving } from '../ports.ts';
import { isCreation, isLogArriving, knownLineage, lineageSeenBy, originsOf, staysOf } from './origin.ts';
import type { Content } from '../moving/writes.ts';

export interface Counted<V extends Content = ReadSibling> {
  readonly version: V;
  readonly movements: Movements;
  /** The record's origins, primary first. Empty while an entry of the key's move log has not arrived. */
  readonly origins: readonly string[];
  /** The expiry marks, which list the expiry times that no longer apply to the record. */
  readonly kept?: CausalContext;
}

/**
 * Looks up a version's movements and origins. Reads the move log only if a record has left the key.
 * @param beside Concurrent versions. If one has deleted the record, the movements that it had seen are applied too.
 */
export async function counted(
  ports: MovePorts,
  name: KeyName,
  version: ReadSibling,
  beside: readonly ReadSibling[] = [],
): Promise<Counted & { readonly name: KeyName }> {
  // A record without movements does not have to wait for an entry of the log.
  const lineage = await (hasMovements(version.past) ? lineageSeenBy : knownLineage)(ports, name, version.past);
  return countedIn(lineage, name, version, beside);
}

/** Like `counted`, for a caller that has read the key's log. */
export function countedIn(
  lineage: Lineage,
  name: KeyName,
  version: ReadSibling,
  beside: readonly ReadSibling[] = [],
): Counted & { readonly name: KeyName } {
  const { past } = version;
  const kept = expiryMarksIn(past);
  if (!lineage.isComplete) return { name, version, kept, movements: EMPTY_CONTEXT, origins: [] };
  const stays = staysOf(lineage, past);
  const own = { version, kept, movements: movementsIn(past, stays), origins: originsOf(name, past, stays) };
  const deleted = beside.map((other) => ({ ...own, movements: deletedMovements(other.past, stays) }));
  return { ...aligned(own, deleted), name };
}

/** At a reused key, a record's origin depends on the move log. A copy without the origin would be another record. */
export async function requireOrigin(ports: MovePorts, name: KeyName, { origins, version }: Counted): Promise<void> {
  const isUnknown = origins.length === 0 && isFollowedIn(ports, name.bucket);
  if (isUnknown && (await isLogArriving(ports, name, version))) throw stillArriving();
}

/** The movements of those `stays` that have a deletion mark in the context. */
export function deletedMovements(context: CausalContext, stays: readonly string[]): Movements {
  return movementsIn(
    context,
    stays.filter((stay) => deletionsOf(context, stay) > 0),
  );
}

/** The marks that give a write during `stay` a record's movements, primary origin and expiry marks. */
export function countedRecordMarks(
  stay: string,
  { movements, origins, kept = EMPTY_CONTEXT }: Omit<Counted, 'version'>,
): CausalContext {
  return unionOf([
    kept,
    movementMarksOf(movements, stay),
    ...origins.slice(0, 1).map((origin) => originMark(origin, stay)),
  ]);
}

/** Like `countedRecordMarks`, for the stay of a write with context `past`. */
export async function marksFor(
  ports: MovePorts,
  name: KeyName,
  past: CausalContext,
  record: Omit<Counted, 'version'>,
): Promise<CausalContext> {
  if (record.origins.length === 0) return EMPTY_CONTEXT;
  return countedRecordMarks(await stayAt(ports, name, past), record);
}

export function isSameRecord(a: Pick<Counted, 'origins'>, b: Pick<Counted, 'origins'>): boolean {
  return a.origins.some((origin) => b.origins.includes(origin));
}

/** Applies the movements that only other versions of the record include. Counts then differ only if they were set. */
export function aligned<V extends Content>(one: Counted<V>, others: readonly Counted<Content>[]): Counted<V> {
  return alignerFor(others)(one);
}

/** Like `aligned`, for many versions. It collects each record's movements and fields only once. */
export function alignerFor(others: readonly Counted<Content>[]): <V extends Content>(one: Counted<V>) => Counted<V> {
  const records = new Map<string, { readonly movements: Movements; names?: readonly string[] }>();
  return (one) => {
    const same = () => others.filter((other) => isSameRecord(one, other));
    const id = one.origins.join();
    const record = records.get(id) ?? { movements: unionOf(same().map(({ movements }) => movements)) };
    records.set(id, record);
    const missing = difference(record.movements, one.movements);
    const text = missing.upper.size === 0 ? undefined : utf8TextOf(one.version);
    if (text === undefined) return one;
    record.names ??= fieldNamesIn(same());
    const value = Buffer.from(withMovements(text, missing, record.names, one.movements));
    return { ...one, version: { ...one.version, value }, movements: unionOf([one.movements, missing]) };
  };
}

function fieldNamesIn(records: readonly Counted<Content>[]): readonly string[] {
  const fields = records.flatMap(({ version }) => fieldsOfText(utf8TextOf(version) ?? '') ?? []);
  return [...new Set(fields.map(({ name }) => name))];
}

/** Whether a conflict involves movements. This needs no reads. */
export function needsAligning({ siblings }: ReadOutcome): boolean {
  return siblings.length > 1 && siblings.some(({ past }) => hasMovements(past));
}

export interface AlignedRead {
  /** The read with aligned siblings and ancestors. */
  readonly read: ReadOutcome;
  readonly siblings: readonly Counted[];
  /** The newest sibling, if all are one record and differed only in their movements. */
  readonly sum: Counted | undefined;
}

export async function alignedRead(ports: MovePorts, name: KeyName, read: ReadOutcome): Promise<AlignedRead> {
  const withDeletion = read.siblings.filter(({ past }) => hasDeletion(past));
  const all = await Promise.all(read.siblings.map((sibling) => counted(ports, name, sibling, withDeletion)));
  // A deletion of several records has the movements of all. `counted` has given each value those of its own.
  const align = alignerFor(all.filter(({ version, origins }) => isLive(version) || new Set(origins).size === 1));
  const siblings = all.map(align);
  const alignedBase = async (base: ReadSibling): Promise<Counted> => align(await counted(ports, name, base));
  const base = read.base && (await alignedBase(read.base));
  const rounds =
    read.rounds &&
    (await Promise.all(read.rounds.map(async (round) => ({ ...round, base: await alignedBase(round.base) }))));
  const latestBases =
    rounds?.map((round) => round.base) ?? (base === undefined || read.isBaseOld === true ? [] : [base]);
  return {
    read: {
      ...read,
      siblings: siblings.map(({ version }) => version),
      base: base?.version,
      ...(rounds && { rounds: rounds.map((round) => ({ ...round, base: round.base.version })) }),
    },
    siblings,
    sum: sumOf(siblings, latestBases),
  };
}

/** Aligns the versions that a deletion has replaced together, so that undeleting one of them loses no movement. */
export async function alignedDeleted<V extends ReadSibling>(
  ports: MovePorts,
  name: KeyName,
  { siblings, versions }: { readonly siblings: readonly ReadSibling[]; readonly versions: readonly V[] },
): Promise<readonly V[]> {
  if (siblings.some(isLive) || ![...siblings, ...versions].some(({ past }) => hasMovements(past))) return versions;
  const beside = isFollowedIn(ports, name.bucket) ? siblings : [];
  const all = await Promise.all(latestVersions(versions).map((version) => counted(ports, name, version, beside)));
  const sums = new Map(all.map((one) => [one.version.dot, aligned(one, all).version]));
  return versions.map((version) => ({ ...version, ...sums.get(version.dot) }));
}

/** @param bases Latest common ancestors. If equal siblings differ from a base in a count, each has set that count. */
function sumOf(siblings: readonly Counted[], bases: readonly Counted[]): Counted | undefined {
  const [newest] = siblings.toSorted((a, b) => b.version.writtenAt - a.version.writtenAt);
  if (newest === undefined) return undefined;
  const versions = siblings.map(({ version }) => mergeVersionOf(version));
  const isSetSince = (base: Counted): boolean =>
    isSameRecord(base, newest) && areRivalStocktakings(versions, mergeVersionOf(base.version));
  if (bases.some(isSetSince)) return undefined;
  const mayJoin = (one: Counted): boolean =>
    isSameRecord(one, newest) && isLive(one.version) && one.version.origin !== 'apart';
  return siblings.every(mayJoin) && groupEqual(versions, mergeKindOf(versions)).length === 1 ? newest : undefined;
}

/** Returns `undefined` for a deletion, and for bytes that are not UTF-8. */
export function utf8TextOf({ value }: Content): string | undefined {
  const encoded = value && encodeValue(value);
  return encoded?.encoding === 'utf8' ? encoded.value : undefined;
}

/** Finds the current key of the record that had this stay. */
export async function locateCountedRecord(
  ports: MovePorts,
  { name, stay }: { readonly name: KeyName; readonly stay: string },
  origin: string,
): Promise<{ readonly name: KeyName; readonly read: ReadOutcome } | 'waiting' | 'deleted'> {
  const read = await ports.keys.read(name);
  const lineage = await loadLineage(ports, name, read);
  const move = lineage.moves.find((one) => moveContextParts(one).some((part) => staysOf(lineage, part).includes(stay)));
  const home = move === undefined ? { name, read } : await homeAfter(ports, move);
  if (home === undefined || !lineage.isComplete) return 'waiting';
  const siblings = await Promise.all(home.read.siblings.map((one) => counted(ports, home.name, one)));
  const own = siblings.filter(({ origins }) => origins.includes(origin));
  if (own.length === 0) return 'waiting';
  return own.some(({ version }) => isLive(version)) ? home : 'deleted';
}

/** The stay that the movements of a write with context `past` belong to. */
export async function stayAt(ports: MovePorts, name: KeyName, past: CausalContext): Promise<string> {
  return staysOf(await lineageSeenBy(ports, name, past), past)[0];
}

/**
 * Aligns a sibling only with the siblings that descend from the same creation. Records that were created concurrently
 * at one key can share an origin, if they predate level 2 or replaced the same deletion. Their counts stay separate.
 */
export async function alignedApart(
  ports: MovePorts,
  name: KeyName,
  read: ReadOutcome,
  version: ReadSibling,
): Promise<ReadSibling> {
  if (!needsAligning(read) || !isFollowedIn(ports, name.bucket)) return version;
  const { versions } = await ports.keys.history(name);
  const lineage = await loadLineage(ports, name, read, versions);
  const creations = [...read.siblings, ...versions].filter(
    (one) => isLive(one) && !isByMember(one) && one.origin === undefined && isCreation(name, one),
  );
  const hasOwnCreation = (one: ReadSibling, other: ReadSibling): boolean =>
    creations.some(({ dot }) => covers(covering([one]), dotOf(dot)) && !covers(covering([other]), dotOf(dot)));
  const related = read.siblings.filter((one) =>
    lineage.arrivalsOf(covering([one, version])).length === 0
      ? lineage.isSameNote(covering([one]), covering([version]))
      : !(hasOwnCreation(one, version) && hasOwnCreation(version, one)),
  );
  const others = await Promise.all(related.map((one) => counted(ports, name, one, related)));
  return aligned(await counted(ports, name, version, related), others).version;
}
