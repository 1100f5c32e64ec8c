/**
 * Hands off data that this member does not own: keys left behind by a ring change, copies that a fallback kept after
 * delivering its hint, and everything when this member leaves.
 *
 *     foreign keys ──exchange──► every current and pending owner ──all hashes match──► dropped
 *
 * Before contacting any owner, this member records each key's clock hash. A key is dropped only if every owner reported
 * that exact hash and the key is still unchanged. An owner's report is valid only for the lifetime of its connection,
 * since it may reconnect with a different disk. Earlier versions are not hashed; `version-offers.ts` hands them off.
 */
import { bytesEqual } from '../bytes/bytes.ts';
import type { Fencing } from '../fencing/fencing.ts';
import { batchesOf } from '../kernel/batches.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Departures } from '../membership/departures.ts';
import type { TeamState } from '../membership/team-state.ts';
import { LEAVES_PER_PARTITION } from '../ports.ts';
import type { AntiEntropy, PartitionOutcome } from '../repair/anti-entropy.ts';
import type { Entry } from '../repair/leaf-range.ts';
import { runsOf, WHOLE_LEAF } from '../repair/leaf-range.ts';
import { isEmptyRoot } from '../repair/merkle-hash.ts';
import type { MerkleTrees } from '../repair/merkle-trees.ts';
import type { Replica } from '../replica/replica.ts';
import type { Scope } from '../ring/scope.ts';
import { classOf, toCopiesSetting } from '../ring/scope.ts';
import type { KeyRef, MemberId, PartitionId } from '../types.ts';
import type { Transfer } from './partition-fetcher.ts';
import type { VersionOffers } from './version-offers.ts';

/** Partitions handed off per batch. Bounds the memory for recorded hashes. */
const PARTITIONS_AT_ONCE = 16;
const READS_AT_ONCE = 16;
const DROPS_AT_ONCE = 32;
/** Handoff interval while this member is leaving; replaces `exchangeIntervalMs`. */
const LEAVING_EVERY_MS = 1_000;

export interface PartitionHandoffParts {
  readonly antiEntropy: AntiEntropy;
  readonly trees: MerkleTrees;
  readonly replica: Replica;
  readonly departures: Departures;
  readonly versions: VersionOffers;
}

/** Partitions of one scope that are handed off together. */
interface Batch {
  readonly scope: Scope;
  readonly partitions: readonly PartitionId[];
  /** The local keys and hashes, recorded before the first owner was contacted. */
  readonly noted: Map<PartitionId, readonly Entry[]>;
  /** The result of the comparison with each owner, including the keys that differed. */
  readonly outcomes: Map<PartitionId, Map<MemberId, PartitionOutcome>>;
}

export class PartitionHandoff {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #parts: PartitionHandoffParts;
  /** Counts each peer's connection changes, to detect a reconnection during an exchange. */
  readonly #connectionChanges = new Map<MemberId, number>();
  /** The batch being handed off. */
  #batch: Batch | undefined;
  #isRunning = false;
  #transfers: readonly Transfer[] = [];
  /** Owners found to be missing data in this round. */
  readonly #lacking = new Set<MemberId>();
  /** While leaving: the hash of the placement whose owners have received all our earlier versions. */
  #offeredTo: Uint8Array | undefined;

