/** A deletion never changes content: a record that survives one *recovers* the edits that the deletion covered. */
import { covers, union, unionOf, withoutMarks } from '../../../../p2p/index.ts';
import type { CausalContext, HistoryOutcome, ReadSibling } from '../../../../p2p/index.ts';
import { isByMember } from '../../../../p2p/write-id.ts';
import { covering, isIn, isLive, latestVersions } from '../../../base/formats/versions.ts';
import type { KeyName } from '../../../contract/index.ts';
import { DAY_MS } from '../../../shared/time-of-day.ts';
import { carryLateEdit } from '../late/carry.ts';
import { mergeValues } from '../late/merge-base.ts';
import { isDeletion, writeStep } from '../moving/writes.ts';
import { type AwaitedDeletion, isFollowedIn, type MovePorts } from '../ports.ts';
import { Acts, writesOf } from '../record/acts.ts';
import { counted } from '../record/counted.ts';
import type { Lineage } from '../record/lineage.ts';
import { hasOpenDeletion, recoveredMark } from '../record/marks.ts';
import { hasDeleted, sharesStay } from '../record/origin.ts';

interface KeyHistory {
  readonly name: KeyName;
  readonly lineage: Lineage;
  readonly history: HistoryOutcome;
}

/** Whether a deletion covers writes that the values beside it lack. This needs no reads. */
export function hidesEdits(siblings: readonly ReadSibling[]): boolean {
  return siblings.some(({ past }) => hasOpenDeletion(past) && !hasLatest(covering(siblings.filter(isLive)), past));
}

function hasLatest(known: CausalContext, past: CausalContext): boolean {
  return [...withoutMarks(past).upper].every(([actor, counter]) => covers(known, { actor, counter }));
}

/**
 * The last versions of a record that a deletion had seen. An earlier one never stands in, because it may have text that
 * its author removed. Returns `undefined` while an offline owner may have a later version.
 */
export function lastDeleted(
  ports: MovePorts,
  { name, lineage, history: { versions, silent } }: KeyHistory,
  { past, writtenAt }: AwaitedDeletion['deletion'],
  parts: AwaitedDeletion['parts'],
): readonly ReadSibling[] | undefined {
  const isOwn = (one: ReadSibling): boolean => parts.some((part) => lineage.isSameNote(covering([one]), part));
  const last = latestVersions(versions.filter((one) => isLive(one) && isIn(past, one) && isOwn(one)));
  if (hasLatest(unionOf([covering(last), ...parts]), past)) return last;
  // The other writes may be deletions, which no history keeps. A version's end is known only from its direct successor.
  if (last.length > 0 && last.every(({ until }) => until !== undefined)) return last;
  const keptSince = ports.clock.wallMs() - ports.bucketSettings(name.bucket).historyDays * DAY_MS;
  if (silent.length > 0 && writtenAt > keptSince) return undefined;
  return last.filter((one) => one.writtenAt > keptSince);
}

/** Carries deleted versions to their record's new key, unless a copy or a later edit takes them there. */
export async function carryDeleted(
  ports: MovePorts,
  { lineage, history }: Omit<KeyHistory, 'name'>,
  deleted: readonly ReadSibling[],
): Promise<boolean> {
  const values = [...history.siblings, ...history.versions].filter(isLive);
  for (const version of deleted) {
    const move = lineage.departureOf(version);
    const later = [...values.map(({ past }) => past), ...lineage.moves.map(({ context }) => context)];
    if (move === undefined || later.some((one) => isIn(one, version) && sharesStay(lineage, one, version.past)))
      continue;
    if ((await carryLateEdit(ports, move, version, history)) === 'waiting') return false;
  }
  return true;
}

/**
 * Merges one deleted version into a value that survives at the same key, or makes it a sibling if they clash.
 * @returns `missing` if only an offline owner may have such a version.
 */
export async function mergeDeleted(ports: MovePorts, key: KeyHistory) {
  const { name, lineage } = key;
  const { siblings } = key.history;
  let isMissing = false;
  for (const value of isFollowedIn(ports, name.bucket) ? siblings.filter(isLive) : []) {
    const own = siblings.filter((one) => lineage.isSameNote(covering([one]), covering([value])));
    const deletions = siblings.filter((one) =>
      own.includes(one) ? isDeletion(one) : hasDeleted(lineage, one, value.past),
    );
    if (deletions.length === 0 || lineage.departureOf(value) !== undefined) continue;
    const acts = await Acts.read(ports, [writesOf(name, value)]);
    if (acts === undefined) return 'waiting';
    const ends = deletions.map((one) => ({ ...writesOf(name, one), hasLeft: false }));
    const values = own.filter(isLive);
    const survivors = values.filter((one) => !isByMember(one) || acts.survives(name, one, ends));
    if (survivors[0] !== value) continue;
    const found = deletions.map((one) => lastDeleted(ports, key, one, [covering(values)]));
    isMissing ||= found.includes(undefined);
    for (const version of latestVersions([...new Set([...values, ...found.flatMap((last) => last ?? [])])])) {
      if (survivors.includes(version)) continue;
      const late = await counted(ports, name, version);
      const recover = async (content: ReadSibling, ...held: ReadSibling[]) => {
        const past = union(covering([version, ...held]), recoveredMark(version));
        await writeStep(ports, name, content, { id: [version, ...held].map(({ dot }) => dot), past, isCopy: true });
        return 'changed' as const;
      };
      for (const holder of survivors) {
        const merged = await mergeValues(ports, acts, await counted(ports, name, holder), late);
        if (merged) return recover({ ...holder, value: merged.value, contentType: merged.contentType }, holder);
      }
      if (!values.includes(version)) return recover(version);
    }
  }
  return isMissing ? 'missing' : undefined;
}
