/**
 * This member's place in the team: its own record, what it believes of the others, the ring that
 * follows from both, and who seems alive.
 *
 *     joining ──everything that it is to keep is here──► up
 *     leaving ──everything that it keeps is elsewhere──► left     see departures.ts
 */
import { INCARNATION_MAX, MEMBER_NAME_BYTES_MAX, RENAMINGS_A_BOOT } from '../bounds.ts';
import { utf8Encode } from '../bytes/utf8.ts';
import type { Outcome, Refusal } from '../kernel/commands.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { chooseSeed } from '../ring/seed-choice.ts';
import type {
  Admission,
  BucketName,
  Liveness,
  MachineId,
  MemberId,
  MemberRecord,
  MemberStatus,
  OwnStatus,
  Removal,
} from '../types.ts';
import { signRecord } from './admission.ts';
import type { BucketRecord } from './bucket-registry.ts';
import { decodeBucketRecord, encodeBucketRecord } from './bucket-registry.ts';
import { decodeEach } from './decode-each.ts';
import { Departures } from './departures.ts';
import type { DurableChange } from './durable-changes.ts';
import { DurableChanges } from './durable-changes.ts';
import { addressesToTell } from './listen-addresses.ts';
import { KeptNews } from './kept-news.ts';
import { decodeRecord, encodeRecord } from './member-record.ts';
import type { PeerStatsSnapshot, PeerStats } from './peer-stats.ts';
import { isPersonName } from './person-name.ts';
import { PlacementUpdater } from './placement-updater.ts';
import type { TeamState } from './team-state.ts';

/** The part of its record that a member decides itself. */
export interface OwnProfile {
  readonly name: string;
  /** The person who works at it; absent = it does not say. */
  readonly person?: string | undefined;
  readonly machine: MachineId;
  readonly zone: string | undefined;
  readonly weight: number;
  readonly admission: Admission;
  /** The founder is up at once; everybody else first fetches what it is to keep. */
  readonly firstStatus: OwnStatus;
  /** Records learnt at joining, for the first start. */
  readonly introduced: readonly MemberRecord[];
}

export interface MemberSnapshot extends PeerStatsSnapshot {
  readonly record: MemberRecord;
  readonly liveness: Liveness;
  readonly heartbeat: number;
  /** Ms since it was last heard, `undefined` = never, or this member. */
  readonly lastHeardMs: number | undefined;
  readonly partitionsOwned: number;
  readonly address: string | undefined;
}

export type Naming = Pick<OwnProfile, 'name' | 'person'>;

/** The place of this member in its team. */
export interface MemberStanding {
  readonly status: MemberStatus;
  /** The removal of this member; `undefined` also when its inviter was out before it let this member in. */
  readonly removal: Removal | undefined;
  /** Members that are connected now. */
  readonly connected: number;
}

export interface MemberParts {
  readonly peerStats: PeerStats;
  /** The least incarnation that this run may sign. */
  readonly firstIncarnation: () => number;
  /** A record of this member came back that its store has not signed. */
  readonly recordSeen: (incarnation: number) => void;
  /** The store turns out not to have what it had. */
  readonly lost: () => void;
}

/** Names of the meta rows that a node keeps. */
export const MEMBER_ROW = 'member/';
export const BUCKET_ROW = 'bucket/';

export class LocalMember {
  readonly departures: Departures;
  readonly #durable: DurableChanges;
  readonly #news: KeptNews;
  readonly #placement: PlacementUpdater;
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #parts: MemberParts;
  #profile: OwnProfile;
  #renamings = 0;
  #isCompleting = false;
  /** Words of this member about itself that wait for the disk. */
  #declaring = 0;
  readonly #addresses = new Map<MemberId, string>();
  #listen: readonly string[] = [];
  /** The status that this device declares, whatever older records of it come back. */
  #status: OwnStatus;

  constructor(kernel: Kernel, team: TeamState, profile: OwnProfile, parts: MemberParts) {
    this.#kernel = kernel;
    this.#team = team;
    this.#parts = parts;
    this.#profile = profile;
    this.#status = profile.firstStatus;
    this.#durable = new DurableChanges(kernel);
    this.#news = new KeptNews(kernel, () => this.#durable.isBusy || this.#declaring > 0);
    this.#placement = new PlacementUpdater(kernel, team);
    this.departures = new Departures(kernel, team, {
      status: () => this.#status,
      declare: (status) => this.#declare(status),
      declareLeft: (done) => this.#declareDurably('left', () => true, done),
      changed: (news) => this.#changed(news),
      change: (make, done) => this.#durable.change(make, done),
      rowOf,
    });
  }

