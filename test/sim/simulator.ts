/** A whole team on virtual time: members, disks and the network between them, from one seed. */
import { classOf } from '../../p2p/ring/scope.ts';
import { ByteReader } from '../../p2p/bytes/byte-reader.ts';
import type { CausalContext } from '../../p2p/causality/causal-context.ts';
import { covers } from '../../p2p/causality/causal-context.ts';
import type { KeyObject } from '../../p2p/causality/sibling.ts';
import { liveSiblings } from '../../p2p/causality/key-object.ts';
import type { NodeConfig } from '../../p2p/config.ts';
import { DEFAULT_CONFIG } from '../../p2p/config.ts';
import { encodeLedger } from '../../p2p/handoff/pending-transfers-codec.ts';
import { admitMember, signRecord } from '../../p2p/membership/admission.ts';
import { encodeBucketRecord } from '../../p2p/membership/bucket-registry.ts';
import { foundTeam } from '../../p2p/membership/team.ts';
import { EPOCH_ROW } from '../../p2p/fencing/collection-epoch.ts';
import { BUCKET_ROW } from '../../p2p/membership/local-member.ts';
import { OWNERSHIP_ROW } from '../../p2p/handoff/partition-fetcher.ts';
import { Placement } from '../../p2p/ring/placement.ts';
import type { ExportOutcome, Notice } from '../../p2p/kernel/commands.ts';
import { storedBackups } from '../../p2p/replica/stored-backup.ts';
import type { Dot, KeyRef, MemberRecord, OwnStatus, Team, WritesOfActor } from '../../p2p/types.ts';
import { decoded } from './decoded.ts';
import { Disk } from './disk.ts';
import { asReleased, releasedTamper } from './first-release.ts';
import { fakeSigner } from './fake-signer.ts';
import { SimMember } from './member.ts';
import { cloneOf, identityOf, Network } from './network.ts';
import type { SimOptions } from './options.ts';
import { NAMES } from './options.ts';
import { EventQueue } from './queue.ts';
import { SeededRandom } from './random.ts';
import type { Tamper } from './tamper.ts';
import type { TraceMode } from './trace.ts';
import { Trace } from './trace.ts';

/** A disk of a few keys is looked at every few seconds. */
const SCRUB = { scrubIntervalMs: 500, scrubRestMs: 5_000 };
const REAP_EVERY_MS = 500;
const START_OF_TIME_MS = Date.UTC(2026, 0, 1);

