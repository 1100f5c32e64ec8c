/**
 * One exchange with a peer: compares partitions top-down, and repairs the keys that differ. Anti-entropy, transfers and
 * handoff all move keys this way.
 *
 *     we ◄── roots, leaves, key hashes ── peer     each only where the level above differs
 *     their keys are fetched and merged, ours are sent    one window of leaves at a time
 *
 * A key is fetched only if we keep it or already have a copy, and is sent only to owners. A stale store
 * (`fencing/clone-detector.ts`) only fetches, because keys that peers lack may have been deleted.
 */
import type { Fencing } from '../fencing/fencing.ts';
import { batchesOf } from '../kernel/batches.ts';
import { type Task, wait } from '../kernel/task.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Scope } from '../ring/scope.ts';
import { toCopiesSetting } from '../ring/scope.ts';
import type { KeyRef, PartitionId } from '../types.ts';
import { PARTITIONS_IN_TREE } from '../wire/limits.ts';
import type { KeyRepair } from './key-repair.ts';
import type { Comparison, Difference, DifferingRoots, MerkleDiff } from './merkle-diff.ts';

/** Partitions whose leaf hashes are requested together. */
const PARTITIONS_AT_ONCE = 32;

/**
 * `partial`: some partitions were left for later, because a side was busy or has another view of the ring.
 * `peer-failed`: a request or a read failed, which ended the exchange.
 */
export type ExchangeStatus = 'complete' | 'partial' | 'peer-failed';

export interface ExchangeResult {
  readonly status: ExchangeStatus;
  readonly partitions: number;
  /** Number of keys that differed. */
  readonly differing: number;
  readonly repaired: number;
}

export interface PartitionOutcome {
  readonly partition: PartitionId;
  /** We now have everything that the peer had. Never true with `onlyLocalKeys` or `within`, which skip its keys. */
  readonly isPulled: boolean;
  /** The peer now has everything that we had in the compared leaves. */
  readonly isPushed: boolean;
  /** The peer is itself still fetching this partition. */
  readonly isPendingOnPeer: boolean;
}

export interface SyncRequest extends Comparison {
  /** Sorted. */
  readonly partitions: readonly PartitionId[];
  readonly onPartition?: (outcome: PartitionOutcome) => void;
  /** Called for each of our keys that differs on the peer, before its partition's outcome. */
  readonly onDiffering?: (ref: KeyRef) => void;
  /** Called for each key that was fetched and merged. */
  readonly onPulled?: () => void;
  /**
   * Skip partitions that either side is already fetching, so that keys are not sent several times. They get no outcome.
   */
  readonly skipsPendingTransfers?: boolean;
  /** Fetch keys even if we do not own them, as a standby does. */
  readonly pullsAll?: boolean;
}

export interface ExchangeParts {
  readonly walk: MerkleDiff;
  readonly repair: KeyRepair;
  /** Whether this member is currently fetching the partition. */
  readonly isFetching: (scope: Scope, partition: PartitionId) => boolean;
}

/** The running totals of an exchange. */
interface Tally {
  readonly counts: { partitions: number; differing: number; repaired: number };
  /** Partitions in which we still lack something that the peer has. */
  readonly notPulled: Set<PartitionId>;
  /** Partitions in which the peer may still lack something that we have. */
  readonly notPushed: Set<PartitionId>;
}

export class Exchange {
  /** Keys that differed, and keys that were repaired, since the start. */
  readonly totals = { differing: 0, repaired: 0 };
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #parts: ExchangeParts;

  constructor(team: TeamState, fencing: Fencing, parts: ExchangeParts) {
    this.#team = team;
    this.#fencing = fencing;
    this.#parts = parts;
  }

  get keysMoved(): number {
    return this.#parts.repair.moved;
  }

  /** Syncs these partitions with the peer, in each direction as far as the receiver owns them. */
  *sync(request: SyncRequest): Task<ExchangeResult> {
    const counts = { partitions: 0, differing: 0, repaired: 0 };
    const status = yield* this.#syncPartitions(request, { counts, notPulled: new Set(), notPushed: new Set() });
    this.totals.differing += counts.differing;
    this.totals.repaired += counts.repaired;
    return { status, ...counts };
  }

  *#syncPartitions(request: SyncRequest, tally: Tally): Task<ExchangeStatus> {
    const { peer, scope, skipsPendingTransfers = false } = request;
    const { walk, isFetching } = this.#parts;
    for (const batch of batchesOf(request.partitions, PARTITIONS_IN_TREE)) {
      const roots = yield* walk.roots(peer, scope, batch);
      if (roots === undefined) return 'peer-failed';
      const differing = new Set(roots.differing);
      for (const partition of batch) if (!differing.has(partition)) report(request, tally, partition, roots);
      const isInTransfer = (partition: PartitionId): boolean =>
        (roots.isFetching && roots.pendingOnPeer.has(partition)) || isFetching(scope, partition);
      const wanted = roots.differing.filter((partition) => !(skipsPendingTransfers && isInTransfer(partition)));
      for (const group of batchesOf(wanted, PARTITIONS_AT_ONCE)) {
        const isCompared = yield* walk.differences(request, group, {
          onWindow: (found) => this.#repair(request, tally, found),
          onPartition: (partition) => report(request, tally, partition, roots),
        });
        if (!isCompared) return 'peer-failed';
      }
    }
    return 'complete';
  }

  *#repair(
    { peer, scope, onDiffering, onPulled, pullsAll = false }: SyncRequest,
    tally: Tally,
    found: readonly Difference[],
  ): Task {
    for (const { localRef } of found) if (localRef !== undefined) onDiffering?.(localRef);
    const n = toCopiesSetting(scope);
    const ownsPartition = ({ partition }: Difference): boolean =>
      pullsAll || this.#team.isOwner(this.#team.self, partition, n);
    const isSource = !this.#fencing.clones.isStale;
    const peerOwnsPartition = ({ partition }: Difference): boolean =>
      isSource && this.#team.isOwner(peer, partition, n);
    const toPull = found.filter(
      (difference) => difference.peerHasKey && (difference.localRef !== undefined || ownsPartition(difference)),
    );
    const toPush = found.filter((difference) => !difference.peerHasKey && peerOwnsPartition(difference));
    const unrepaired = new Set(found);
    const onKey = (difference: Difference, isRepaired: boolean): void => {
      if (!isRepaired) return;
      unrepaired.delete(difference);
      if (difference.peerHasKey) onPulled?.();
    };
    yield* wait((done) => this.#parts.repair.repair({ peer, scope, toPull, toPush, peerOwnsPartition, onKey }, done));
    tally.counts.differing += toPull.length + toPush.length;
    tally.counts.repaired += found.length - unrepaired.size;
    for (const difference of unrepaired) {
      if (difference.peerHasKey) tally.notPulled.add(difference.partition);
      if (difference.localRef !== undefined) tally.notPushed.add(difference.partition);
    }
  }
}

function report(request: SyncRequest, tally: Tally, partition: PartitionId, { pendingOnPeer }: DifferingRoots): void {
  const skipsKeys = request.onlyLocalKeys === true || request.within !== undefined;
  tally.counts.partitions += 1;
  request.onPartition?.({
    partition,
    isPulled: !skipsKeys && !tally.notPulled.has(partition),
    isPushed: !tally.notPushed.has(partition),
    isPendingOnPeer: pendingOnPeer.has(partition),
  });
}
