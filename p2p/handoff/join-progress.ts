/**
 * Measures how much of its share a joining member has received. The result is for display only.
 *
 * A partition is fetched once per class of `n`, or once per bucket. Each fetch counts as a fraction of its partition,
 * so that the count rises throughout the join and never exceeds the size of the ring.
 */
import { DEFAULT_SETTINGS } from '../buckets.ts';
import { batchesOf } from '../kernel/batches.ts';
import type { JoinProgress } from '../kernel/commands.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { ask } from '../kernel/request-with-retry.ts';
import type { Task } from '../kernel/task.ts';
import type { TeamState } from '../membership/team-state.ts';
import { classOf, type Scope, toCopiesSetting } from '../ring/scope.ts';
import type { MemberId, PartitionId } from '../types.ts';
import { PARTITIONS_IN_TREE } from '../wire/limits.ts';

export interface MissingPartitions {
  readonly scope: Scope;
  readonly partitions: readonly PartitionId[];
}

export function joinProgressOf(team: TeamState, member: MemberId, missing: readonly MissingPartitions[]): JoinProgress {
  const distinct = new Set<PartitionId>();
  let [fetches, left] = [0, 0];
  for (const scope of team.classes()) {
    const fractions = missingFractions(team, scope.n, missing);
    for (const partition of ownedBy(team, member, scope)) {
      distinct.add(partition);
      fetches += 1;
      left += Math.min(1, fractions.get(partition) ?? 0);
    }
  }
  const total = distinct.size;
  return { received: total - Math.ceil((total * left) / Math.max(1, fetches)), total };
}

/**
 * Asks a member for its pending partitions. The count lags behind the member's own, because a partition
 * stays pending until a majority of its sources has confirmed it.
 */
export function* askJoinProgress(kernel: Kernel, team: TeamState, member: MemberId): Task<JoinProgress | undefined> {
  const missing: MissingPartitions[] = [];
  for (const scope of team.classes()) {
    for (const partitions of batchesOf(ownedBy(team, member, scope), PARTITIONS_IN_TREE)) {
      const reply = yield* ask(kernel, member, { kind: 'tree-roots', scope, partitions });
      if (reply?.kind !== 'tree-roots-reply') return undefined;
      if (reply.owing.length > 0) missing.push({ scope, partitions: reply.owing });
    }
  }
  // A member that does not know the ring yet has no pending partitions either.
  return missing.length === 0 ? undefined : joinProgressOf(team, member, missing);
}

function missingFractions(team: TeamState, n: number, missing: readonly MissingPartitions[]): Map<PartitionId, number> {
  // All buckets without settings of their own count as one.
  const buckets = [DEFAULT_SETTINGS, ...team.buckets.all().map(({ settings }) => settings)].filter(
    (settings) => classOf(settings.n) === n,
  );
  const fractions = new Map<PartitionId, number>();
  for (const { scope, partitions } of missing.filter((one) => one.scope.n === n)) {
    const fraction = scope.bucket === undefined ? 1 : 1 / buckets.length;
    for (const partition of partitions) fractions.set(partition, (fractions.get(partition) ?? 0) + fraction);
  }
  return fractions;
}

function ownedBy(team: TeamState, member: MemberId, scope: Scope): readonly PartitionId[] {
  return Array.from({ length: team.partitions }, (_, partition) => partition).filter((partition) =>
    team.isOwner(member, partition, toCopiesSetting(scope)),
  );
}
