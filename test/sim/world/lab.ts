/** A small team built from the simulator's parts, whose members the test starts, stops and wipes directly. */
import assert from 'node:assert/strict';
import { bytesEqual } from '../../../p2p/bytes/bytes.ts';
import type { NodeConfig } from '../../../p2p/config.ts';
import { DEFAULT_CONFIG } from '../../../p2p/config.ts';
import { encodeTransferState } from '../../../p2p/handoff/pending-transfers-codec.ts';
import { OWNERSHIP_ROW } from '../../../p2p/handoff/partition-fetcher.ts';
import type { BatchCommand, Command, Outcome } from '../../../p2p/kernel/commands.ts';
import type { Core } from '../../../p2p/node/core.ts';
import { admitMember, signRecord } from '../../../p2p/membership/admission.ts';
import { encodeBucketRecord } from '../../../p2p/membership/bucket-registry.ts';
import { BUCKET_ROW } from '../../../p2p/membership/local-member.ts';
import { foundTeam } from '../../../p2p/membership/team.ts';
import { Placement } from '../../../p2p/ring/placement.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import { classOf } from '../../../p2p/ring/scope.ts';
import type { BucketSettings, KeyRef, MemberRecord, Team } from '../../../p2p/types.ts';
import { DEFAULT_SETTINGS } from '../../../p2p/buckets.ts';
import { decodeMessage, encodeMessage } from '../../../p2p/wire/codec.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import { Disk, type ReadKind } from '../disk/disk.ts';
import { fakeSigner } from './fake-signer.ts';
import { SimMember } from './member.ts';
import type { Undo } from './network.ts';
import { Network } from './network.ts';
import { QUIET } from '../plans/options.ts';
import { EventQueue } from './queue.ts';
import { SeededRandom } from './random.ts';
import type { Tamper } from '../mutants/tamper.ts';
import { Trace } from './trace.ts';

export const PARTITIONS = 32;
const DISK = { readMs: 1, syncMs: 2 };
const NETWORK = { ...QUIET, latencyMs: 4 };

export interface LabOptions {
  readonly seed?: number;
  /** The established members. */
  readonly up: readonly string[];
  readonly buckets?: Readonly<Record<string, BucketSettings['n']>>;
  /** Whether these buckets have sloppy quorums. */
  readonly sloppy?: boolean;
  /** Start with empty stores, as a founder does, without the ledger row that marks all partitions as fetched. */
  readonly isFounding?: boolean;
  readonly config?: Partial<NodeConfig>;
  readonly partitions?: number;
  /** Time that a query takes for each row. Defaults to 0; LevelDB takes about 0.016. */
  readonly rowMs?: number;
  /** Weights other than the default of 1. */
  readonly weights?: Readonly<Record<string, number>>;
  readonly tampers?: Readonly<Record<string, Tamper>>;
}

type PutOptions = Pick<Extract<Command, { readonly kind: 'put' }>, 'w' | 'sloppy' | 'context' | 'writeId'>;

export class Lab {
  readonly partitions: number;
  readonly queue = new EventQueue();
  readonly network: Network;
  readonly members = new Map<string, SimMember>();
  /** Every key that was written. */
  readonly keys = new Map<string, KeyRef>();
  /** Called for each frame as it arrives. */
  onFrame: (from: string, to: string, message: Message) => void = () => undefined;
  /** Called for each message as it arrives. A `batch` is not passed, but each message in it is. */
  onMessage: (from: string, to: string, message: Message, bytes: number) => void = () => undefined;
  readonly #random: SeededRandom;
  readonly #trace: Trace;
  readonly #team: Team;
  readonly #founding: readonly MemberRecord[];
  readonly #buckets: Readonly<Record<string, BucketSettings['n']>>;
  readonly #sloppy: boolean;
  readonly #config: Partial<NodeConfig>;
  readonly #rowMs: number;
  readonly #isFounding: boolean;
  readonly #weights: Readonly<Record<string, number>>;
  readonly #tampers: Readonly<Record<string, Tamper>>;

