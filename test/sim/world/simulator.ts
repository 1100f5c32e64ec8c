/** A whole team on virtual time: members, disks and the network between them, from one seed. */
import { classOf } from '../../../p2p/ring/scope.ts';
import { ByteReader } from '../../../p2p/bytes/byte-reader.ts';
import type { CausalContext } from '../../../p2p/causality/causal-context.ts';
import { covers } from '../../../p2p/causality/causal-context.ts';
import type { KeyObject } from '../../../p2p/causality/sibling.ts';
import { liveSiblings } from '../../../p2p/causality/key-object.ts';
import type { NodeConfig } from '../../../p2p/config.ts';
import { DEFAULT_CONFIG } from '../../../p2p/config.ts';
import { encodeTransferState } from '../../../p2p/handoff/pending-transfers-codec.ts';
import { admitMember, signRecord } from '../../../p2p/membership/admission.ts';
import { encodeBucketRecord } from '../../../p2p/membership/bucket-registry.ts';
import { foundTeam } from '../../../p2p/membership/team.ts';
import { EPOCH_ROW } from '../../../p2p/fencing/collection-epoch.ts';
import { BUCKET_ROW } from '../../../p2p/membership/local-member.ts';
import { OWNERSHIP_ROW } from '../../../p2p/handoff/partition-fetcher.ts';
import type { PeerEvent } from '../../../p2p/ports.ts';
import { Placement } from '../../../p2p/ring/placement.ts';
import type { ExportOutcome, Notice } from '../../../p2p/kernel/commands.ts';
import { storedBackups } from '../../../p2p/replica/stored-backup.ts';
import type { Dot, KeyRef, MemberRecord, OwnStatus, Team, WritesOfActor } from '../../../p2p/types.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import { decoded } from '../checkers/decoded.ts';
import { Disk } from '../disk/disk.ts';
import { fakeSigner } from './fake-signer.ts';
import { SimMember } from './member.ts';
import { cloneOf, identityOf, Network } from './network.ts';
import type { SimOptions } from '../plans/options.ts';
import { ALL_NAMES } from '../plans/options.ts';
import { EventQueue } from './queue.ts';
import { SeededRandom } from './random.ts';
import type { Tamper } from '../mutants/tamper.ts';
import type { TraceMode } from './trace.ts';
import { Trace } from './trace.ts';
import { versionName } from '../checkers/version-name.ts';

/** Simulated disks hold few keys, so they are scrubbed every few seconds. */
const SCRUB = { scrubIntervalMs: 500, scrubPauseMs: 5_000 };
const STANDBY_EVERY_MS = 1_500;
const COLLECT_EVERY_MS = 500;
/** Time for a refused peer to receive the reason. */
const REFUSED_AFTER_MS = 500;
const START_OF_TIME_MS = Date.UTC(2026, 0, 1);

