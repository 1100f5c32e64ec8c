/** Counts the copies that remain while members are long absent. The count reads no keys. */
import type { PartitionFetcher } from '../handoff/partition-fetcher.ts';
import { allPartitions } from '../handoff/store-check.ts';
import type { TeamState } from '../membership/team-state.ts';
import { type Scope, toCopiesSetting } from '../ring/scope.ts';
import type { LongAbsence } from '../tombstones/tombstone-collector.ts';
import type { MemberId, PartitionId } from '../types.ts';

/** The copies of all buckets with the same `n`. */
export interface ClassRedundancy {
  readonly n: number | 'all';
  /** `n`, capped at the number of machines in the ring. */
  readonly wanted: number;
  /** Partitions with fewer copies than wanted. Keys are spread evenly over the partitions. */
  readonly short: number;
  /** The fewest copies of any partition. */
  readonly fewest: number;
}

/** A copy counts if its member is not long absent, and is an owner or has completed a pull. */
export interface RedundancySnapshot {
  /** Members that nobody has seen for `standbyAfterDays`. Longest absence first. */
  readonly absent: readonly LongAbsence[];
  readonly partitions: number;
  readonly classes: readonly ClassRedundancy[];
  /** The offline members that this member's join or other pending transfers wait for. */
  readonly waitsFor: readonly MemberId[];
  /** Why this member does not pull the copies that it should keep. */
  readonly paused?: 'stale' | 'quarantined' | 'leaving' | 'low-disk';
}

/** Asked only about partitions with a long-absent owner. */
export type HasCopy = (member: MemberId, partition: PartitionId, n: number) => boolean;

export function countCopies(team: TeamState, scope: Scope, hasCopy: HasCopy): ClassRedundancy {
  const { placement, keepers } = team;
  const n = toCopiesSetting(scope);
  const wanted = n === 'all' ? placement.machineCount : Math.min(n, placement.machineCount);
  if (keepers.absent.size === 0) return { n, wanted, short: 0, fewest: wanted };
  const isPresent = (member: MemberId): boolean => !keepers.absent.has(member);
  const counts = allPartitions(team).map((partition) => {
    if (!keepers.areNeeded(partition, n))
      return placement.preferenceList(partition, n).primaries.filter(isPresent).length;
    const holders = team.holdersOf(partition, n).filter((one) => isPresent(one) && hasCopy(one, partition, scope.n));
    return new Set(holders.map((member) => team.machineOf(member))).size;
  });
  return { n, wanted, short: counts.filter((count) => count < wanted).length, fewest: Math.min(wanted, ...counts) };
}

/**
 * Counts the partitions of these members in which every other owner is long absent or lacks the data, for some `n`.
 * Before an absence is long, only this member's own transfers show that the new owners lack the data.
 */
export function countLastOwned(
  team: TeamState,
  members: readonly MemberId[],
  hasCopy: HasCopy,
  fetcher: Pick<PartitionFetcher, 'undelivered'>,
): number {
  const { placement, keepers } = team;
  const isLastOwned = (partition: PartitionId, scope: Scope): boolean => {
    const n = toCopiesSetting(scope);
    const { primaries } = placement.preferenceList(partition, n);
    const remains = (owner: MemberId): boolean =>
      !members.includes(owner) &&
      !keepers.absent.has(owner) &&
      (!keepers.areNeeded(partition, n) || hasCopy(owner, partition, scope.n));
    return !primaries.some(remains) && primaries.some((owner) => members.includes(owner));
  };
  const areLast = (sources: readonly MemberId[]): boolean =>
    sources.some((source) => members.includes(source)) &&
    sources.every((source) => members.includes(source) || keepers.absent.has(source));
  const stranded = new Set(
    fetcher.undelivered().flatMap(({ partition, sources }) => (areLast(sources) ? [partition] : [])),
  );
  const scopes = team.classes();
  return allPartitions(team).filter(
    (partition) => scopes.some((scope) => isLastOwned(partition, scope)) || stranded.has(partition),
  ).length;
}