  /** @param remembered Meta rows of an earlier run, checked like a stranger's. */
  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    const { self } = this.#team;
    const rows = (kind: string): readonly Uint8Array[] =>
      remembered.filter(({ name }) => name.startsWith(kind)).map(({ bytes }) => bytes);
    const records = decodeEach(this.#kernel, self, rows(MEMBER_ROW), decodeRecord);
    for (const record of decodeEach(this.#kernel, self, rows(BUCKET_ROW), decodeBucketRecord))
      this.#team.buckets.merge(record);
    // Records of this device that others remember say nothing of what is on its disk now.
    const own = records.find(({ member }) => member === self);
    this.#status = own?.said ?? this.#profile.firstStatus;
    this.#listen = addressesToTell(own?.addresses ?? []);
    this.#team.roster.offer(records);
    this.#changed(this.#team.roster.offer(this.#profile.introduced));
    for (const member of this.#team.peers()) this.#team.detector.heardOf(member, this.#kernel.now.nowMs);
    if (this.#team.departed === undefined) this.#declare(this.#status);
  }

  /** Merges records that somebody sent; unauthentic ones are dropped. */
  offer(records: readonly MemberRecord[]): void {
    const news = this.#team.roster.offer(records);
    const own = news.find(({ member }) => member === this.#team.self);
    if (news.length > 0) this.#changed(news);
    if (own !== undefined && this.#team.departed === undefined) this.#contradict(own);
  }

  /**
   * Others know more of this device than its store does: the store was lost, or put back from an
   * older copy. It says what it is, and fetches everything before it answers for it.
   */
  #contradict({ incarnation }: MemberRecord): void {
    this.#parts.recordSeen(incarnation);
    this.#declare(this.#status);
    this.#parts.lost();
  }

  offerBucket(record: BucketRecord): void {
    const { buckets } = this.#team;
    if (buckets.merge(record)) this.#keepBucket(buckets.get(record.bucket) ?? record);
  }

  /** @param propose Settings over those that are known. @param done Is given those that are kept, or why none are. */
  changeBucket(
    bucket: BucketName,
    propose: () => BucketRecord | undefined,
    done: (kept: BucketRecord | Refusal | undefined) => void,
  ): void {
    const { buckets } = this.#team;
    let kept: BucketRecord | undefined;
    const make = (): DurableChange | undefined => {
      const [known, record, row] = [buckets.get(bucket), propose(), `${BUCKET_ROW}${bucket}`];
      return (
        record && {
          row,
          bytes: encodeBucketRecord(record),
          isCurrent: () => buckets.get(bucket) === known,
          tell: () => {
            kept = buckets.merge(record) ? record : undefined;
            if (kept !== undefined) this.#news.replaced(row);
          },
        }
      );
    };
    this.#durable.change(make, (refusal) => done(refusal ?? kept));
  }

  #keepBucket(record: BucketRecord): void {
    this.#news.keep(`${BUCKET_ROW}${record.bucket}`, encodeBucketRecord(record));
  }

  /** Peers reach us elsewhere now. */
  moved(listened: readonly string[]): void {
    const own = this.#team.roster.get(this.#team.self);
    const addresses = addressesToTell(listened);
    if (own === undefined || this.#team.departed !== undefined || own.addresses.join(' ') === addresses.join(' '))
      return;
    this.#listen = addresses;
    this.#declare(this.#status);
  }

  /** Says what it is called now; what it says already is not said again. */
  rename({ name, person }: Naming): Outcome {
    if (!isFit(name, person))
      return { kind: 'bad-request', code: 'BAD_REQUEST', message: 'no name of a device or of a person' };
    if (name === this.#profile.name && person === this.#profile.person) return { kind: 'renamed' };
    if (this.#renamings >= RENAMINGS_A_BOOT)
      return {
        kind: 'overloaded',
        message: 'the name was changed too often since the start; start this member again first',
      };
    this.#renamings += 1;
    this.#profile = { ...this.#profile, name, person };
    if (this.#team.departed === undefined) this.#declare(this.#status);
    return { kind: 'renamed' };
  }

  address(member: MemberId, address: string): void {
    this.#addresses.set(member, address);
  }

  /** Joining ends once this member has fetched everything that it is to keep. */
  complete(): void {
    if (this.#status !== 'joining' || this.#team.departed !== undefined || this.#isCompleting) return;
    this.#isCompleting = true;
    this.#declareDurably(
      'up',
      () => this.#status === 'joining',
      () => {
        this.#isCompleting = false;
      },
    );
  }

  get status(): MemberStatus {
    return this.#team.departed ?? this.#status;
  }

  standing(): MemberStanding {
    const connected = this.#team.roster.all().filter(({ member }) => this.#team.detector.isConnected(member)).length;
    return { status: this.status, removal: this.#team.roster.get(this.#team.self)?.removal, connected };
  }

  snapshot(): readonly MemberSnapshot[] {
    const owned = this.#owned();
    return this.#team.roster.all().map((record) => {
      const isSelf = record.member === this.#team.self;
      const heardMs = isSelf ? undefined : this.#team.detector.lastHeardMs(record.member);
      return {
        record,
        liveness: this.#team.liveness(record.member),
        heartbeat: this.#team.heartbeats.of(record.member),
        lastHeardMs: heardMs === undefined ? undefined : Math.max(0, this.#kernel.now.nowMs - heardMs),
        partitionsOwned: owned.get(record.member) ?? 0,
        ...this.#parts.peerStats.of(record.member),
        address: isSelf ? this.#listen[0] : (this.#addresses.get(record.member) ?? record.addresses[0]),
      };
    });
  }

  #owned(): ReadonlyMap<MemberId, number> {
    const owned = new Map<MemberId, number>();
    for (let partition = 0; partition < this.#team.partitions; partition += 1) {
      for (const member of this.#team.placement.preferenceList(partition, 3).primaries) {
        owned.set(member, (owned.get(member) ?? 0) + 1);
      }
    }
    return owned;
  }

  /** Signs a newer record of this member: nobody else can. */
  #declare(status: OwnStatus): void {
    this.#status = status;
    const record = this.#sign(status);
    this.#team.roster.offer([record]);
    this.#changed([record]);
  }

  /**
   * Nobody hears of it before it is durable: started again, this member would say something else. What
   * it said of itself meanwhile is later, and then it is said anew, if it is still to be said.
   */
  #declareDurably(status: OwnStatus, isStillSo: () => boolean, done: (isDurable: boolean) => void): void {
    const record = this.#sign(status);
    this.#declaring += 1;
    const { row: name, bytes } = rowOf(record);
    this.#kernel.commit([{ kind: 'meta', name, bytes }], ({ ok }) => {
      this.#declaring -= 1;
      const known = this.#team.roster.get(this.#team.self);
      if (!ok || this.#team.departed !== undefined || !isStillSo()) {
        done(false);
      } else if (known !== undefined && known.incarnation >= record.incarnation) {
        this.#declareDurably(status, isStillSo, done);
      } else {
        this.#status = status;
        this.#team.roster.offer([record]);
        this.#changed([record]);
        done(true);
      }
    });
  }

  #sign(status: OwnStatus): MemberRecord {
    const { name, person, machine, zone, weight, admission } = this.#profile;
    const known = this.#team.roster.get(this.#team.self);
    const incarnation = Math.min(
      INCARNATION_MAX,
      Math.max((known?.incarnation ?? 0) + 1, this.#parts.firstIncarnation()),
    );
    // Chosen once: another one would move all that this member keeps.
    const seed = known === undefined ? this.#chooseSeed() : (known.seed ?? 0);
    const given = { ...(person !== undefined && { person }), ...(seed > 0 && { seed }) };
    return signRecord(
      {
        member: this.#team.self,
        incarnation,
        status,
        name,
        machine,
        zone,
        weight,
        ...given,
        addresses: this.#listen,
        admission,
      },
      this.#team.signer,
    );
  }

  #chooseSeed(): number {
    const { machine, zone, weight } = this.#profile;
    const others = this.#team.roster.all().filter(({ status }) => status === 'up' || status === 'joining');
    return chooseSeed(others, { member: this.#team.self, machine, zone, weight }, this.#team.partitions);
  }

  #changed(news: readonly MemberRecord[]): void {
    if (news.some(({ status }) => status === 'removed')) this.#team.lostStores.expectRemoval();
    for (const record of news) {
      const { member, status, incarnation } = record;
      const { row, bytes } = rowOf(record);
      this.#news.keep(row, bytes);
      this.#kernel.emit({ kind: 'trace', event: { kind: 'member', member, status, incarnation } });
      if (status === 'removed' && this.#team.detector.isConnected(member)) this.departures.tell(member);
      if (member !== this.#team.self && this.#team.detector.lastHeardMs(member) === undefined) {
        this.#team.detector.heardOf(member, this.#kernel.now.nowMs);
      }
    }
    this.#team.departed = this.#standingOut();
    this.#placement.update(news.some(({ member }) => member === this.#team.self));
    const peers = this.#team
      .peers()
      .map((member) => ({ member, addresses: this.#team.roster.get(member)?.addresses ?? [] }));
    this.#kernel.emit({ kind: 'introduce', peers });
    this.#kernel.notify(() => ({ kind: 'members' }));
  }

  /** To leave is this device's own to say, as its disk has it; others may hold an older word of it. */
  #standingOut(): 'left' | 'removed' | undefined {
    if (this.#team.roster.get(this.#team.self)?.status === 'removed') return 'removed';
    return this.#status === 'left' ? 'left' : undefined;
  }
}

function rowOf(record: MemberRecord): Pick<DurableChange, 'row' | 'bytes'> {
  return { row: `${MEMBER_ROW}${record.member}`, bytes: encodeRecord(record) };
}

function isFit(name: string, person: string | undefined): boolean {
  return utf8Encode(name).length <= MEMBER_NAME_BYTES_MAX && (person === undefined || isPersonName(person));
}