interface MetaRow {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** A record of an archived store that is offered for restoring. */
export interface Offered {
  readonly bucket: string;
  readonly key: string;
  readonly backup: ExportOutcome;
}

export interface Watch {
  readonly object: (process: string, ref: KeyRef, bytes: Uint8Array, isHint: boolean) => void;
  /** Called when a disk loses a record, or everything. */
  readonly loss: (process: string, keyId: string | undefined) => void;
  /** Called when a disk drops a key, after a handoff or during tombstone collection. */
  readonly drop: (process: string, keyId: string, object: KeyObject) => void;
  /** Called for each key of a folder that is retired. Writes that exist nowhere else are lost with the folder. */
  readonly takenAway: (keyId: string, known: CausalContext, isElsewhere: (dot: Dot) => boolean) => void;
  /** Called when a store is archived, with the records offered to the user for restoring. */
  readonly aside: (process: string, records: readonly Offered[]) => void;
  readonly notice: (process: string, notice: Notice) => void;
  readonly sent: (process: string, to: string, message: Message) => void;
  /** Called before a member and its disk are removed from the simulation. */
  readonly retiring: (member: SimMember) => void;
  readonly started: (process: string) => void;
  readonly stepped: (process: string, effects: number) => void;
}

/** No-op callbacks, for tests that inspect the team directly. */
export const UNWATCHED: Watch = {
  object: () => undefined,
  loss: () => undefined,
  drop: () => undefined,
  takenAway: () => undefined,
  aside: () => undefined,
  notice: () => undefined,
  sent: () => undefined,
  retiring: () => undefined,
  started: () => undefined,
  stepped: () => undefined,
};

export class Simulator {
  readonly options: SimOptions;
  readonly queue = new EventQueue();
  readonly random: SeededRandom;
  readonly trace: Trace;
  readonly network: Network;
  readonly team: Team;
  /** All members that have joined, whether running or not. */
  readonly members = new Map<string, SimMember>();
  /** Cloned data folders that run alongside their originals. */
  readonly clones = new Map<string, SimMember>();
  readonly machines = new Map<string, string>();
  /** The context and collection time of each collected tombstone, by key. */
  readonly forgotten = new Map<string, { readonly atMs: number; readonly context: CausalContext }[]>();
  /** Earlier versions that were lost with a device, by key and dot. */
  readonly lostVersions = new Set<string>();
  /** Names of retired members. */
  readonly gone = new Set<string>();
  /** Names of members that were ever to become readers. */
  readonly readers = new Set<string>();
  /** The members that the plan demotes to readers, and whether it does so by force. */
  readonly toDemote = new Map<string, boolean>();
  /** True once a member has joined, left, or changed its weight or zone. */
  hasRingChanged = false;
  readonly #founders: readonly MemberRecord[];
  #clones = 0;
  readonly #watch: Watch;
  readonly #tamper: Tamper;

