/**
 * A member that displaces an owner is *provisional*: the previous owners may have acknowledged a write after they sent
 * the partition. It answers reads, but proves no overlap with a write quorum (`quorum/ring-overlap.ts`).
 *
 *     pending ──► fetched ──► owner, provisional ──► a majority of the previous owners knows that, and delivers again
 *
 * An owner that has lost rows is provisional too, until a majority of the owners, not counting itself, has delivered.
 *
 * `partition-fetcher.ts` reports the ring changes, and saves this state together with its own.
 */
import { INTERNAL_PREFIX } from '../buckets.ts';
import { batchesOf } from '../kernel/batches.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { ask } from '../kernel/request-with-retry.ts';
import { runTask, type Task, wait } from '../kernel/task.ts';
import { append } from '../maps.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Exchange } from '../repair/exchange.ts';
import type { Scrub } from '../repair/scrub.ts';
import { sharesPlacement } from '../repair/shared-placement.ts';
import { type Scope, toCopiesSetting } from '../ring/scope.ts';
import type { MemberId, PartitionId } from '../types.ts';
import { PARTITIONS_IN_TREE } from '../wire/limits.ts';
import { Deliveries } from './deliveries.ts';
import {
  type FinishedSources,
  isTransferComplete,
  joined,
  type PendingTransfer,
  type PlacementSnapshot,
  primariesOf,
  sourcesOf,
} from './pending-transfers.ts';
import { allPartitions } from './store-check.ts';

/** Has no keys. A reply to `tree-roots` for this bucket lists the provisional partitions as pending. */
export const PROVISIONAL_BUCKET = `${INTERNAL_PREFIX}provisional`;
/** The pause after a visit to a source. It doubles until the ring or the connection changes. */
const PAUSE_MS = { first: 500, longest: 30_000 };

export interface ProvisionalParts {
  readonly exchange: Exchange;
  readonly scrub: Pick<Scrub, 'check'>;
}

interface ProvisionalOptions {
  readonly onChange: () => void;
  /**
   * Only the writes that the sources have acknowledged themselves matter, so a source counts although it is
   * provisional. Otherwise two members could wait for each other.
   */
  readonly isForEarlierRings?: true;
}

export class ProvisionalPartitions {
  readonly deliveries = new Deliveries();
  transfers: readonly PendingTransfer[] = [];
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #parts: ProvisionalParts;
  readonly #onChange: () => void;
  readonly #isForEarlierRings: boolean;
  readonly #pauses = new Map<MemberId, { readonly untilMs: number; readonly nextMs: number }>();
  #visit: { readonly peer: MemberId; isWanted: boolean } | undefined;

  constructor(
    kernel: Kernel,
    team: TeamState,
    parts: ProvisionalParts,
    { onChange, isForEarlierRings }: ProvisionalOptions,
  ) {
    this.#kernel = kernel;
    this.#team = team;
    this.#parts = parts;
    this.#onChange = onChange;
    this.#isForEarlierRings = isForEarlierRings === true;
  }

  has(n: number, partition: PartitionId): boolean {
    return this.transfers.some(({ scope, partitions }) => scope.n === n && partitions.has(partition));
  }

  /** Whether the partition would stay provisional even if all deliveries so far counted as complete. */
  awaitsDeliveries(n: number, partition: PartitionId): boolean {
    return this.transfers.some((transfer) => {
      if (transfer.scope.n !== n || !transfer.partitions.has(partition)) return false;
      const { complete, partial } = this.deliveries.of(transfer, partition);
      return !this.#suffices(transfer, partition, { complete: new Set([...complete, ...partial]), partial });
    });
  }

