/**
 * I1 for each read and list, including after devices were removed: a write that reached the bucket's write quorum and
 * is still on one of the team's disks is visible unless it was replaced. A reply without the write must be a refusal,
 * be marked as possibly stale, or name the offline members.
 */
import { covers } from '../../../p2p/causality/causal-context.ts';
import { quorumSize } from '../../../p2p/quorum/quorum-size.ts';
import type { KeyRef, QuorumSpec } from '../../../p2p/types.ts';
import { decoded } from './decoded.ts';
import type { History, WriteRecord } from './history.ts';
import type { SimMember } from '../world/member.ts';
import type { Simulator } from '../world/simulator.ts';
import { demand } from './violation.ts';

/**
 * Starts watching a request to `member`. @returns A callback that checks the writes shown for a key in a definitive
 * reply.
 */
export function watchDenied(
  sim: Simulator,
  history: History,
  member: SimMember,
  refs: readonly KeyRef[],
  r?: QuorumSpec,
): (ref: KeyRef, shown: ReadonlySet<string>) => void {
  const { boots } = member;
  const access = member.team?.access.digest;
  // Skip keys whose block a disk loses during the request: the write may be present before and after, but not in
  // between.
  const losses = new Map(refs.map((ref) => [ref.id, lossesOf(sim, ref)]));
  const before = new Map(refs.map((ref) => [ref.id, lastingWrites(sim, history, member, ref)]));
  return (ref, shown) => {
    if (member.boots !== boots || lossesOf(sim, ref) !== losses.get(ref.id) || isForOne(member, ref, r)) return;
    // A request that began before a demotion has chosen its replicas from the earlier ring.
    if (member.team?.access.digest !== access) return;
    const seen = history.seenByWrites(ref);
    const lasting = lastingWrites(sim, history, member, ref);
    const denied = before
      .get(ref.id)
      ?.find(
        (write) =>
          lasting.includes(write) && !shown.has(write.id) && !seen.has(write.id) && !history.isReplaceable(write),
      );
    demand(
      denied === undefined,
      'I1',
      () =>
        `${member.name} returns ${ref.key} without ${denied?.id}, which ${denied?.owners.join(' and ')} acknowledged, and reports no offline owner`,
    );
  };
}

function lossesOf({ members }: Simulator, { id }: KeyRef): number {
  return [...members.values()].reduce((sum, { disk }) => sum + disk.lossesOf(id), 0);
}

/**
 * Returns the writes that a quorum of owners acknowledged, and that are still held by each of those owners that is left
 * in the team (at least one).
 */
function lastingWrites(sim: Simulator, history: History, member: SimMember, ref: KeyRef): readonly WriteRecord[] {
  const team = member.node?.core.team;
  const isJudged = history.knowsAll && !sim.hadClones && history.settings.get(ref.bucket)?.length === 1;
  if (!isJudged || team === undefined || team.departed !== undefined) return [];
  const { n, w } = team.buckets.settings(ref.bucket);
  const { primaries } = team.preferenceList(ref);
  // With n = all, the quorum at the time of the write also included owners that have since been removed.
  const copiesThen = (owners: readonly string[]): number =>
    n === 'all' ? new Set([...primaries, ...owners]).size : Math.max(primaries.length, owners.length);
  return history.writesOf(ref).filter(({ value, owners, dots }) => {
    if (value === undefined || owners.length === 0 || owners.length < quorumSize(w, copiesThen(owners))) return false;
    const staying = owners.filter((owner) => !sim.gone.has(owner) && !sim.readers.has(owner));
    const hasIt = (owner: string): boolean => {
      const disk = sim.members.get(owner)?.disk;
      const bytes = disk?.damaged.has(ref.id) === false ? disk.objects.get(ref.id)?.bytes : undefined;
      return (
        bytes !== undefined &&
        primaries.includes(owner) &&
        [...dots.values()].some(({ dot }) => covers(decoded(bytes).context, dot))
      );
    };
    return staying.length > 0 && staying.every(hasIt);
  });
}

/** True if the read quorum is 1. Such a read accepts whatever a single replica holds. */
export function isForOne(member: SimMember, ref: KeyRef, r: QuorumSpec | undefined): boolean {
  const team = member.node?.core.team;
  return (
    team === undefined ||
    quorumSize(r ?? team.buckets.settings(ref.bucket).r, team.preferenceList(ref).primaries.length) === 1
  );
}
