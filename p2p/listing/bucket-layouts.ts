/** Describes which partitions of some buckets this member holds, and who owns the others. */
import { append } from '../maps.ts';
import type { TeamState } from '../membership/team-state.ts';
import { demotedOwners } from '../quorum/absent-owners.ts';
import { overlapSize } from '../quorum/quorum-size.ts';
import { classOf } from '../ring/scope.ts';
import type { BucketName, BucketSettings, MemberId, PartitionId } from '../types.ts';

/** Buckets with the same owners, write quorum and pending transfers. */
export interface BucketLayout {
  readonly buckets: readonly BucketName[];
  /** The current primaries, by partition. */
  readonly owners: readonly (readonly MemberId[])[];
  /** The partitions that this member owns and has fetched. A reader's copy has all. */
  readonly held: ReadonlySet<PartitionId>;
  readonly isHeldWhole: boolean;
  /** This member may have keys of further partitions, which it has not fetched completely. */
  readonly isFetching: boolean;
  /** The buckets have fewer copies than the team has machines. */
  readonly isPartitioned: boolean;
  /** How many owners together have every acknowledged write. Infinite while demoted members may have the only copies. */
  readonly overlap: number;
}

export function bucketLayouts(
  team: TeamState,
  buckets: readonly BucketName[],
  unfetchedOf: (bucket: BucketName) => readonly PartitionId[],
): readonly BucketLayout[] {
  const groups = new Map<string, BucketName[]>();
  for (const bucket of buckets) {
    const { n, w } = team.buckets.settings(bucket);
    append(groups, `${n} ${w} ${unfetchedOf(bucket).join()}`, bucket);
  }
  return [...groups.values()].map((group) => {
    const [first = ''] = group;
    return { buckets: group, ...layoutOf(team, team.buckets.settings(first), new Set(unfetchedOf(first))) };
  });
}

function layoutOf(
  team: TeamState,
  settings: BucketSettings,
  unfetched: ReadonlySet<PartitionId>,
): Omit<BucketLayout, 'buckets'> {
  const { n, w } = settings;
  const all = Array.from({ length: team.partitions }, (_, partition) => partition);
  const owners = all.map((partition) => team.placement.preferenceList(partition, n).primaries);
  const hasAll = holdsAllOutsideRing(team, n);
  const held = new Set(all.filter((one) => hasAll ?? (team.isOwner(team.self, one, n) && !unfetched.has(one))));
  return {
    owners,
    held,
    isHeldWhole: held.size === all.length,
    isFetching: team.isCopyOnly ? !team.hasCopy : unfetched.size > 0,
    isPartitioned: !team.isKeptByAll({ n: classOf(n), bucket: undefined }),
    overlap: demotedOwners(team, settings).length > 0 ? Infinity : Math.max(1, overlapSize(w, owners[0]?.length ?? 0)),
  };
}

/** `undefined` for a member of the ring. A departed member is a ring of one, and no longer knows what it owned. */
function holdsAllOutsideRing(team: TeamState, n: BucketSettings['n']): boolean | undefined {
  if (team.isCopyOnly) return team.hasCopy;
  if (team.departed === undefined) return undefined;
  return n === 'all' || n > team.roster.members().filter((one) => one !== team.self && team.isSource(one)).length;
}
