/**
 * A deletion never changes content: a record that survives one *recovers* the edits that the deletion covered.
 */
import { EMPTY_CONTEXT, isActive, type ReadSibling, union, unionOf } from '../../../../p2p/index.ts';
import { isByMember } from '../../../../p2p/write-id.ts';
import { mergesAutomatically } from '../../../base/engine/keys.ts';
import { covering, hasLatest, isDeletion, isIn, isLive, latestVersions } from '../../../base/formats/versions.ts';
import { DAY_MS } from '../../../shared/time-of-day.ts';
import { carryLateEdit } from '../late/carry.ts';
import { mergeProof, mergeValues } from '../late/merge-base.ts';
import { forPerson } from '../moving/steps.ts';
import type { AwaitedDeletion, MovingKeys } from '../moving-keys.ts';
import { Acts, writesOf } from '../record/acts.ts';
import { counted } from '../record/counted.ts';
import type { KeyHistory } from '../record/lineage.ts';
import { hasOpenDeletion, recoveredMark } from '../record/marks.ts';
import { hasDeleted, sharesStay } from '../record/origin.ts';
import { compareOrigins } from '../proofs/check.ts';
import { type Proof, whyUnproven } from '../proofs/proof.ts';
import { type KeyRead, replaceVersions } from '../proofs/replace.ts';

/** Whether a deletion covers writes that the values beside it lack. This needs no reads. */
export function hidesEdits(siblings: readonly ReadSibling[]): boolean {
  if (siblings.length < 2 || !siblings.some(isLive)) return false;
  return siblings.some(({ past }) => hasOpenDeletion(past) && !hasLatest(covering(siblings.filter(isLive)), past));
}

/**
 * The last versions of a record that a deletion had seen. An earlier one never stands in, because it may have text that
 * its author removed. Returns `undefined` while an offline owner may have a later version.
 */
export function lastDeleted(keys: MovingKeys, { lineage, history }: KeyHistory, awaited: AwaitedDeletion) {
  const [{ siblings, versions, silent }, { name, deletion, parts }] = [history, awaited];
  const { past, writtenAt, writtenBy } = deletion;
  const isOwn = (one: ReadSibling): boolean => parts.some((part) => lineage.isSameNote(covering([one]), part));
  const last = latestVersions(versions.filter((one) => isLive(one) && isIn(past, one) && isOwn(one)));
  if (hasLatest(unionOf([covering(last), ...parts]), past)) return last;
  // The other writes may be deletions, which no history keeps. A version's end is known only from a direct successor,
  // which was this deletion unless a concurrent write has seen the version too.
  const concurrent = siblings.filter((one) => !isIn(covering([one]), deletion)).map((one) => one.past);
  const others = unionOf([...parts, ...concurrent]);
  if (last.length > 0 && last.every((one) => one.until !== undefined && !isIn(others, one))) return last;
  const keptSince = historyStart(keys, name.bucket);
  const isAway = keys.bucketSettings(name.bucket).n === 'all' ? silent.includes(writtenBy) : silent.length > 0;
  if (isAway && writtenAt > keptSince) return undefined;
  // A later version would be among the replies, unless it has expired or left with the writer's device.
  const writer = keys.engine.members?.().find(({ record }) => record.member === writtenBy);
  return writer && isActive(writer.record.status) ? last.filter((one) => one.writtenAt > keptSince) : [];
}

/** Like `lastDeleted`, but saves the deletion if a version is missing, because a move ends the key's conflict. */
export async function lastOrAwait(keys: MovingKeys, key: KeyHistory, awaited: AwaitedDeletion) {
  // The undo of a merge writes its deletion again, over the very result that the person has rejected.
  const isUndo = key.history.siblings.some((one) => one === awaited.deletion && !isLive(one) && one.origin === 'apart');
  const last = awaited.parts.length > 0 && !isUndo ? lastDeleted(keys, key, awaited) : [];
  if (last === undefined) await keys.awaitDeleted?.(awaited);
  return last;
}

export function historyStart({ clock, bucketSettings }: MovingKeys, bucket: string): number {
  return clock.wallMs() - bucketSettings(bucket).historyDays * DAY_MS;
}

