/**
 * Restores the copies of long-absent owners, without changing the ring. Every member surveys the affected partitions,
 * and their keepers (`membership/keepers.ts`) pull what they lack.
 *
 *     roll call ──► survey the online owners and keepers ──► pull where a root has changed
 *                      └── no owner has the partition ──► the same with the rest of the list
 *
 * A standby never drops a copy. The handoff does, once every owner is online, and so none is long absent (TR-8).
 */
import { bytesEqual } from '../bytes/bytes.ts';
import type { Fencing } from '../fencing/fencing.ts';
import type { PartitionFetcher } from '../handoff/partition-fetcher.ts';
import { allPartitions } from '../handoff/store-check.ts';
import { batchesOf } from '../kernel/batches.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { runTask, type Task, wait } from '../kernel/task.ts';
import { append } from '../maps.ts';
import type { Departures } from '../membership/departures.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Exchange } from '../repair/exchange.ts';
import type { MerkleTrees } from '../repair/merkle-trees.ts';
import type { VersionTransfer } from '../repair/version-transfer.ts';
import type { DiskReserve } from '../replica/disk-reserve.ts';
import { classOf, toCopiesSetting } from '../ring/scope.ts';
import type { KeyRef, MemberId, PartitionId } from '../types.ts';
import { PARTITIONS_IN_TREE } from '../wire/limits.ts';
import type { MessageOf } from '../wire/message.ts';
import { EmptyClasses, type EmptyClassesParts } from './empty-classes.ts';
import { KnownCopies } from './known-copies.ts';
import { countCopies, countLastOwned, type HasCopy, type RedundancySnapshot, reportedClasses } from './redundancy.ts';
import { type PeerCopy, pullsReply, type Survey, survey } from './survey.ts';

/** A standby pulls only while this much disk space is free. */
const FREE_BYTES_MIN = 2 * 1024 * 1024 * 1024;
/** Further members that are asked for a partition that no online owner has. */
const SEARCHED_MAX = 16;

export interface StandbyParts extends EmptyClassesParts {
  readonly exchange: Exchange;
  readonly fetcher: PartitionFetcher;
  readonly trees: MerkleTrees;
  readonly versions: VersionTransfer;
  readonly reserve: DiskReserve;
  readonly departures: Departures;
}

export class Standby {
  readonly copies: KnownCopies;
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #parts: StandbyParts;
  readonly #emptyClasses: EmptyClasses;
  /** By partition, then `n` and peer: the peer's root before the last completed pull. */
  readonly #pulledRoots = new Map<PartitionId, Map<string, string>>();
  /** The running visit. Clearing it cancels the pull. */
  #visiting: Survey | undefined;
  #isRunning = false;

