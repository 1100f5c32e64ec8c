/**
 * Drops the copies of keys that this member does not own, one window of rows at a time.
 *
 *     note the clock hashes ──► compare with every current and pending owner ──► offer versions ──► drop
 *
 * A key is dropped only if every owner reported the noted hash over a connection that is still open, and the key is
 * still unchanged (TR-8). Earlier versions are not hashed; `version-offers.ts` hands them off.
 */
import { batchesOf } from '../kernel/batches.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { mapTasks, type Task, wait } from '../kernel/task.ts';
import { append } from '../maps.ts';
import type { Departures } from '../membership/departures.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Exchange } from '../repair/exchange.ts';
import { type Entry, leafId, type LeafRange } from '../repair/leaf-range.ts';
import type { MerkleTrees } from '../repair/merkle-trees.ts';
import type { Scrub } from '../repair/scrub.ts';
import type { Replica } from '../replica/replica.ts';
import { isInScope, type Scope, toCopiesSetting } from '../ring/scope.ts';
import type { KeyRef, MemberId, PartitionId } from '../types.ts';
import { partitionName, Receipts } from './receipts.ts';
import type { VersionOffers } from './version-offers.ts';

/** Partitions whose leaves are listed together. */
const PARTITIONS_AT_ONCE = 16;
const DROPS_AT_ONCE = 32;
/**
 * A comparison repairs the keys that differ, and only the next one can confirm them. It follows at once, because a
 * busy key would differ again by the next round.
 */
const PASSES_MAX = 3;
const BACKOFF_ROUNDS_MAX = 40;

export interface HandoffParts {
  readonly exchange: Exchange;
  readonly trees: MerkleTrees;
  readonly scrub: Pick<Scrub, 'check'>;
  readonly replica: Replica;
  readonly departures: Departures;
  readonly versions: VersionOffers;
  /** Starts gossip with the peer. */
  readonly contact: (peer: MemberId) => void;
}

export class SurplusCopies {
  /** The owners that have compared the current window. */
  readonly compared = new Receipts<true>();
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #parts: HandoffParts;
  /** For each partition, the first and the last attempt since one of its keys was dropped. */
  readonly #attempts = new Map<string, { readonly firstMs: number; readonly lastMs: number }>();

  constructor(kernel: Kernel, team: TeamState, parts: HandoffParts) {
    this.#kernel = kernel;
    this.#team = team;
    this.#parts = parts;
  }