  constructor({
    seed = 1,
    up,
    buckets = { notes: 3 },
    sloppy = false,
    isFounding = false,
    config = {},
    partitions = PARTITIONS,
    rowMs = 0,
    weights = {},
    tampers = {},
  }: LabOptions) {
    this.partitions = partitions;
    this.#rowMs = rowMs;
    this.#weights = weights;
    this.#tampers = tampers;
    this.#isFounding = isFounding;
    this.#config = config;
    this.#random = new SeededRandom(seed, 'lab');
    this.#trace = new Trace(this.queue, process.env['TRACE'] === '1' ? 'printed' : 'off');
    this.#buckets = buckets;
    this.#sloppy = sloppy;
    this.#team = foundTeam({ name: 'lab', partitions, founder: 'ada', nonce: new Uint8Array(16) });
    this.network = new Network(this.queue, this.#random.fork('network'), NETWORK, {
      isReachable: (name) => this.members.get(name)?.isRunning ?? false,
      // As in the real transport, a connecting member first presents its credentials.
      introduce: (to, from) => {
        const bytes = this.members.get(from)?.node?.core.team.roster.credentials(from);
        if (bytes !== undefined) this.member(to).feed({ kind: 'credentials', from, bytes });
      },
      peer: (name, event) => this.member(name).feed({ kind: 'peer', event }),
      frame: (to, from, frame) => {
        const message = decodeMessage(frame);
        this.onFrame(from, to, message);
        if (message.kind !== 'batch') this.onMessage(from, to, message, frame.length);
        else for (const one of message.messages) this.onMessage(from, to, one, encodeMessage(one).length);
        this.member(to).receive(from, frame);
      },
    });
    this.#founding = up.map((name) => this.#record(name));
    for (const name of up) this.#add(name, 'up', this.#founding).start();
    this.run(5_000);
  }

  member(name: string): SimMember {
    const member = this.members.get(name);
    if (member === undefined) throw new Error(`there is no ${name}`);
    return member;
  }

  core(name: string): Core {
    const core = this.member(name).node?.core;
    if (core === undefined) throw new Error(`${name} is not running`);
    return core;
  }

  status(name: string): string | undefined {
    return this.core('ada').team.roster.get(name)?.status;
  }

  /** Adds a new device, as if by invitation. */
  join(name: string, inviter = 'ada', isIntroduced: (record: MemberRecord) => boolean = () => true): void {
    this.#add(name, 'joining', this.core(inviter).team.roster.all().filter(isIntroduced)).start();
  }

  /** Crashes the member and wipes its store. */
  wipe(name: string): void {
    const known = this.core(name).team.roster.all();
    this.member(name).crash();
    this.#add(name, 'joining', known);
  }

  /** Crashes the member and restarts it with its initial store. */
  restoreOldest(name: string, isNoticed: boolean): void {
    this.member(name).crash();
    const member = this.#add(name, 'up', this.#founding);
    member.disk.isRestored = isNoticed;
    member.start();
  }

  /** Cuts the member off from all others until the returned function is called. */
  isolate(name: string): Undo {
    return this.network.block([...this.members.keys()].filter((other) => other !== name).map((other) => [name, other]));
  }

  leave(name: string): void {
    this.member(name).execute({ kind: 'leave', force: false }, () => undefined);
    this.run(1);
  }

  run(ms: number): void {
    this.queue.runUntil(this.queue.nowMs + ms);
  }

  /** Runs until `holds` returns true. Fails after `withinMs` of virtual time. */
  until(what: string, holds: () => boolean, withinMs = 60_000): number {
    const startMs = this.queue.nowMs;
    while (!holds()) {
      assert.ok(this.queue.nowMs - startMs < withinMs, `timed out after ${withinMs} ms waiting until ${what}`);
      this.run(50);
    }
    return this.queue.nowMs - startMs;
  }

  ask(name: string, command: Command | BatchCommand): Outcome | undefined {
    let answer: { readonly outcome: Outcome | undefined } | undefined;
    this.member(name).execute(command, (outcome) => {
      answer = { outcome };
    });
    for (let turn = 0; answer === undefined && turn < 100_000; turn += 1) this.run(1);
    return answer?.outcome;
  }

  fill(bucket: string, count: number, by = 'ada'): void {
    for (let index = 0; index < count; index += 1) this.put(bucket, `k${index}`, `${index}`, by);
  }

  put(bucket: string, key: string, text: string, by = 'ada', how: PutOptions = {}): Outcome | undefined {
    const ref = keyRef(bucket, key, this.partitions);
    this.keys.set(ref.id, ref);
    return this.ask(by, {
      kind: 'put',
      bucket,
      key,
      value: new TextEncoder().encode(text),
      contentType: 'text/plain',
      ...how,
    });
  }

  primaries(ref: KeyRef): readonly string[] {
    const core = this.core('ada');
    return core.team.placement.preferenceList(ref.partition, core.team.buckets.settings(ref.bucket).n).primaries;
  }

  holders(ref: KeyRef): readonly string[] {
    return [...this.members.values()].filter(({ disk }) => disk.objects.has(ref.id)).map(({ name }) => name);
  }

  /** Rows that the members' current disks have read; see `Disk.rowsRead`. */
  rowsRead(...kinds: readonly ReadKind[]): number {
    return [...this.members.values()].reduce((sum, { disk }) => sum + disk.rowsRead(...kinds), 0);
  }

  /** The first difference between primaries, which should hold equal bytes. */
  difference(): string | undefined {
    for (const ref of this.keys.values()) {
      const copies = this.primaries(ref).map(
        (name) => [name, this.member(name).disk.objects.get(ref.id)?.bytes] as const,
      );
      const [, first] = copies[0] ?? [];
      const other = copies.find(([, bytes]) => first === undefined || bytes === undefined || !bytesEqual(first, bytes));
      if (other !== undefined) return `${ref.id.replace('\0', '/')} differs at ${other[0]}`;
    }
    return undefined;
  }

  /** Describes a key held by a member that is not one of its primaries. */
  stray(): string | undefined {
    for (const ref of this.keys.values()) {
      const stray = this.holders(ref).find((name) => !this.primaries(ref).includes(name) && this.status(name) === 'up');
      if (stray !== undefined) return `${stray} has a surplus copy of ${ref.key}`;
    }
    return undefined;
  }

  #add(name: string, firstStatus: 'up' | 'joining', introduced: readonly MemberRecord[]): SimMember {
    const random = this.#random.fork(name);
    const disk = new Disk(name, this.queue, random.fork('disk'), { ...DISK, rowMs: this.#rowMs }, {});
    const { admission } = this.#record(name);
    const member = new SimMember({
      name,
      queue: this.queue,
      random,
      disk,
      trace: this.#trace,
      tamper: this.#tampers[name] ?? {},
      wallOffsetMs: Date.UTC(2026, 0, 1),
      nodeInit: {
        team: this.#team,
        signer: fakeSigner(name),
        config: {
          ...DEFAULT_CONFIG,
          exchangeIntervalMs: 3_000,
          requestTimeoutMaxMs: DEFAULT_CONFIG.requestTimeoutMs,
          ...this.#config,
        },
        profile: {
          name,
          machine: `pc-${name}`,
          zone: undefined,
          weight: this.#weightOf(name),
          admission,
          firstStatus,
          introduced,
        },
      },
      remembered: firstStatus === 'up' && !this.#isFounding ? this.#remembered() : [],
      send: (to, frame) => this.network.send(name, to, frame),
      broadcast: (frame) => this.network.broadcast(name, frame),
      drop: (peer) => this.network.drop(name, peer),
      stopped: () => this.network.stopped(name),
      notice: () => undefined,
      stepped: () => undefined,
    });
    this.members.set(name, member);
    this.network.add(name);
    return member;
  }

  /** The initial metadata rows: the bucket settings, and a ledger with no pending transfers. */
  #remembered(): readonly { readonly name: string; readonly bytes: Uint8Array }[] {
    const current = new Placement(this.#founding, this.partitions);
    const classes = new Map(Object.entries(this.#buckets).map(([bucket, n]) => [bucket, classOf(n)]));
    const settings = Object.entries(this.#buckets).map(([bucket, n]) => ({
      name: `${BUCKET_ROW}${bucket}`,
      bytes: encodeBucketRecord({
        bucket,
        version: 1,
        by: 'ada',
        settings: { ...DEFAULT_SETTINGS, n, sloppy: this.#sloppy },
      }),
    }));
    return [
      ...settings,
      {
        name: OWNERSHIP_ROW,
        bytes: encodeTransferState({ snapshot: { current, pending: current, classes }, transfers: [], isNew: false }),
      },
    ];
  }

  #record(name: string): MemberRecord {
    const admission = admitMember(this.#team, fakeSigner('ada'), name, 0);
    return signRecord(
      {
        member: name,
        incarnation: 1,
        status: 'up',
        name,
        machine: `pc-${name}`,
        zone: undefined,
        weight: this.#weightOf(name),
        addresses: [],
        admission,
      },
      fakeSigner(name),
    );
  }

  #weightOf(name: string): number {
    return this.#weights[name] ?? 1;
  }
}