  constructor(kernel: Kernel, team: TeamState, fencing: Fencing, parts: StandbyParts) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
    this.#parts = parts;
    this.copies = new KnownCopies(kernel);
    this.#emptyClasses = new EmptyClasses(kernel, team, parts);
  }

  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    this.copies.start(this.#team.self, remembered);
    if (this.#fencing.epoch.wasRestored || this.#fencing.clones.isStale) this.lost();
    this.#parts.absences.onChecked = () => this.run();
    this.#emptyClasses.refresh([]);
    // Members may have returned, and standbys may have pulled, while this device was off.
    if (this.#team.keepers.absent.size > 0)
      this.#kernel.after(this.#kernel.config.suspectAfterMs, () => this.#parts.absences.check());
    this.#schedule();
  }

  snapshot(): RedundancySnapshot {
    const team = this.#team;
    const { absences, fetcher } = this.#parts;
    const isNeeded = ({ n }: { readonly n: number }): boolean =>
      this.#affected(n).some((partition) => this.shouldPull(partition, n));
    const paused = this.#pauseReason();
    const classes = team.classes().map((scope) => countCopies(team, scope, this.#hasCopy));
    const emptyClasses = this.#emptyClasses.list();
    return {
      absent: absences.longAbsent,
      partitions: team.partitions,
      classes,
      reported: emptyClasses && reportedClasses(team, classes, emptyClasses),
      waitsFor: fetcher.waitsFor(),
      ...(paused !== undefined && team.classes().some(isNeeded) && { paused }),
    };
  }

  lastOwned(members: readonly MemberId[]): number {
    return countLastOwned(this.#team, members, this.#hasCopy, this.#parts.fetcher);
  }

  /** Answers a request for the roots of `PULLS_BUCKET`. */
  reportPulls(request: MessageOf<'tree-roots'>): MessageOf<'tree-roots-reply'> {
    return pullsReply(
      request,
      (partition) => this.copies.isComplete(this.#team.self, partition, request.scope.n) === true,
    );
  }

  connectionChanged(peer: MemberId): void {
    this.#emptyClasses.connectionChanged(peer);
    // The peer may reconnect with an empty disk, whose leaves would pass as pulled.
    if (this.#visiting?.peer === peer) this.#visiting = undefined;
  }

  /** Call when the store has lost rows or turns out to be stale. */
  lost(): void {
    this.#visiting = undefined;
    this.#pulledRoots.clear();
    this.copies.retain((member) => member !== this.#team.self);
  }

  /** Makes the next round compare the partition, even if no peer has changed it. */
  invalidate(partition: PartitionId): void {
    this.#pulledRoots.delete(partition);
    if (this.#visiting?.partitions.includes(partition) === true) this.#visiting = undefined;
  }

  dropped({ bucket, partition }: KeyRef): void {
    const n = classOf(this.#team.buckets.settings(bucket).n);
    this.invalidate(partition);
    if (this.copies.isComplete(this.#team.self, partition, n) !== true) return;
    this.copies.set(this.#team.self, partition, n, false);
    this.copies.save();
  }

  /** True for standbys, and for owners whose transfer may be waiting for the long-absent members. */
  shouldPull(partition: PartitionId, n: number): boolean {
    const { keepers, earlyKeepers, self } = this.#team;
    return (
      [earlyKeepers, keepers].some((chosen) => chosen.of(partition, n).includes(self)) && !this.#isOwned(partition, n)
    );
  }

  run(): void {
    this.#updateCopies();
    this.#emptyClasses.refresh();
    if (this.#isRunning) return;
    this.#isRunning = true;
    runTask(this.#round(), () => (this.#isRunning = false));
  }

  #schedule(): void {
    this.#kernel.after(this.#kernel.config.standbyIntervalMs, () => {
      this.#parts.absences.check();
      this.#schedule();
    });
  }

  readonly #hasCopy: HasCopy = (member, partition, n) => {
    const isComplete = this.copies.isComplete(member, partition, n);
    if (member === this.#team.self) return isComplete === true || this.#isOwned(partition, n);
    return isComplete ?? (!this.#isRecorded(partition, n) && this.#team.placement.isPrimary(member, partition, n));
  };

  #isRecorded(partition: PartitionId, n: number): boolean {
    return this.#team.ownersOf(partition, n).some((owner) => this.copies.isComplete(owner, partition, n) !== undefined);
  }

  /** The owners at the start of an absence count until they report otherwise. Later owners have to report first. */
  #updateCopies(): void {
    const team = this.#team;
    for (const { n } of team.classes())
      for (const partition of this.#affected(n)) {
        if (this.#isRecorded(partition, n)) continue;
        for (const owner of team.placement.preferenceList(partition, n).primaries)
          if (owner !== team.self) this.copies.set(owner, partition, n, true);
      }
    // Early pulls resume an hour after a start. Until then, peers must still learn of the completed ones.
    const unseen = new Set(this.#parts.absences.unseen());
    this.copies.retain((member, partition, n) =>
      team.earlyKeepers.areNeeded(partition, n)
        ? member === team.self || team.holdersOf(partition, n).includes(member)
        : team.ownersOf(partition, n).some((owner) => unseen.has(owner)),
    );
  }

  *#round(): Task {
    const team = this.#team;
    if (team.earlyKeepers.absent.size === 0) return this.#pulledRoots.clear();
    if (this.#fencing.isQuarantined) return;
    for (const { n } of team.classes()) {
      const affected = this.#affected(n);
      const owned = yield* this.#visitAll(n, affected, (partition) => team.holdersOf(partition, n));
      const orphaned = affected.filter((partition) => !owned.has(partition) && this.shouldPull(partition, n));
      yield* this.#visitAll(n, orphaned, (partition) => this.#restOfList(partition, n));
    }
  }

  /** Visits one peer at a time, so that each key is sent once. Returns the partitions that a visited owner has. */
  *#visitAll(
    n: number,
    wanted: readonly PartitionId[],
    sourcesOf: (partition: PartitionId) => readonly MemberId[],
  ): Task<ReadonlySet<PartitionId>> {
    const shares = new Map<MemberId, PartitionId[]>();
    for (const partition of wanted) for (const peer of sourcesOf(partition)) append(shares, peer, partition);
    shares.delete(this.#team.self);
    const owned = new Set<PartitionId>();
    for (const [peer, share] of shares)
      for (const partitions of batchesOf(share, PARTITIONS_IN_TREE))
        for (const copy of yield* this.#visit({ peer, n, partitions })) if (copy.isOwned) owned.add(copy.partition);
    return owned;
  }

  *#visit(visit: Survey): Task<readonly PeerCopy[]> {
    const { peer, n } = visit;
    if (this.#team.liveness(peer) !== 'alive') return [];
    this.#visiting = visit;
    const found = yield* survey(this.#kernel, this.#team, visit);
    for (const { partition, isComplete } of found)
      if (this.#team.holdersOf(partition, n).includes(peer)) this.copies.set(peer, partition, n, isComplete);
    yield* this.#pull(visit, found);
    this.copies.save();
    return found;
  }

  *#pull(visit: Survey, found: readonly PeerCopy[]): Task {
    const { peer, n } = visit;
    const team = this.#team;
    const source = `${n} ${peer}`;
    const [{ absent }, view] = [team.earlyKeepers, team.placementHash()];
    // After a return or a ring change, the handoff may drop what this pull would add.
    const isWanted = (): boolean =>
      this.#visiting === visit &&
      team.earlyKeepers.absent === absent &&
      bytesEqual(team.placementHash(), view) &&
      this.#pauseReason() === undefined;
    const wanted = found.filter(({ partition }) => this.shouldPull(partition, n));
    const wasPulled = ({ partition, root }: PeerCopy): boolean =>
      this.#pulledRoots.get(partition)?.get(source) === root;
    // A pause can last for months, in which the copy falls behind.
    if (this.#pauseReason() !== undefined)
      for (const copy of wanted)
        if (copy.isComplete && !wasPulled(copy)) this.copies.set(team.self, copy.partition, n, false);
    const withHistory = new Set<PartitionId>();
    for (const { partition, isComplete } of wanted) {
      const isFirst = isComplete && this.copies.isComplete(team.self, partition, n) !== true;
      if (isFirst && (yield* this.#fetchHistory(visit, partition, isWanted))) withHistory.add(partition);
    }
    if (!isWanted()) return;
    const complete = ({ partition, root }: PeerCopy): void => {
      const roots = this.#pulledRoots.get(partition) ?? new Map<string, string>();
      this.#pulledRoots.set(partition, roots.set(source, root));
      if (withHistory.has(partition)) this.copies.set(team.self, partition, n, true);
    };
    const changed = new Map<PartitionId, PeerCopy>();
    for (const copy of wanted) {
      if (wasPulled(copy)) complete(copy);
      else changed.set(copy.partition, copy);
    }
    const { partitions, repaired } = yield* this.#parts.exchange.sync({
      peer,
      scope: { n, bucket: undefined },
      partitions: [...changed.keys()],
      pullsAll: true,
      isWanted,
      onPartition: ({ partition, isPulled }) => {
        const copy = changed.get(partition);
        if (copy !== undefined && isPulled && isWanted()) complete(copy);
      },
    });
    if (repaired > 0)
      this.#kernel.emit({ kind: 'trace', event: { kind: 'transfer', peer, partitions, keys: repaired } });
  }

  /** A fallback stores keys without their history, which no comparison reveals. Returns whether all of it arrived. */
  *#fetchHistory({ peer, n }: Survey, partition: PartitionId, isWanted: () => boolean): Task<boolean> {
    const { trees, versions } = this.#parts;
    const scope = { n, bucket: undefined };
    const leaves = isWanted() ? yield* trees.heldLeaves(scope, [partition]) : undefined;
    if (leaves === undefined) return false;
    while (leaves.length > 0) {
      const window = yield* trees.window(scope, leaves);
      if (window === undefined || !isWanted()) return false;
      const refs = window.flat().map(({ ref }) => ref);
      if (!(yield* wait<boolean>((done) => versions.fetch(refs, peer, done)))) return false;
      leaves.splice(0, window.length);
    }
    return true;
  }

  #affected(n: number): readonly PartitionId[] {
    return allPartitions(this.#team).filter((partition) =>
      this.#team.earlyKeepers.areNeeded(partition, toCopiesSetting({ n })),
    );
  }

  /** Former keepers and fallbacks may have copies too. */
  #restOfList(partition: PartitionId, n: number): readonly MemberId[] {
    const asked = this.#team.holdersOf(partition, n);
    return [...this.#team.keepers.candidates(partition, n)]
      .map(({ member }) => member)
      .filter((member) => !asked.includes(member) && this.#team.liveness(member) === 'alive')
      .slice(0, SEARCHED_MAX);
  }

  #isOwned(partition: PartitionId, n: number): boolean {
    return this.#team.isOwner(this.#team.self, partition, n) && !this.#parts.fetcher.lacks(partition, n);
  }

  #pauseReason(): RedundancySnapshot['paused'] {
    if (this.#fencing.isQuarantined) return 'quarantined';
    if (this.#fencing.clones.isStale) return 'stale';
    if (this.#parts.departures.isLeaving) return 'leaving';
    return this.#parts.reserve.freeBytes < FREE_BYTES_MIN ? 'low-disk' : undefined;
  }
}