  /** Drops the keys of these partitions that all owners confirm. Reads no partition that must stay for now. */
  *drop(scope: Scope, partitions: readonly PartitionId[]): Task {
    for (const batch of batchesOf(partitions, PARTITIONS_AT_ONCE)) {
      const droppable = batch.filter((partition) => this.#mayDrop(scope, partition));
      const { nowMs } = this.#kernel.now;
      for (const name of droppable.map((partition) => partitionName(scope, partition)))
        this.#attempts.set(name, { firstMs: this.#attempts.get(name)?.firstMs ?? nowMs, lastMs: nowMs });
      const leaves = yield* this.#parts.trees.heldLeaves(scope, droppable);
      yield* this.dropLeaves(scope, leaves ?? [], PASSES_MAX);
    }
  }

  /** While attempts drop nothing, as when an owner's disk is full, a partition rests half as long as they have lasted. */
  isBackingOff(scope: Scope, partition: PartitionId): boolean {
    const attempts = this.#attempts.get(partitionName(scope, partition));
    if (attempts === undefined || this.#parts.departures.isLeaving) return false;
    const { now, config } = this.#kernel;
    const backoffMs = Math.min(
      (attempts.lastMs - attempts.firstMs) / 2,
      BACKOFF_ROUNDS_MAX * config.exchangeIntervalMs,
    );
    return now.nowMs < attempts.lastMs + backoffMs;
  }

  *dropLeaves(scope: Scope, leaves: readonly LeafRange[], passes: number): Task {
    const { trees, scrub } = this.#parts;
    // Equal leaf hashes confirm keys only if the local hashes match the rows.
    const { losses } = trees;
    if (!(yield* wait<boolean>((done) => scrub.check(partitionsOf(leaves), done)))) return;
    let waiting = leaves;
    while (waiting.length > 0) {
      this.compared.clear();
      const { revision } = this.#team.buckets;
      const noted = yield* trees.window(scope, waiting);
      if (noted === undefined) return;
      const window = waiting.slice(0, noted.length);
      const { differingKeys, repaired } = yield* this.#compare(scope, window);
      // The comparison skips a bucket while its `n` is outside the scope.
      if (revision !== this.#team.buckets.revision || losses !== trees.losses) return;
      const confirmed = new Map<PartitionId, Entry[]>();
      for (const entry of noted.flat())
        if (!differingKeys.has(entry.ref.id)) append(confirmed, entry.ref.partition, entry);
      for (const [partition, entries] of confirmed) yield* this.#dropKeys(scope, partition, entries);
      const unanswered = new Set(partitionsOf(window).filter((partition) => !this.#isCompared(scope, partition)));
      const isWanted = ({ partition }: LeafRange): boolean =>
        !unanswered.has(partition) && this.#mayDrop(scope, partition);
      const differing = new Set([...differingKeys.values()].map(leafId));
      const again = window.filter((leaf) => differing.has(leafId(leaf)) && isWanted(leaf));
      if (repaired > 0 && passes > 1) yield* this.dropLeaves(scope, again, passes - 1);
      waiting = waiting.slice(window.length).filter(isWanted);
    }
  }

  /** Compares the leaves with each owner in turn. Returns the keys that differed on any owner, by id. */
  *#compare(
    scope: Scope,
    within: readonly LeafRange[],
  ): Task<{ differingKeys: Map<string, KeyRef>; repaired: number }> {
    const differingKeys = new Map<string, KeyRef>();
    let repaired = 0;
    const shares = new Map<MemberId, PartitionId[]>();
    for (const partition of partitionsOf(within))
      for (const owner of this.#ownersOf(scope, partition)) append(shares, owner, partition);
    for (const [peer, partitions] of shares) {
      const record = this.compared.expect(peer, scope, partitions);
      const result = yield* this.#parts.exchange.sync({
        peer,
        scope,
        partitions,
        within,
        onlyLocalKeys: true,
        skipsPendingTransfers: true,
        onDiffering: (ref) => differingKeys.set(ref.id, ref),
        onPartition: ({ partition }) => record(partition, true),
      });
      repaired += result.repaired;
    }
    return { differingKeys, repaired };
  }

  *#dropKeys(scope: Scope, partition: PartitionId, entries: readonly Entry[]): Task {
    const { versions, replica } = this.#parts;
    if (!this.#mayDrop(scope, partition) || !this.#isCompared(scope, partition)) return;
    const owners = this.#ownersOf(scope, partition);
    const refs = entries.map(({ ref }) => ref);
    if (!(yield* versions.offer(refs, owners))) return;
    const dropped = yield* mapTasks(entries, DROPS_AT_ONCE, ({ ref, hash }) => {
      // Since the comparison, the owners may have changed or reconnected, or a write may have counted this copy.
      const isKept = (): boolean =>
        !this.#isInScope(scope, ref.bucket) || !this.#mayDrop(scope, partition) || !this.#isCompared(scope, partition);
      return wait<boolean>((done) => replica.drop(ref, { hash, isKept, alsoDamaged: false }, done));
    });
    const keys = dropped.filter(Boolean).length;
    if (keys === 0) return;
    this.#attempts.delete(partitionName(scope, partition));
    this.#kernel.emit({ kind: 'trace', event: { kind: 'dropped', partition, keys } });
  }

  /** A leaving member keeps all its data, because it serves requests until it has left. */
  #mayDrop(scope: Scope, partition: PartitionId): boolean {
    const { departures, replica } = this.#parts;
    const owners = this.#ownersOf(scope, partition);
    if (departures.isLeaving || this.#team.isCopyOnly || owners.length === 0) return false;
    return (
      owners.every((owner) => owner !== this.#team.self && this.#team.liveness(owner) === 'alive') &&
      replica.recentWrites.isQuiet(partition, (bucket) => this.#isInScope(scope, bucket))
    );
  }

  #isCompared(scope: Scope, partition: PartitionId): boolean {
    return this.#ownersOf(scope, partition).every((owner) => this.compared.get(owner, scope, partition));
  }

  #ownersOf(scope: Scope, partition: PartitionId): readonly MemberId[] {
    return this.#team.ownersOf(partition, toCopiesSetting(scope));
  }

  #isInScope(scope: Scope, bucket: string): boolean {
    return isInScope(scope, bucket, this.#team.buckets.settings(bucket));
  }
}

function partitionsOf(leaves: readonly LeafRange[]): readonly PartitionId[] {
  return [...new Set(leaves.map(({ partition }) => partition))];
}