  constructor(options: SimOptions, watch: Watch, tamper: Tamper = {}, mode: TraceMode = 'off') {
    this.options = options;
    this.#watch = watch;
    this.#tamper = tamper;
    this.random = new SeededRandom(options.seed, 'simulator');
    this.trace = new Trace(this.queue, mode);
    this.team = foundTeam({
      name: 'sim',
      partitions: options.partitions,
      founder: ALL_NAMES[0],
      nonce: new Uint8Array(16).fill(options.team ?? 0),
    });
    this.network = new Network(this.queue, this.random.fork('network'), options, {
      isReachable: (process) => this.#isReachable(process),
      introduce: (to, from) => this.#introduce(to, from),
      peer: (process, event) => this.#peer(process, event),
      frame: (to, from, frame) => this.process(to)?.receive(from, frame),
    });
    const names = ALL_NAMES.slice(0, options.members);
    for (const [index, name] of ALL_NAMES.entries())
      this.machines.set(name, options.sharedMachine && index === 1 ? `pc-${ALL_NAMES[0]}` : `pc-${name}`);
    this.#founders = names.map((name) => this.#record(name));
    for (const name of names) this.members.set(name, this.#make(name, 'up'));
  }

  member(name: string): SimMember {
    const member = this.members.get(name);
    if (member === undefined) throw new Error(`there is no ${name}`);
    return member;
  }

  process(name: string): SimMember | undefined {
    return this.members.get(name) ?? this.clones.get(name);
  }

  running(): readonly SimMember[] {
    return [...this.members.values()].filter(({ isRunning }) => isRunning);
  }

  startAll(): void {
    for (const member of this.members.values()) member.start();
  }

  run(ms: number): void {
    this.queue.runUntil(this.queue.nowMs + ms);
  }

  /** True if any member has switched access on or has heard of that. */
  get hasAccess(): boolean {
    return [...this.members.values(), ...this.clones.values()].some(({ team }) => team?.access.isOn === true);
  }

  /** True if any member knows this one as a reader. */
  isReader(name: string): boolean {
    return (
      this.readers.has(name) &&
      [...this.members.values(), ...this.clones.values()].some(({ team }) => team?.access.of(name) === 'reader')
    );
  }

  /** @param inviter The administrator that has admitted the member, if access is on. */
  join(name: string, inviter?: SimMember): void {
    if (this.members.has(name)) return;
    // An invitation lists the current members, and gives a returning device its own last record.
    const introduced =
      inviter?.team?.roster.all() ??
      (this.gone.size === 0 ? this.#founders : this.running()[0]?.node?.core.team.roster.all());
    if (introduced === undefined) return;
    // A returning member gets a new disk.
    const member = this.#make(
      name,
      'joining',
      this.gone.delete(name) ? `${name}.${Math.floor(this.queue.nowMs)}.` : name,
      introduced,
      inviter,
    );
    this.members.set(name, member);
    member.start();
  }

  /** Removes a member and its disk from the simulation. */
  retire(member: SimMember): void {
    this.#watch.retiring(member);
    for (const keyId of member.disk.objects.keys()) this.#loseVersions(member, keyId);
    this.gone.add(member.name);
    member.retire();
    this.members.delete(member.name);
    this.network.remove(member.name);
  }

  /** True if any member has been cloned. */
  get hadClones(): boolean {
    return this.#clones > 0;
  }

  /** The number of data folders cloned so far. */
  get copied(): number {
    return this.#clones;
  }

  /** Copies a member's data folder and starts the copy on another machine. */
  startClone(name: string): void {
    const process = cloneOf(name);
    if (this.clones.has(process)) return;
    const original = this.member(name);
    this.#clones += 1;
    const clone = this.#make(process, 'up', `${process}${this.#clones}.`);
    clone.disk.restore(original.disk.image());
    this.clones.set(process, clone);
    clone.start();
  }

  /**
   * Ends a cloning by discarding one of the two data folders, and any writes that only that folder has. Keeps the
   * original unless it has missed a tombstone collection and the clone has not: the original would then be archived,
   * and losing both folders could destroy the last copy of their data.
   */
  endClone(name: string): void {
    const process = cloneOf(name);
    const clone = this.clones.get(process);
    if (clone === undefined) return;
    clone.crash();
    const member = this.member(name);
    const keepsCopy = this.isBehind(member) && !this.isBehind(clone);
    this.#takeAway(keepsCopy ? member.disk : clone.disk, [keepsCopy ? clone.disk : member.disk]);
    this.clones.delete(process);
    this.network.remove(process);
    if (!keepsCopy) return;
    // Report the original disk as lost first, so that the clone's possibly older state does not count as revived data.
    member.restore(clone.disk.image());
    for (const { ref, bytes } of clone.disk.objects.values()) this.#watch.object(name, ref, bytes, false);
    member.start();
  }

  /** Reports the writes that are lost with this disk. Writes removed by tombstone collection do not count. */
  #takeAway(taken: Disk, inItsPlace: readonly Disk[]): void {
    const others = [
      ...inItsPlace,
      ...[...this.members.values()].map(({ disk }) => disk).filter((disk) => disk !== taken),
    ];
    for (const { ref, bytes } of taken.copies()) {
      const copies = others.flatMap((disk) => disk.copies(ref.id)).map((copy) => decoded(copy.bytes));
      const isElsewhere = (dot: Dot): boolean =>
        this.isForgotten(ref.id, dot) || copies.some(({ context }) => covers(context, dot));
      this.#watch.takenAway(ref.id, decoded(bytes).context, isElsewhere);
    }
  }

  /** True if the disk predates a tombstone collection, and will therefore be archived. */
  isBehind({ disk }: SimMember): boolean {
    const fences = [...this.members.values()].map((member) => horizonOf(member.disk).minEpoch);
    return horizonOf(disk).raised < Math.max(...fences);
  }

  /**
   * True if another member has entered a tombstone collection epoch that this disk has not. The disk will be archived
   * if that epoch is sealed.
   */
  mayFallBehind({ disk }: SimMember): boolean {
    const raised = [...this.members.values()].map((member) => horizonOf(member.disk).raised);
    return horizonOf(disk).raised < Math.max(...raised);
  }

  isProcessBehind(process: string): boolean {
    const member = this.process(process);
    return member !== undefined && this.isBehind(member);
  }

  /** True if, by `byMs`, a tombstone that has this dot or replaced it was collected. */
  isForgotten(keyId: string, dot: Dot, byMs = Infinity): boolean {
    return this.forgotten.get(keyId)?.some(({ atMs, context }) => atMs <= byMs && covers(context, dot)) === true;
  }