/** Carries deleted versions to their record's new key, unless a copy or a later edit takes them there. */
export async function carryDeleted(keys: MovingKeys, { lineage, history }: KeyHistory, last: readonly ReadSibling[]) {
  const values = [...history.siblings, ...history.versions].filter(isLive);
  for (const version of last) {
    const move = lineage.departureOf(version);
    // A move also covers a deletion beside the value that it copied.
    const copies = lineage.moves.filter((one) => !hasOpenDeletion(one.context) || one.versions.includes(version.dot));
    const later = [...values.map(({ past }) => past), ...copies.map(({ context }) => context)];
    if (move === undefined || later.some((one) => isIn(one, version) && sharesStay(lineage, one, version.past)))
      continue;
    if ((await carryLateEdit(keys, move, version, history)) === 'waiting') return false;
  }
  return true;
}

/**
 * Merges one deleted version into a value that survives at the same key, or makes it a sibling if they clash.
 * @returns `missing` if only an offline owner may have such a version.
 */
export async function mergeDeleted(keys: MovingKeys, key: KeyHistory) {
  const { name, lineage } = key;
  const { siblings } = key.history;
  let isMissing = false;
  for (const value of mergesAutomatically(keys, name.bucket) ? siblings.filter(isLive) : []) {
    const own = siblings.filter((one) => lineage.isSameNote(covering([one]), covering([value])));
    const deletions = siblings.filter((one) =>
      own.includes(one) ? isDeletion(one) : hasDeleted(lineage, one, value.past, EMPTY_CONTEXT),
    );
    if (deletions.length === 0 || lineage.departureOf(value) !== undefined) continue;
    const acts = await Acts.read(keys, [writesOf(name, value)]);
    if (acts === undefined) return 'waiting';
    const ends = deletions.map((one) => ({ ...writesOf(name, one), hasLeft: false }));
    const values = own.filter(isLive);
    const survivors = values.filter((one) => !isByMember(one) || acts.survives(name, one, ends));
    if (survivors[0] !== value) continue;
    const [parts, deleted] = [[covering(values)], new Set<ReadSibling>()];
    for (const deletion of deletions) {
      const last = await lastOrAwait(keys, key, { name, deletion, parts });
      isMissing ||= last === undefined;
      for (const version of last ?? []) deleted.add(version);
    }
    for (const version of latestVersions([...values, ...deleted])) {
      // A member's write is merged too, because a writer who keeps saving has not seen it.
      if (!deleted.has(version) && !isByMember(version)) continue;
      if (await recover(keys, { name, siblings }, version, { acts, survivors, isDeleted: deleted.has(version) }))
        return 'changed';
    }
  }
  return isMissing ? 'missing' : undefined;
}

/** Returns false if the version is already a sibling, and clashes with every survivor. */
async function recover(
  keys: MovingKeys,
  key: KeyRead,
  version: ReadSibling,
  { acts, survivors, isDeleted }: { acts: Acts; survivors: readonly ReadSibling[]; isDeleted: boolean },
): Promise<boolean> {
  const mark = survivors.includes(version) ? EMPTY_CONTEXT : recoveredMark(version);
  const write = (content: ReadSibling, inputs: readonly ReadSibling[], proof?: Proof) => {
    const step = { id: inputs.map(({ dot }) => dot), past: union(covering(inputs), mark), isCopy: true };
    return replaceVersions(keys, key, content, step, proof).then(() => true as const);
  };
  const late = await counted(keys, key.name, version);
  let sibling = version;
  for (const holder of survivors.filter((one) => one !== version)) {
    const held = await counted(keys, key.name, holder);
    // Siblings that moved together share one stay, so only their origins tell their records apart.
    if (compareOrigins(held.origins, late.origins) === 'different') continue;
    const merged = await mergeValues(keys, acts, held, late);
    if (merged === undefined) continue;
    const content = { ...holder, value: merged.value, contentType: merged.contentType };
    const result = await write(content, [version, holder], mergeProof(acts, held, late)).catch(whyUnproven);
    if (result === true) return true;
    if (result === 'failed') sibling = forPerson(version);
  }
  return isDeleted && write(sibling, [version]);
}
