/** Describes which partitions of some buckets this member holds, and who owns the others. */
import { append } from '../maps.ts';
import type { TeamState } from '../membership/team-state.ts';
import { demotedOwners } from '../quorum/absent-owners.ts';
import { overlapSize } from '../quorum/quorum-size.ts';
import type { Placement } from '../ring/placement.ts';
import { classOf } from '../ring/scope.ts';
import type { BucketName, BucketSettings, MemberId, PartitionId } from '../types.ts';

/** Buckets with the same owners, write quorum and pending transfers. */
export interface BucketLayout {
  readonly buckets: readonly BucketName[];
  /** The current primaries, by partition. */
  readonly owners: readonly (readonly MemberId[])[];
  /** The partitions that this member owns and has fetched. A reader's copy has all. */
  readonly held: ReadonlySet<PartitionId>;
  readonly isFullyLocal: boolean;
  /** This member may have keys of further partitions, which it has not fetched completely. */
  readonly isFetching: boolean;
  /** The buckets have fewer copies than the team has machines. */
  readonly isPartitioned: boolean;
  /** How many owners together have every acknowledged write. Infinite while demoted members may have the only copies. */
  readonly overlap: number;
}

interface Ownership extends Pick<BucketLayout, 'owners'> {
  readonly placement: Placement;
  readonly pendingPlacement: Placement;
  /** This member's partitions in either placement. */
  readonly owned: ReadonlySet<PartitionId>;
}

/** Cached by number of copies until the ring changes, because each query needs its layouts several times. */
const ownerships = new WeakMap<TeamState, Map<BucketSettings['n'], Ownership>>();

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
  const { owners, owned } = ownershipOf(team, n);
  const fetched = unfetched.size === 0 ? owned : new Set([...owned].filter((one) => !unfetched.has(one)));
  const hasAll = holdsAllOutsideRing(team, n);
  const held = hasAll === undefined ? fetched : new Set(hasAll ? owners.keys() : []);
  return {
    owners,
    held,
    isFullyLocal: held.size === owners.length,
    isFetching: team.isCopyOnly ? !team.hasCopy : unfetched.size > 0,
    isPartitioned: !team.isKeptByAll({ n: classOf(n), bucket: undefined }),
    overlap: demotedOwners(team, settings).length > 0 ? Infinity : Math.max(1, overlapSize(w, owners[0]?.length ?? 0)),
  };
}

function ownershipOf(team: TeamState, n: BucketSettings['n']): Ownership {
  const { placement, pendingPlacement } = team;
  const byCopies = ownerships.get(team) ?? new Map<BucketSettings['n'], Ownership>();
  const known = byCopies.get(n);
  if (known?.placement === placement && known.pendingPlacement === pendingPlacement) return known;
  const all = Array.from({ length: team.partitions }, (_, partition) => partition);
  const owners = all.map((partition) => placement.preferenceList(partition, n).primaries);
  const owned = new Set(all.filter((partition) => team.isOwner(team.self, partition, n)));
  const ownership = { placement, pendingPlacement, owners, owned };
  ownerships.set(team, byCopies.set(n, ownership));
  return ownership;
}

/** `undefined` for a member of the ring. A departed member is a ring of one, and no longer knows what it owned. */
function holdsAllOutsideRing(team: TeamState, n: BucketSettings['n']): boolean | undefined {
  if (team.isCopyOnly) return team.hasCopy;
  if (team.departed === undefined) return undefined;
  return n === 'all' || n > team.roster.members().filter((one) => one !== team.self && team.isSource(one)).length;
}