  /** A demoted device hands over no earlier version that the owners have seen replaced, and none of its own. */
  #loseVersions(member: SimMember | undefined, keyId: string): void {
    if (member === undefined || !this.readers.has(member.name)) return;
    const current = member.disk.copies(keyId).flatMap(({ bytes }) => decoded(bytes).siblings);
    for (const { dot } of [...current, ...member.disk.versionsOf(keyId)])
      this.lostVersions.add(versionName(keyId, dot));
  }

  #dropped(process: string, keyId: string, object: KeyObject): void {
    const isCollected = this.process(process)?.forgetting.has(keyId) === true && liveSiblings(object).length === 0;
    if (isCollected)
      this.forgotten.set(keyId, [
        ...(this.forgotten.get(keyId) ?? []),
        { atMs: this.queue.nowMs, context: object.context },
      ]);
    this.#watch.drop(process, keyId, object);
  }

  #isReachable(process: string): boolean {
    const member = this.process(process);
    return member !== undefined && member.isRunning && !member.isFrozen;
  }

  /** With access on, a stranger can become a peer later. As the transport does, close its connection so that it redials. */
  #peer(process: string, event: PeerEvent): void {
    const member = this.process(process);
    member?.feed({ kind: 'peer', event });
    if (event.kind === 'connected' && this.hasAccess && member?.team?.isPeer(event.member) === false)
      this.queue.after(REFUSED_AFTER_MS, () => this.network.drop(process, event.member));
  }

  /** On a new connection, a member first presents its identity and admission. */
  #introduce(to: string, from: string): void {
    const roster = this.process(from)?.node?.core.team.roster;
    const identity = identityOf(from);
    if (roster !== undefined)
      this.process(to)?.feed({ kind: 'credentials', from: identity, bytes: roster.credentials(identity) });
  }

  /** @param diskName Must be unique, because actors and boots are named after it. */
  #make(
    process: string,
    firstStatus: OwnStatus,
    diskName = process,
    introduced: readonly MemberRecord[] = this.#founders,
    inviter?: SimMember,
  ): SimMember {
    const { options } = this;
    const name = identityOf(process);
    const random = this.random.fork(diskName);
    const disk = new Disk(diskName, this.queue, random.fork('disk'), options, this.#tamper.disk ?? {});
    disk.onObject = (ref, bytes, isHint) => this.#watch.object(process, ref, bytes, isHint);
    disk.onLoss = (keyId) => this.#watch.loss(process, keyId);
    disk.onDropping = (keyId) => this.#loseVersions(this.process(process), keyId);
    disk.onDrop = (keyId, bytes) => this.#dropped(process, keyId, decoded(bytes));
    // A returning member keeps its first admission, as in `admitJoiner`.
    const known = inviter?.team?.roster.get(name);
    const { machine, admission } = this.#record(name, known?.admission.by ?? inviter?.name);
    const paces = new SeededRandom(options.seed, `pace of ${diskName}`);
    this.network.add(process);
    return new SimMember({
      name: process,
      queue: this.queue,
      random,
      disk,
      trace: this.trace,
      tamper: this.#tamper,
      wallOffsetMs: START_OF_TIME_MS + random.between(-options.clockSkewMs, options.clockSkewMs),
      nodeInit: {
        team: this.team,
        signer: fakeSigner(name),
        config: {
          ...DEFAULT_CONFIG,
          quietAfterMs: options.quietAfterMs,
          dotLease: options.dotLease,
          exchangeIntervalMs: options.exchangeIntervalMs,
          hintBytesMax: options.hintBytesMax,
          batchKeysAtOnce: options.batchKeysAtOnce,
          foldBytes: options.foldBytes,
          batchKeysMax: options.batchKeysMax,
          roundWritesMax: options.roundWritesMax,
          requestTimeoutMaxMs: DEFAULT_CONFIG.requestTimeoutMs,
          ...SCRUB,
          ...collectionConfigOf(options),
          ...standbysOf(options),
        },
        profile: {
          name,
          machine,
          zone: options.zones[name],
          weight: options.weights[name] ?? 1,
          admission,
          firstStatus,
          introduced,
          ...(inviter?.team !== undefined && { statements: inviter.team.access.encode() }),
        },
      },
      remembered: [...this.#settings(), ...(firstStatus === 'up' ? [this.#wholeLedger()] : [])],
      send: (to, frame) => this.network.send(process, to, frame),
      sent: (to, message) => this.#watch.sent(process, to, message),
      broadcast: (frame) => this.network.broadcast(process, frame),
      drop: (peer) => this.network.drop(process, peer),
      stopped: () => this.network.stopped(process),
      // After a cloning, archived writes are not restored, because the clone may have voted for tombstone collection on
      // behalf of both data folders.
      settingAside: (writes) => {
        if (this.hadClones) this.#takeAway(disk, []);
        else this.#watch.aside(process, offeredOf(this.team, disk, writes));
      },
      notice: (notice) => this.#watch.notice(process, notice),
      started: () => {
        this.#watch.started(process);
        if (options.quietAfterMs > 0) this.process(process)?.feed({ kind: 'attended', isAttended: paces.chance(0.25) });
      },
      stepped: (effects) => this.#watch.stepped(process, effects),
    });
  }

  #bucketsWithSettings(): SimOptions['buckets'] {
    return this.options.buckets.filter(({ isUnset }) => isUnset !== true);
  }

  #settings(): readonly MetaRow[] {
    return this.#bucketsWithSettings().map(({ name: bucket, settings }) => {
      const record = { bucket, version: 1, by: this.team.founder, settings };
      return { name: `${BUCKET_ROW}${bucket}`, bytes: encodeBucketRecord(record) };
    });
  }

  /** The ledger of an established team: every founder holds all its partitions. */
  #wholeLedger(): MetaRow {
    const current = new Placement(this.#founders, this.options.partitions);
    const classes = new Map(this.#bucketsWithSettings().map(({ name, settings }) => [name, classOf(settings.n)]));
    return {
      name: OWNERSHIP_ROW,
      bytes: encodeTransferState({ snapshot: { current, pending: current, classes }, transfers: [], isNew: false }),
    };
  }

  #record(name: string, by = this.team.founder): MemberRecord {
    const admission = admitMember(this.team, fakeSigner(by), name, 0);
    const machine = this.machines.get(name) ?? name;
    const { zones, weights } = this.options;
    return signRecord(
      {
        member: name,
        incarnation: 1,
        status: 'up',
        name,
        machine,
        zone: zones[name],
        weight: weights[name] ?? 1,
        addresses: [],
        admission,
      },
      fakeSigner(name),
    );
  }
}

