/**
 * What this member knows of its team: who is in it, who seems alive, and who keeps what. All of it
 * follows from records that members have signed, bucket settings, and what the failure detector hears.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { compareText } from '../bytes/text-order.ts';
import type { Seal } from '../causality/context-token.ts';
import { sealOf } from '../causality/context-token.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Signer } from '../ports.ts';
import type { PreferenceList } from '../ring/placement.ts';
import { Placement } from '../ring/placement.ts';
import { keyRef } from '../ring/position.ts';
import type { Scope } from '../ring/scope.ts';
import { classOf } from '../ring/scope.ts';
import type { BucketName, KeyRef, Liveness, MachineId, MemberId, PartitionId, Team } from '../types.ts';
import { HASH_BYTES } from '../wire/limits.ts';
import { BucketRegistry, DEFAULT_SETTINGS } from './bucket-registry.ts';
import { FactTree } from './fact-tree.ts';
import { FailureDetector } from './failure-detector.ts';
import { Heartbeats } from './heartbeats.ts';
import { LostStores } from './lost-stores.ts';
import { MemberSlots } from './member-slots.ts';
import { Partings } from './partings.ts';
import { Prober } from './prober.ts';
import { Roster } from './roster.ts';

export interface TeamInit {
  readonly team: Team;
  readonly signer: Signer;
  /** Records of the team that are already accepted; by default none. */
  readonly roster?: Roster;
  /** Shared by nodes of one process to save memory; by default its own. */
  readonly slots?: MemberSlots;
}

export class TeamState implements Team {
  readonly id: string;
  readonly name: string;
  readonly partitions: number;
  readonly founder: MemberId;
  readonly nonce: Uint8Array;
  readonly self: MemberId;
  readonly signer: Signer;
  /** Seals the contexts that clients are given. */
  readonly seal: Seal;
  readonly roster: Roster;
  readonly buckets = new BucketRegistry();
  /** All that the team agrees on, for comparison. */
  readonly facts: FactTree;
  readonly slots: MemberSlots;
  readonly heartbeats: Heartbeats;
  readonly detector: FailureDetector;
  readonly prober: Prober;
  readonly partings: Partings;
  readonly lostStores: LostStores;
  /** Placement of all keys now, on members that are up or leaving. */
  placement: Placement;
  /** The same once those who are joining are in: they get new writes and repair already. */
  pendingPlacement: Placement;
  /** When either of them last changed. */
  ringChangedMs = Number.NEGATIVE_INFINITY;
  /** Set once this member is no longer of the team: then it stands alone with what it has. */
  departed: 'left' | 'removed' | undefined;
  readonly #kernel: Kernel;
  #view:
    | {
        readonly placement: Placement;
        readonly pending: Placement;
        readonly revision: number;
        readonly hash: Uint8Array;
      }
    | undefined;

  constructor(kernel: Kernel, { team, signer, roster, slots }: TeamInit) {
    this.#kernel = kernel;
    this.id = team.id;
    this.name = team.name;
    this.partitions = team.partitions;
    this.founder = team.founder;
    this.nonce = team.nonce;
    this.self = signer.member;
    this.signer = signer;
    this.seal = sealOf(team);
    this.roster = roster ?? new Roster(team, signer);
    this.facts = new FactTree(this.roster, this.buckets);
    this.slots = slots ?? new MemberSlots();
    this.heartbeats = new Heartbeats(this.slots);
    this.detector = new FailureDetector(kernel.config, this.slots);
    this.prober = new Prober(kernel, this.detector);
    this.partings = new Partings(kernel);
    this.lostStores = new LostStores(kernel, this.self);
    this.placement = new Placement([], team.partitions);
    this.pendingPlacement = this.placement;
  }

  keyRef(bucket: BucketName, key: string): KeyRef {
    return keyRef(bucket, key, this.partitions);
  }