  constructor(kernel: Kernel, team: TeamState, fencing: Fencing, parts: PartitionHandoffParts) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
    this.#parts = parts;
  }

  start(): void {
    const { exchangeIntervalMs } = this.#kernel.config;
    this.#kernel.after(
      this.#parts.departures.isLeaving ? Math.min(LEAVING_EVERY_MS, exchangeIntervalMs) : exchangeIntervalMs,
      () => {
        this.run();
        this.start();
      },
    );
  }

  transfers(): readonly Transfer[] {
    return this.#transfers;
  }

  /** Call when a peer's connection opens, closes or is replaced. Invalidates its reports. */
  connectionChanged(peer: MemberId): void {
    this.#connectionChanges.set(peer, this.#connectionChangesOf(peer) + 1);
    for (const ofPartition of this.#batch?.outcomes.values() ?? []) ofPartition.delete(peer);
  }

  #connectionChangesOf(peer: MemberId): number {
    return this.#connectionChanges.get(peer) ?? 0;
  }

  run(): void {
    // Wait for contact with the team. Until then this store may lack its member's latest record, and peers would ignore
    // its departure.
    if (this.#isRunning || this.#fencing.clones.isStale || !this.#fencing.epoch.isSure) return;
    // A reader keeps every key, and hands over in `readers/`.
    if (this.#team.isCopyOnly) return;
    this.#isRunning = true;
    const round = (): void =>
      this.#round((isGiven) => {
        this.#isRunning = false;
        this.#transfers = [];
        this.#advanceDeparture(isGiven);
      });
    // Wait until all accepted writes are on disk, so that the round sees every write this member acknowledged.
    if (this.#parts.departures.isClosed) this.#parts.replica.settled(round);
    else round();
  }

  /**
   * Advances a departure. Once its successors have everything, the member stops accepting writes and runs a final
   * round.
   */
  #advanceDeparture(isGiven: boolean): void {
    const { departures } = this.#parts;
    if (!isGiven || this.#team.isCopyOnly) {
      // Offer the versions again later, because offline owners miss those replaced in the meantime.
      this.#offeredTo = undefined;
      departures.lacking = [...this.#lacking];
      departures.open();
    } else if (departures.isClosed || !departures.hasSuccessors) {
      departures.handedOver();
    } else {
      this.#offerVersions(() => {
        departures.close();
        this.run();
      });
    }
  }

  /**
   * Offers earlier versions to the new owners. Runs while the member still accepts writes, because it takes longer than
   * clients wait. The other owners also see any version replaced later.
   */
  #offerVersions(done: () => void): void {
    const view = this.#team.placementHash();
    if (this.#offeredTo !== undefined && bytesEqual(this.#offeredTo, view)) {
      done();
      return;
    }
    this.#isRunning = true;
    const ownersOf = ({ bucket, partition }: KeyRef): readonly MemberId[] =>
      this.#ownersOf({ n: classOf(this.#team.buckets.settings(bucket).n) }, partition);
    const { versions, departures } = this.#parts;
    versions.offerAll(ownersOf, departures.lacking, (lacking) => {
      this.#isRunning = false;
      departures.lacking = lacking;
      if (lacking.length > 0 || !departures.isLeaving) return;
      this.#offeredTo = view;
      done();
    });
  }

  /**
   * `isGiven` is true if this member is leaving, the owners have all its data, and it has no hints for online peers.
   */
  #round(done: (isGiven: boolean) => void): void {
    const isLeaving = this.#parts.departures.isLeaving;
    const view = this.#team.placementHash();
    let isWhole = true;
    this.#lacking.clear();
    forEachLimit(
      this.#team.classes(),
      1,
      (scope, next) =>
        this.#class(scope, isLeaving, (isGiven) => {
          isWhole &&= isGiven;
          next();
        }),
      () => {
        if (!isLeaving) {
          done(false);
          return;
        }
        // If the placement changed during the round, some owners may not have been contacted.
        this.#hasHints((hasHints) => done(isWhole && !hasHints && bytesEqual(view, this.#team.placementHash())));
      },
    );
  }

  /** `isGiven` is true if every owner has all local data of this class. */
  #class(scope: Scope, isLeaving: boolean, done: (isGiven: boolean) => void): void {
    const { self } = this.#team;
    const n = toCopiesSetting(scope);
    const foreign: PartitionId[] = [];
    for (let partition = 0; partition < this.#team.partitions; partition += 1) {
      const keeps = isLeaving
        ? this.#team.pendingPlacement.isPrimary(self, partition, n)
        : this.#team.isOwner(self, partition, n);
      if (!keeps) foreign.push(partition);
    }
    this.#parts.trees.roots(scope, foreign, (roots) => {
      if (roots === undefined) {
        done(false);
        return;
      }
      const held = foreign.filter((partition) => !isEmptyRoot(roots.get(partition) ?? new Uint8Array()));
      let isGiven = true;
      forEachLimit(
        batchesOf(held, PARTITIONS_AT_ONCE),
        1,
        (partitions, next) =>
          this.#handOff({ scope, partitions, noted: new Map(), outcomes: new Map() }, (isBatchGiven) => {
            isGiven &&= isBatchGiven;
            next();
          }),
        () => done(isGiven),
      );
    });
  }

  #handOff(batch: Batch, done: (isGiven: boolean) => void): void {
    const { scope, partitions } = batch;
    this.#batch = batch;
    // A leaving member drops nothing, so it records no hashes.
    const toDrop = this.#parts.departures.isLeaving ? [] : partitions;
    forEachLimit(
      toDrop,
      1,
      (partition, next) => this.#note(batch, partition, next),
      () => {
        const owners = [...new Set(partitions.flatMap((partition) => this.#ownersOf(scope, partition)))];
        const reachable = owners.filter((owner) => this.#team.liveness(owner) === 'alive');
        forEachLimit(
          reachable,
          1,
          (owner, next) => this.#handOffTo(batch, owner, next),
          () => {
            const isGiven = partitions.every((partition) =>
              this.#ownersOf(scope, partition).every(
                (owner) => batch.outcomes.get(partition)?.get(owner)?.isGiven === true,
              ),
            );
            forEachLimit(
              toDrop,
              1,
              (partition, next) => this.#drop(batch, partition, next),
              () => {
                this.#batch = undefined;
                done(isGiven);
              },
            );
          },
        );
      },
    );
  }

  #handOffTo({ scope, partitions, outcomes }: Batch, peer: MemberId, done: () => void): void {
    const theirs = partitions.filter((partition) => this.#ownersOf(scope, partition).includes(peer));
    this.#transfers = [{ peer, direction: 'out', partitions: theirs.length }];
    const changes = this.#connectionChangesOf(peer);
    const onPartition = (outcome: PartitionOutcome): void => {
      if (this.#connectionChangesOf(peer) !== changes) return;
      const ofPartition = outcomes.get(outcome.partition) ?? new Map<MemberId, PartitionOutcome>();
      outcomes.set(outcome.partition, ofPartition.set(peer, outcome));
    };
    this.#parts.antiEntropy.sync({ peer, scope, partitions: theirs, onPartition, skipsOwed: true }, ({ repaired }) => {
      if (repaired > 0)
        this.#kernel.emit({
          kind: 'trace',
          event: { kind: 'transfer', peer, partitions: theirs.length, keys: repaired },
        });
      if (!theirs.every((partition) => outcomes.get(partition)?.get(peer)?.isGiven)) this.#lacking.add(peer);
      done();
    });
  }

  /** The partition's owners, excluding this member. */
  #ownersOf({ n }: Pick<Scope, 'n'>, partition: PartitionId): readonly MemberId[] {
    const owners = this.#parts.departures.isLeaving
      ? this.#team.pendingPlacement.preferenceList(partition, toCopiesSetting({ n })).primaries
      : this.#team.ownersOf(partition, toCopiesSetting({ n }));
    return owners.filter((owner) => owner !== this.#team.self);
  }

  #note({ scope, noted }: Batch, partition: PartitionId, done: () => void): void {
    const entries: Entry[] = [];
    let isWhole = true;
    forEachLimit(
      runsOf(Array.from({ length: LEAVES_PER_PARTITION }, (_, leaf) => ({ partition, leaf, path: WHOLE_LEAF }))),
      1,
      (run, next) => {
        this.#parts.trees.entries(scope, run, (found) => {
          isWhole &&= found !== undefined;
          entries.push(...(found ?? []).flat());
          next();
        });
      },
      () => {
        if (isWhole) noted.set(partition, entries);
        done();
      },
    );
  }

  #drop(batch: Batch, partition: PartitionId, done: () => void): void {
    const { scope, noted, outcomes } = batch;
    const owners = this.#ownersOf(scope, partition);
    const compared = owners.map((owner) => outcomes.get(partition)?.get(owner));
    // Keep the partition until any write to it has timed out, because that write may count this copy towards its
    // quorum.
    const { requestTimeoutMaxMs, requestTimeoutMs } = this.#kernel.config;
    const isQuiet = this.#parts.trees.quietMs(partition) >= requestTimeoutMaxMs + requestTimeoutMs;
    if (
      owners.length === 0 ||
      this.#isOurs(partition, toCopiesSetting(scope)) ||
      !isQuiet ||
      compared.includes(undefined)
    ) {
      done();
      return;
    }
    const unlike = new Set(compared.flatMap((outcome) => [...(outcome?.unlike ?? [])]));
    const entries = (noted.get(partition) ?? []).filter(({ ref }) => !unlike.has(ref.id));
    this.#parts.versions.offer(
      entries.map(({ ref }) => ref),
      () => owners,
      (lacking) => {
        if (lacking.length === 0) this.#dropAll(batch, partition, entries, done);
        else done();
      },
    );
  }

  #dropAll({ scope, outcomes }: Batch, partition: PartitionId, entries: readonly Entry[], done: () => void): void {
    const owners = this.#ownersOf(scope, partition);
    let dropped = 0;
    forEachLimit(
      entries,
      DROPS_AT_ONCE,
      ({ ref, hash }, next) => {
        // Since the comparison, the bucket's `n` may have grown, or an owner may have reconnected with another disk.
        const hasShown = (owner: MemberId): boolean => outcomes.get(partition)?.has(owner) ?? false;
        const isKept = (): boolean =>
          this.#isOurs(partition, this.#team.buckets.settings(ref.bucket).n) || !owners.every(hasShown);
        this.#parts.replica.drop(ref, { hash, isKept, alsoDamaged: false }, (isDropped) => {
          dropped += Number(isDropped);
          next();
        });
      },
      () => {
        if (dropped > 0) this.#kernel.emit({ kind: 'trace', event: { kind: 'dropped', partition, keys: dropped } });
        done();
      },
    );
  }

  /** A leaving member keeps all its data, because it serves requests until it has left. */
  #isOurs(partition: PartitionId, n: number | 'all'): boolean {
    return (
      this.#parts.departures.isLeaving || this.#team.isCopyOnly || this.#team.isOwner(this.#team.self, partition, n)
    );
  }

  #hasHints(done: (hasHints: boolean) => void): void {
    let hasHints = false;
    forEachLimit(
      this.#team.alivePeers(),
      READS_AT_ONCE,
      (target, next) => {
        this.#kernel.query({ kind: 'hints', target, afterId: undefined, limit: 1, bytesMax: 0 }, (answer) => {
          hasHints ||= answer?.kind !== 'hints' || answer.hints.length > 0;
          next();
        });
      },
      () => done(hasHints),
    );
  }
}
