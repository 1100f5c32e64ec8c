/**
 * This member's view of its team: membership, liveness and placement. All of it derives from signed member records,
 * bucket settings and the failure detector.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import type { AccessLog } from '../access/access-log.ts';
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
import { DEFAULT_SETTINGS } from '../buckets.ts';
import { WIRE_HASH_BYTES } from '../wire/limits.ts';
import { BucketRegistry } from './bucket-registry.ts';
import { FactTree } from './fact-tree.ts';
import { FailureDetector } from './failure-detector.ts';
import { Heartbeats } from './heartbeats.ts';
import { Keepers } from './keepers.ts';
import { HANDOVER_MARK } from './listen-addresses.ts';
import { LostStores } from './lost-stores.ts';
import { MemberSlots } from './member-slots.ts';
import { Disconnections } from './disconnections.ts';
import { Backlog } from './backlog.ts';
import { Prober } from './prober.ts';
import { Roster } from './roster.ts';
import { SlowPeers } from './slow-peers.ts';

export interface TeamInit {
  readonly team: Team;
  readonly signer: Signer;
  /** Records that are already verified. Empty by default. */
  readonly roster?: Roster;
  /** May be shared by the nodes of one process, to save memory. */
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
  /** Authenticates the context tokens given to clients. */
  readonly seal: Seal;
  readonly roster: Roster;
  readonly access: AccessLog;
  readonly buckets = new BucketRegistry();
  /** The Merkle tree that gossip compares. */
  readonly facts: FactTree;
  readonly slots: MemberSlots;
  readonly heartbeats: Heartbeats;
  readonly detector: FailureDetector;
  readonly prober: Prober;
  readonly backlog: Backlog;
  readonly slowPeers = new SlowPeers();
  readonly keepers: Keepers = new Keepers(this);
  /** Also replaces the members that are long absent only by the wall clock. It decides pulls, and never alarms. */
  readonly earlyKeepers: Keepers = new Keepers(this);
  readonly disconnections: Disconnections;
  readonly lostStores: LostStores;
  /** The current placement, on members that are up or leaving. */
  placement: Placement;
  /** The placement once all joins and leaves complete. Its owners already receive writes and repairs. */
  pendingPlacement: Placement;
  /** The members that have left or were removed, if they may have been owners. Changes together with the placement. */
  departures: readonly MemberId[] = [];
  /** When either placement last changed. */
  ringChangedMs = Number.NEGATIVE_INFINITY;
  /** Set once this member has left or been removed. It then serves only its local data. */
  departed: 'left' | 'removed' | undefined;
  /** Set while this store is a reader's copy, which serves no peer. See `read-only-members/reader-role.ts`. */
  isCopyOnly = false;
  /** Whether that copy has had every key of the team at some time. */
  hasCopy = false;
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
    this.access = this.roster.access;
    this.facts = new FactTree(this.roster, this.buckets);
    this.slots = slots ?? new MemberSlots();
    this.heartbeats = new Heartbeats(this.slots);
    this.backlog = new Backlog(kernel, {
      probe: (member, burstMs) => this.prober.probe(member, burstMs),
      hasFailedProbe: (member) => this.detector.hasFailedProbe(member),
    });
    this.detector = new FailureDetector(kernel.config, this.slots, (sentMs) => this.backlog.waitMs(sentMs) > 0);
    this.prober = new Prober(kernel, this.detector, this.backlog);
    this.disconnections = new Disconnections(kernel);
    this.lostStores = new LostStores(kernel, this.self);
    this.placement = new Placement([], team.partitions);
    this.pendingPlacement = this.placement;
  }

  keyRef(bucket: BucketName, key: string): KeyRef {
    return keyRef(bucket, key, this.partitions);
  }

  /** Whether the bucket is last-writer-wins. */
  isLatestOnly(bucket: BucketName): boolean {
    return this.buckets.settings(bucket).resolution === 'lww';
  }

  liveness(member: MemberId): Liveness {
    return member === this.self ? 'alive' : this.detector.liveness(member, this.#kernel.now.nowMs);
  }

  /** Copies on the same machine count as one. */
  machineOf(member: MemberId): MachineId {
    return this.roster.get(member)?.machine ?? member;
  }

  /** The members of `peers` that are currently considered alive. */
  alivePeers(): readonly MemberId[] {
    return this.peers().filter((member) => this.liveness(member) === 'alive');
  }

  /** Whether both the member and this device are active in the team. */
  isPeer(member: MemberId): boolean {
    return this.departed === undefined && this.roster.isMember(member);
  }

  /** Whether the member is active and no reader, so that data may be taken from it. */
  isSource(member: MemberId): boolean {
    return this.roster.isMember(member) && !this.access.isReader(member);
  }

  /** Whether the member has left the ring after a complete handoff. False after a forced leave, or one by 0.8 or earlier. */
  hasHandedOver(member: MemberId): boolean {
    const record = this.roster.get(member);
    return record?.said === 'left' && record.addresses.includes(HANDOVER_MARK);
  }

  /** Whether the member has departed without a handoff. */
  isLost(member: MemberId): boolean {
    return this.departures.includes(member) && !this.hasHandedOver(member);
  }

  /** The other members that take part in replication: all but the readers. */
  peers(): readonly MemberId[] {
    return this.others().filter((member) => !this.access.isReader(member));
  }

  /** The other members that were demoted to readers and have not yet handed over. */
  handingOver(): readonly MemberId[] {
    return this.others().filter((member) => this.access.isHandingOver(member));
  }

  /** The other members, including readers. */
  others(): readonly MemberId[] {
    return this.departed === undefined ? this.roster.members().filter((member) => member !== this.self) : [];
  }

  /** Whether the member is a current or pending primary of the partition, for buckets with `n` copies. */
  isOwner(member: MemberId, partition: PartitionId, n: number | 'all'): boolean {
    return this.placement.isPrimary(member, partition, n) || this.pendingPlacement.isPrimary(member, partition, n);
  }

  /** A key's primaries and fallbacks, in order. */
  preferenceList({ bucket, partition }: KeyRef): PreferenceList {
    return this.placement.preferenceList(partition, this.buckets.settings(bucket).n);
  }

  /** The current and pending primaries of a partition. */
  ownersOf(partition: PartitionId, n: number | 'all'): readonly MemberId[] {
    const now = this.placement.preferenceList(partition, n).primaries;
    const upcoming = this.pendingPlacement.preferenceList(partition, n).primaries;
    return now === upcoming ? now : [...new Set([...now, ...upcoming])];
  }

  /** A partition's owners, then its standbys. A standby may lag, so its lack of a key proves nothing. */
  holdersOf(partition: PartitionId, n: number | 'all'): readonly MemberId[] {
    const [owners, keepers] = [this.ownersOf(partition, n), this.keepers.of(partition, n)];
    const early = this.earlyKeepers.absent.size > this.keepers.absent.size ? this.earlyKeepers.of(partition, n) : [];
    return keepers.length + early.length === 0 ? owners : [...new Set([...owners, ...keepers, ...early])];
  }

  /**
   * Whether this device is a primary of every partition for buckets with `n` copies, and so receives all their writes.
   */
  keepsAll(n: number | 'all'): boolean {
    for (let partition = 0; partition < this.partitions; partition += 1)
      if (!this.placement.isPrimary(this.self, partition, n)) return false;
    return true;
  }

  /** Whether every machine stores every key of the scope, in both the current and the pending ring. */
  isKeptByAll({ n }: Scope): boolean {
    return n === 0 || n >= Math.max(this.placement.machineCount, this.pendingPlacement.machineCount);
  }

  /** The partitions that both members own, in order. With the same view, both compute the same list. */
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

  /** A hash of all inputs to placement. Members with equal hashes agree on who owns what. */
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
    const hash = sha256(writer.finish()).slice(0, WIRE_HASH_BYTES);
    this.#view = { placement, pending: pendingPlacement, revision: buckets.revision, hash };
    return hash;
  }
}