  /** Does this bucket keep the latest write only? */
  isLatestOnly(bucket: BucketName): boolean {
    return this.buckets.settings(bucket).resolution === 'lww';
  }

  liveness(member: MemberId): Liveness {
    return member === this.self ? 'alive' : this.detector.liveness(member, this.#kernel.now.nowMs);
  }

  /** Copies on one machine are one copy. */
  machineOf(member: MemberId): MachineId {
    return this.roster.get(member)?.machine ?? member;
  }

  /** Members of the team besides us that seem alive. */
  alivePeers(): readonly MemberId[] {
    return this.peers().filter((member) => this.liveness(member) === 'alive');
  }

  /** May it talk to us, and we to it? */
  isPeer(member: MemberId): boolean {
    return this.departed === undefined && this.roster.isMember(member);
  }

  peers(): readonly MemberId[] {
    return this.departed === undefined ? this.roster.members().filter((member) => member !== this.self) : [];
  }

  /** Does it keep, or is it about to keep, a partition of the buckets with `n` copies? */
  isOwner(member: MemberId, partition: PartitionId, n: number | 'all'): boolean {
    return this.placement.isPrimary(member, partition, n) || this.pendingPlacement.isPrimary(member, partition, n);
  }

  /** The owners of a key, and the members that can stand in for them, in order. */
  preferenceList({ bucket, partition }: KeyRef): PreferenceList {
    return this.placement.preferenceList(partition, this.buckets.settings(bucket).n);
  }

  /** Everybody who keeps a partition or is about to. */
  ownersOf(partition: PartitionId, n: number | 'all'): readonly MemberId[] {
    const now = this.placement.preferenceList(partition, n).primaries;
    const soon = this.pendingPlacement.preferenceList(partition, n).primaries;
    return now === soon ? now : [...new Set([...now, ...soon])];
  }

  /** Is this device to keep every key of the buckets with `n` copies? What others write comes by itself then. */
  keepsAll(n: number | 'all'): boolean {
    for (let partition = 0; partition < this.partitions; partition += 1)
      if (!this.placement.isPrimary(this.self, partition, n)) return false;
    return true;
  }

  /** Does every member keep, or is it about to keep, every key of it? */
  isKeptByAll({ n }: Scope): boolean {
    return n === 0 || n >= Math.max(this.placement.machineCount, this.pendingPlacement.machineCount);
  }

  /** Partitions that both keep or are about to, in order. Both work out the same from one view. */
  sharedPartitions(a: MemberId, b: MemberId, n: number | 'all'): readonly PartitionId[] {
    const shared: PartitionId[] = [];
    for (let partition = 0; partition < this.partitions; partition += 1) {
      if (this.isOwner(a, partition, n) && this.isOwner(b, partition, n)) shared.push(partition);
    }
    return shared;
  }

  /** The scopes that cover every bucket: one for each `n` in use. */
  classes(): readonly Scope[] {
    const ns = new Set([classOf(DEFAULT_SETTINGS.n), ...this.buckets.all().map(({ settings }) => classOf(settings.n))]);
    return [...ns].sort((a, b) => a - b).map((n) => ({ n, bucket: undefined }));
  }

  /** Hash of all that decides who keeps what. Members with equal hashes agree on it. */
  placementHash(): Uint8Array {
    const { placement, pendingPlacement, buckets } = this;
    const known = this.#view;
    if (known?.placement === placement && known.pending === pendingPlacement && known.revision === buckets.revision)
      return known.hash;
    const writer = new ByteWriter().text(placement.version).text(pendingPlacement.version);
    const records = buckets.all().toSorted((a, b) => compareText(a.bucket, b.bucket));
    for (const { bucket, settings } of records) {
      if (settings.n !== DEFAULT_SETTINGS.n) writer.text(bucket).varint(classOf(settings.n));
    }
    const hash = sha256(writer.finish()).slice(0, HASH_BYTES);
    this.#view = { placement, pending: pendingPlacement, revision: buckets.revision, hash };
    return hash;
  }
}