interface MetaRow {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** A key of the store, with what is offered of it. */
export interface Offered {
  readonly bucket: string;
  readonly key: string;
  readonly backup: ExportOutcome;
}

export interface Watch {
  readonly object: (process: string, ref: KeyRef, bytes: Uint8Array, isHint: boolean) => void;
  /** A disk lost a record, or all. */
  readonly loss: (process: string, keyId: string | undefined) => void;
  /** A disk gave up a key that others keep, or a deletion that everybody forgets. */
  readonly drop: (process: string, keyId: string, object: KeyObject) => void;
  /** A folder goes away for good, and with it what it knew of the key that is nowhere else. */
  readonly takenAway: (keyId: string, known: CausalContext, isElsewhere: (dot: Dot) => boolean) => void;
  /** Its store is set aside, and these records of it are offered to people. */
  readonly aside: (process: string, records: readonly Offered[]) => void;
  readonly notice: (process: string, notice: Notice) => void;
  readonly started: (process: string) => void;
  readonly stepped: (process: string, effects: number) => void;
}

/** For those who look at the team themselves. */
export const UNWATCHED: Watch = {
  object: () => undefined,
  loss: () => undefined,
  drop: () => undefined,
  takenAway: () => undefined,
  aside: () => undefined,
  notice: () => undefined,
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
  /** Those who have joined, whether they run or not. */
  readonly members = new Map<string, SimMember>();
  /** Copied data folders that were started beside the original. */
  readonly clones = new Map<string, SimMember>();
  readonly machines = new Map<string, string>();
  /** The contexts of deletions that some member has forgotten, and when it did, by key. */
  readonly forgotten = new Map<string, { readonly atMs: number; readonly context: CausalContext }[]>();
  /** Earlier versions that went with a lost device, by key and dot. */
  readonly lostVersions = new Set<string>();
  /** Names of those who are gone. */
  readonly gone = new Set<string>();
  /** Members have come, gone or changed. */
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
      founder: NAMES[0],
      nonce: new Uint8Array(16).fill(options.team ?? 0),
    });
    this.network = new Network(this.queue, this.random.fork('network'), options, {
      isReachable: (process) => this.#isReachable(process),
      introduce: (to, from) => this.#introduce(to, from),
      peer: (process, event) => this.process(process)?.feed({ kind: 'peer', event }),
      frame: (to, from, frame) => this.process(to)?.receive(from, frame),
    });
    const names = NAMES.slice(0, options.members);
    for (const [index, name] of NAMES.entries())
      this.machines.set(name, options.sharedMachine && index === 1 ? `pc-${NAMES[0]}` : `pc-${name}`);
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

  join(name: string): void {
    if (this.members.has(name)) return;
    // An invite says who is there, and a device that comes back what is known of it.
    const introduced = this.gone.size === 0 ? this.#founders : this.running()[0]?.node?.core.team.roster.all();
    if (introduced === undefined) return;
    // It has another disk then.
    const member = this.#make(
      name,
      'joining',
      this.gone.delete(name) ? `${name}.${Math.floor(this.queue.nowMs)}.` : name,
      introduced,
    );
    this.members.set(name, member);
    member.start();
  }

  /** It is gone, with all that it has. */
  retire(member: SimMember): void {
    this.gone.add(member.name);
    member.retire();
    this.members.delete(member.name);
    this.network.remove(member.name);
  }

  /** It starts again, and is to keep more or less from now on. */
  weigh(name: string, weight: number): void {
    const member = this.members.get(name);
    if (member === undefined) return;
    member.weight = weight;
    if (!member.isRunning) return;
    member.stop();
    member.start();
  }

  /** Some member has run twice. */
  get hadClones(): boolean {
    return this.#clones > 0;
  }

  /** Folders that were copied so far. */
  get copied(): number {
    return this.#clones;
  }

  /** The data folder of a member is copied and started as well, on a machine beside it. */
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
   * One of the two folders goes on: the member's own, unless the team has gone on with the copy, and would
   * have the other set aside. To take both away would be to take the last copy of what they held; what only the
   * one that goes has goes with it.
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
    // First its own disk is lost: what comes in its place may be older, and is nothing that comes back.
    member.restore(clone.disk.image());
    for (const { ref, bytes } of clone.disk.objects.values()) this.#watch.object(name, ref, bytes, false);
    member.start();
  }

  /** Keys that only this disk has. Nobody has to have those that the team has forgotten. */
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

  /** Is the disk from before something that the team has forgotten since? It will be set aside. */
  isBehind({ disk }: SimMember): boolean {
    const fences = [...this.members.values()].map((member) => horizonOf(member.disk).minEpoch);
    return horizonOf(disk).raised < Math.max(...fences);
  }

  /** A reaping that others have raised their horizon for may still be sealed: then this disk turns out to be from before it. */
  mayFallBehind({ disk }: SimMember): boolean {
    const raised = [...this.members.values()].map((member) => horizonOf(member.disk).raised);
    return horizonOf(disk).raised < Math.max(...raised);
  }

  isProcessBehind(process: string): boolean {
    const member = this.process(process);
    return member !== undefined && this.isBehind(member);
  }

  /** Was the deletion of this write, or this deletion, forgotten by then? */
  isForgotten(keyId: string, dot: Dot, byMs = Infinity): boolean {
    return this.forgotten.get(keyId)?.some(({ atMs, context }) => atMs <= byMs && covers(context, dot)) === true;
  }

  #dropped(process: string, keyId: string, object: KeyObject): void {
    const isReaped = this.process(process)?.forgetting.has(keyId) === true && liveSiblings(object).length === 0;
    if (isReaped)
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

  /** A new connection first shows who somebody is, and who let them in. */
  #introduce(to: string, from: string): void {
    const roster = this.process(from)?.node?.core.team.roster;
    const identity = identityOf(from);
    if (roster !== undefined)
      this.process(to)?.feed({ kind: 'credentials', from: identity, bytes: roster.credentials(identity) });
  }

  /** @param diskName No two disks share one: actors and lives are named after it. */
  #make(
    process: string,
    firstStatus: OwnStatus,
    diskName = process,
    introduced: readonly MemberRecord[] = this.#founders,
  ): SimMember {
    const { options } = this;
    const name = identityOf(process);
    const random = this.random.fork(diskName);
    const disk = new Disk(diskName, this.queue, random.fork('disk'), options, this.#tamper.disk ?? {});
    disk.onObject = (ref, bytes, isHint) => this.#watch.object(process, ref, bytes, isHint);
    disk.onLoss = (keyId) => this.#watch.loss(process, keyId);
    disk.onDrop = (keyId, bytes) => this.#dropped(process, keyId, decoded(bytes));
    const { machine, admission } = this.#record(name);
    const isReleased = options.released.includes(name);
    this.network.add(process);
    return new SimMember({
      name: process,
      queue: this.queue,
      random,
      disk,
      trace: this.trace,
      tamper: isReleased ? releasedTamper(this.#tamper) : this.#tamper,
      wallOffsetMs: START_OF_TIME_MS + random.between(-options.clockSkewMs, options.clockSkewMs),
      nodeInit: {
        team: this.team,
        signer: fakeSigner(name),
        config: {
          ...DEFAULT_CONFIG,
          dotLease: options.dotLease,
          exchangeIntervalMs: options.exchangeIntervalMs,
          hintBytesMax: options.hintBytesMax,
          requestTimeoutMaxMs: DEFAULT_CONFIG.requestTimeoutMs,
          ...SCRUB,
          ...reapingOf(options),
        },
        profile: {
          name,
          machine,
          zone: options.zones[name],
          weight: options.weights[name] ?? 1,
          admission,
          firstStatus,
          introduced,
        },
      },
      remembered: [...this.#settings(isReleased), ...(firstStatus === 'up' ? [this.#wholeLedger()] : [])],
      send: (to, frame) => this.network.send(process, to, frame),
      broadcast: (frame) => this.network.broadcast(process, frame),
      drop: (peer) => this.network.drop(process, peer),
      stopped: () => this.network.stopped(process),
      // A copy may have agreed to forget something in the name of both; the folder that is set aside keeps what it has.
      settingAside: (writes) => {
        if (this.hadClones) this.#takeAway(disk, []);
        else this.#watch.aside(process, offeredOf(this.team, disk, writes));
      },
      notice: (notice) => this.#watch.notice(process, notice),
      started: () => this.#watch.started(process),
      stepped: (effects) => this.#watch.stepped(process, effects),
    });
  }

  #settings(isReleased: boolean): readonly MetaRow[] {
    return this.options.buckets.map(({ name: bucket, settings }) => {
      const record = { bucket, version: 1, by: this.team.founder, settings };
      return { name: `${BUCKET_ROW}${bucket}`, bytes: encodeBucketRecord(isReleased ? asReleased(record) : record) };
    });
  }

  /** The founders have been a team for long: each has everything that it is to keep. */
  #wholeLedger(): MetaRow {
    const current = new Placement(this.#founders, this.options.partitions);
    const classes = new Map(this.options.buckets.map(({ name, settings }) => [name, classOf(settings.n)]));
    return {
      name: OWNERSHIP_ROW,
      bytes: encodeLedger({ stand: { current, pending: current, classes }, debts: [], isNew: false }),
    };
  }

  #record(name: string): MemberRecord {
    const admission = admitMember(this.team, fakeSigner(this.team.founder), name, 0);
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

/** Looked for often where days are short. */
function reapingOf({ reapDayMs, reapQuietMs }: SimOptions): Partial<NodeConfig> {
  const isShort = reapDayMs < DEFAULT_CONFIG.dayMs;
  return { dayMs: reapDayMs, reapQuietMs, reapIntervalMs: isShort ? REAP_EVERY_MS : DEFAULT_CONFIG.reapIntervalMs };
}
