/** Counts the copies that remain while members are long absent. The count reads no keys. */
import { DEFAULT_SETTINGS } from '../buckets.ts';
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
  /** The counts that people are shown (`reportedClasses`). `undefined` until the empty classes are known. */
  readonly reported: readonly ClassRedundancy[] | undefined;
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
 * Skips the empty classes. A bucket with `n: "all"` lacks the absent members' copies by definition, and has at least as
 * many as the default class. It is therefore reported only in place of that class, and against that class's target.
 */
export function reportedClasses(
  team: TeamState,
  classes: readonly ClassRedundancy[],
  empty: readonly number[],
): readonly ClassRedundancy[] {
  return classes.flatMap((counted): ClassRedundancy[] => {
    const { n, wanted } = counted;
    if (n === 'all') return [];
    if (!empty.includes(n)) return [counted];
    if (n !== DEFAULT_SETTINGS.n) return [];
    const onOwners = countCopies(team, { n: 0, bucket: undefined }, () => true).fewest;
    // The default class also counts joiners, which keep copies while their join waits for the absent members.
    const fewest = Math.min(wanted, Math.max(onOwners, counted.fewest));
    return [{ n: 'all', wanted, short: fewest < wanted ? team.partitions : 0, fewest }];
  });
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