function offeredOf(team: Team, disk: Disk, writes: readonly WritesOfActor[]): readonly Offered[] {
  const backupOf = storedBackups(team, writes);
  return disk.copies().flatMap(({ ref, bytes }) => {
    const backup = backupOf(ref, bytes);
    return backup === undefined || backup.siblings.length === 0 ? [] : [{ bucket: ref.bucket, key: ref.key, backup }];
  });
}

function horizonOf(disk: Disk): { readonly raised: number; readonly minEpoch: number } {
  const [row] = disk.meta(EPOCH_ROW);
  if (row === undefined) return { raised: 0, minEpoch: 0 };
  const reader = new ByteReader(row.bytes);
  return { raised: reader.varint(), minEpoch: reader.varint() };
}

/** With shortened days, members check for collectable tombstones more often. */
function collectionConfigOf({ collectionDayMs, collectionQuietMs }: SimOptions): Partial<NodeConfig> {
  const isShort = collectionDayMs < DEFAULT_CONFIG.dayMs;
  return {
    dayMs: collectionDayMs,
    collectionQuietMs,
    collectionIntervalMs: isShort ? COLLECT_EVERY_MS : DEFAULT_CONFIG.collectionIntervalMs,
  };
}

function standbysOf({ standbyAfterMs, collectionDayMs }: SimOptions): Partial<NodeConfig> {
  if (standbyAfterMs === 0) return { standbyAfterDays: Infinity };
  return { standbyAfterDays: standbyAfterMs / collectionDayMs, standbyIntervalMs: STANDBY_EVERY_MS };
}