  /** Call after each ring change or loss of rows, with the partitions that it makes provisional. */
  add(transfers: readonly PendingTransfer[]): void {
    this.transfers = [...this.transfers, ...transfers];
    this.#pauses.clear();
    if (this.#visit !== undefined) this.#visit.isWanted = false;
    this.#prune();
  }

  /** Call when delivered keys may be gone. */
  forgetDeliveries(): void {
    this.deliveries.clear();
    if (this.#visit !== undefined) this.#visit.isWanted = false;
  }

  /** Ends the visit, because the peer may reconnect with an empty disk. */
  connectionChanged(peer: MemberId): void {
    this.#pauses.delete(peer);
    if (this.#visit?.peer === peer) this.#visit.isWanted = false;
  }

  /** Visits the next source that is due. */
  work(): void {
    if (this.transfers.length === 0 || this.#visit !== undefined) return;
    const { nowMs } = this.#kernel.now;
    const dueMs = (peer: MemberId): number => this.#pauses.get(peer)?.untilMs ?? Number.MIN_SAFE_INTEGER;
    const [peer] = this.#team.alivePeers().toSorted((a, b) => dueMs(a) - dueMs(b));
    if (peer !== undefined && dueMs(peer) <= nowMs) runTask(this.#fetchFrom(peer));
  }

  *#fetchFrom(peer: MemberId): Task {
    const visit = (this.#visit = { peer, isWanted: true });
    for (const scope of this.#team.classes()) {
      const due = this.#dueFrom(peer, scope);
      if (due.size === 0 || !(yield* this.knowsRing(peer, scope.n))) continue;
      for (const batch of batchesOf(
        [...due].sort(([a], [b]) => a - b),
        PARTITIONS_IN_TREE,
      ))
        yield* this.#fetch(visit, scope, new Map(batch));
      this.#prune();
    }
    // A source without weight leaves without changing the ring.
    this.#prune();
    const pauseMs = this.#pauses.get(peer)?.nextMs ?? PAUSE_MS.first;
    const nextMs = Math.min(2 * pauseMs, PAUSE_MS.longest);
    this.#pauses.set(peer, { untilMs: this.#kernel.now.nowMs + pauseMs, nextMs });
    this.#visit = undefined;
    this.work();
  }

  /** The partitions that the peer has yet to deliver, each with its transfers. One exchange serves them all. */
  #dueFrom(peer: MemberId, { n }: Scope): ReadonlyMap<PartitionId, readonly PendingTransfer[]> {
    const due = new Map<PartitionId, PendingTransfer[]>();
    for (const transfer of this.transfers.filter(({ scope }) => scope.n === n))
      for (const partition of transfer.partitions)
        if (
          primariesOf(transfer, partition).includes(peer) &&
          !this.deliveries.of(transfer, partition).complete.has(peer)
        )
          append(due, partition, transfer);
    return due;
  }

  /** A source that does not know the new ring may still acknowledge writes together with the displaced owner. */
  knowsRing(peer: MemberId, n: number): Task<boolean> {
    return sharesPlacement(this.#kernel, this.#team, peer, n);
  }

  *#fetch(
    visit: { readonly peer: MemberId; readonly isWanted: boolean },
    scope: Scope,
    due: ReadonlyMap<PartitionId, readonly PendingTransfer[]>,
  ): Task {
    const [{ peer }, partitions] = [visit, [...due.keys()]];
    // Leaves that still include lost rows would equal the peer's.
    if (!(yield* wait<boolean>((done) => this.#parts.scrub.check(partitions, done)))) return;
    const query = { kind: 'tree-roots', scope: { n: scope.n, bucket: PROVISIONAL_BUCKET }, partitions } as const;
    const reply = yield* ask(this.#kernel, peer, query);
    if (reply?.kind !== 'tree-roots-reply') return;
    const unproven = new Set(reply.owing);
    yield* this.#parts.exchange.sync({
      peer,
      scope,
      partitions,
      skipsPendingTransfers: true,
      pullsAll: true,
      isWanted: () => visit.isWanted,
      onPartition: ({ partition, isPulled, isPendingOnPeer }) => {
        if (!isPulled || !visit.isWanted) return;
        const isUnproven = isPendingOnPeer || (!this.#isForEarlierRings && unproven.has(partition));
        const isNextOwner = this.#team.pendingPlacement.isPrimary(peer, partition, toCopiesSetting(scope));
        const kind = isUnproven && !(isNextOwner && this.isRegaining(peer, scope, partition)) ? 'partial' : 'complete';
        for (const transfer of due.get(partition) ?? [])
          if (this.deliveries.add(transfer, partition, peer, kind)) this.#onChange();
      },
    });
  }

  #sources(transfer: PendingTransfer, partition: PartitionId): readonly MemberId[] {
    return sourcesOf(transfer, partition, this.#team.self, (member) => this.#team.isSource(member));
  }

  /**
   * Whether a source that reports the partition as pending has been displaced, and fetches only to own it again. It
   * counts like any displaced owner. Otherwise it and its successor would wait for each other.
   */
  isRegaining(source: MemberId, scope: Scope, partition: PartitionId): boolean {
    const { roster, placement } = this.#team;
    return roster.get(source)?.status === 'up' && !placement.isPrimary(source, partition, toCopiesSetting(scope));
  }

  /** How many of these previous owners count towards their majority without a delivery. */
  exempt(owners: readonly MemberId[]): number {
    const handedOver = owners.filter((owner) => this.#team.hasHandedOver(owner)).length;
    // Otherwise this member is among the owners only if it has lost rows.
    if (!this.#isForEarlierRings) return handedOver;
    // Both owners of a ring of two have acknowledged each write, so either one has it.
    return handedOver + Number(owners.length === 2) + Number(owners.includes(this.#team.self));
  }

  #suffices(transfer: PendingTransfer, partition: PartitionId, delivered: FinishedSources): boolean {
    const exempt = this.exempt(primariesOf(transfer, partition));
    return isTransferComplete(transfer, partition, this.#sources(transfer, partition), delivered, exempt);
  }

  /**
   * Drops the partitions that enough sources have delivered. A displaced owner stays provisional, because its successor
   * relies on its answer.
   */
  #prune(): void {
    const classes = new Set(this.#team.classes().map(({ n }) => n));
    const open = this.transfers.map((transfer) => {
      const isOpen = (partition: PartitionId): boolean =>
        classes.has(transfer.scope.n) && !this.#suffices(transfer, partition, this.deliveries.of(transfer, partition));
      const partitions = new Set([...transfer.partitions].filter(isOpen));
      if (partitions.size < transfer.partitions.size) this.#onChange();
      return { ...transfer, partitions };
    });
    this.transfers = joined(open);
    this.deliveries.retain(this.transfers);
  }
}

/** The partitions in which this member has displaced an owner that may have acknowledged a write after the fetch. */
export function displacedSince(team: TeamState, before: PlacementSnapshot): readonly PendingTransfer[] {
  const { self, placement } = team;
  const all = before.current.version === placement.version ? [] : allPartitions(team);
  return team.classes().map((scope) => {
    const n = toCopiesSetting(scope);
    const hasDisplaced = (partition: PartitionId): boolean => {
      const previous = before.current.preferenceList(partition, n).primaries;
      const mayHaveWritten = (owner: MemberId): boolean =>
        team.isSource(owner) || (!team.hasHandedOver(owner) && before.pending.isPrimary(self, partition, n));
      return (
        !previous.includes(self) &&
        previous.some((owner) => !placement.isPrimary(owner, partition, n) && mayHaveWritten(owner))
      );
    };
    return { scope, source: before.current, sourceClass: scope.n, partitions: new Set(all.filter(hasDisplaced)) };
  });
}
