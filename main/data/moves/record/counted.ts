/**
 * Finds a version's origins, and the movements of counts that it includes (`formats/movements.ts`).
 *
 * A key's context also has the marks of earlier records there, so each mark names a stay (`origin.ts`). A move marks
 * the record's movements again, for its stay at the new key.
 */
import { covers, EMPTY_CONTEXT, unionOf } from '../../../../p2p/index.ts';
import type { CausalContext, ReadOutcome, ReadSibling } from '../../../../p2p/index.ts';
import { isByMember } from '../../../../p2p/write-id.ts';
import { type Keys, mergesAutomatically } from '../../../base/engine/keys.ts';
import { type Counted, aligned, needsAligning } from '../../../base/formats/aligning.ts';
import { expiryMarksIn } from '../../../base/formats/expiries.ts';
import type { KeyName } from '../../../contract/index.ts';
import { hasMovements, movementMarksOf, type Movements, movementsIn } from '../../../base/formats/movements.ts';
import { covering, dotOf, isLive, latestVersions } from '../../../base/formats/versions.ts';
import { homeAfter, type Lineage, loadLineage, moveContextParts } from './lineage.ts';
import { deletionsOf, originMark } from './marks.ts';
import { stillArriving } from '../moving-keys.ts';
import { isCreation, isLogArriving, knownLineage, lineageSeenBy, originsOf, staysOf } from './origin.ts';

/**
 * Looks up a version's movements and origins. Reads the move log only if a record has left the key.
 * @param beside Concurrent versions. If one has deleted the record, the movements that it had seen are applied too.
 */
export async function counted(
  keys: Keys,
  name: KeyName,
  version: ReadSibling,
  beside: readonly ReadSibling[] = [],
): Promise<Counted & { readonly name: KeyName }> {
  // A record without movements does not have to wait for an entry of the log.
  const lineage = await (hasMovements(version.past) ? lineageSeenBy : knownLineage)(keys, name, version.past);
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
export async function requireOrigin(keys: Keys, name: KeyName, { origins, version }: Counted): Promise<void> {
  const isUnknown = origins.length === 0 && mergesAutomatically(keys, name.bucket);
  if (isUnknown && (await isLogArriving(keys, name, version))) throw stillArriving();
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
  keys: Keys,
  name: KeyName,
  past: CausalContext,
  record: Omit<Counted, 'version'>,
): Promise<CausalContext> {
  if (record.origins.length === 0) return EMPTY_CONTEXT;
  return countedRecordMarks(await stayAt(keys, name, past), record);
}

/** Aligns the versions that a deletion has replaced together, so that undeleting one of them loses no movement. */
export async function alignedDeleted<V extends ReadSibling>(
  keys: Keys,
  name: KeyName,
  { siblings, versions }: { readonly siblings: readonly ReadSibling[]; readonly versions: readonly V[] },
): Promise<readonly V[]> {
  if (siblings.some(isLive) || ![...siblings, ...versions].some(({ past }) => hasMovements(past))) return versions;
  const beside = mergesAutomatically(keys, name.bucket) ? siblings : [];
  const all = await Promise.all(latestVersions(versions).map((version) => counted(keys, name, version, beside)));
  const sums = new Map(all.map((one) => [one.version.dot, aligned(one, all).version]));
  return versions.map((version) => ({ ...version, ...sums.get(version.dot) }));
}

/** Finds the current key of the record that had this stay. */
export async function locateCountedRecord(
  keys: Keys,
  { name, stay }: { readonly name: KeyName; readonly stay: string },
  origin: string,
): Promise<{ readonly name: KeyName; readonly read: ReadOutcome } | 'waiting' | 'deleted'> {
  const read = await keys.read(name);
  const lineage = await loadLineage(keys, name, read);
  const move = lineage.moves.find((one) => moveContextParts(one).some((part) => staysOf(lineage, part).includes(stay)));
  const home = move === undefined ? { name, read } : await homeAfter(keys, move);
  if (home === undefined || !lineage.isComplete) return 'waiting';
  const siblings = await Promise.all(home.read.siblings.map((one) => counted(keys, home.name, one)));
  const own = siblings.filter(({ origins }) => origins.includes(origin));
  if (own.length === 0) return 'waiting';
  return own.some(({ version }) => isLive(version)) ? home : 'deleted';
}

/** The stay that the movements of a write with context `past` belong to. */
export async function stayAt(keys: Keys, name: KeyName, past: CausalContext): Promise<string> {
  return staysOf(await lineageSeenBy(keys, name, past), past)[0];
}

/**
 * Aligns a sibling only with the siblings that descend from the same creation. Records that were created concurrently
 * at one key can share an origin, if they predate level 2 or replaced the same deletion. Their counts stay separate.
 */
export async function alignedApart(
  keys: Keys,
  name: KeyName,
  read: ReadOutcome,
  version: ReadSibling,
): Promise<ReadSibling> {
  if (!needsAligning(read) || !mergesAutomatically(keys, name.bucket)) return version;
  const { versions } = await keys.history(name);
  const lineage = await loadLineage(keys, name, read, versions);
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
  const others = await Promise.all(related.map((one) => counted(keys, name, one, related)));
  return aligned(await counted(keys, name, version, related), others).version;
}
