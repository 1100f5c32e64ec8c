/**
 * I5 for lists: `partial` is accurate. It must name every partition whose owners were all down for the whole request.
 * `progress.ts` and `looks.ts` check that it names no partition in a healthy team.
 */
import type { Placement } from '../../../p2p/ring/placement.ts';
import type { BucketName, MemberId, PartitionId } from '../../../p2p/types.ts';
import type { SimMember } from '../world/member.ts';
import type { Simulator } from '../world/simulator.ts';
import { demand } from './violation.ts';

type Verdict = (partial: readonly PartitionId[]) => void;

/** Starts watching a page request on `member`, and returns a callback that checks its `partial`. */
export function watchPartial(sim: Simulator, member: SimMember, bucket: BucketName | undefined): Verdict {
  const before = stateOf(sim, member, bucket);
  return (partial) => {
    const after = stateOf(sim, member, bucket);
    if (
      before === undefined ||
      after === undefined ||
      after.placement !== before.placement ||
      after.n !== before.n ||
      after.copied !== before.copied
    )
      return;
    const isGone = (name: MemberId): boolean =>
      before.boots.get(name) !== undefined && before.boots.get(name) === after.boots.get(name);
    for (let partition = 0; partition < sim.options.partitions; partition += 1) {
      const { primaries } = after.placement.preferenceList(partition, after.n);
      if (primaries.length === 0 || !primaries.every(isGone)) continue;
      demand(
        partial.includes(partition),
        'I5',
        () => `${member.name} lists partition ${partition} as complete, but none of ${primaries.join(', ')} is running`,
      );
    }
  };
}

interface State {
  readonly placement: Placement;
  readonly n: number | 'all';
  /** The boot count of each member that is currently down. */
  readonly boots: ReadonlyMap<MemberId, number>;
  /** The number of data folders cloned so far. */
  readonly copied: number;
}

/**
 * Captures the state that the check needs. Returns `undefined` to skip the check: for queries over all buckets, whose
 * owners differ, and while a clone runs, because it may reply for a member that is down.
 */
function stateOf(sim: Simulator, { node }: SimMember, bucket: BucketName | undefined): State | undefined {
  if (node === undefined || bucket === undefined || node.core.team.departed !== undefined || sim.clones.size > 0)
    return undefined;
  // A reader's copy covers the partitions whose owners are down.
  if (node.core.team.hasCopy) return undefined;
  const { placement, buckets } = node.core.team;
  const gone = [...sim.members]
    .filter(([, { isRunning }]) => !isRunning)
    .map(([name, { boots }]) => [name, boots] as const);
  return { placement, n: buckets.settings(bucket).n, boots: new Map(gone), copied: sim.copied };
}
