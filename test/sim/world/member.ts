/**
 * One simulated machine: a disk that outlives its processes, its own clocks and, while running, the real `Node`. It
 * performs effects as `p2p/node/driver.ts` does with the real ports.
 *
 *     pause    the process is frozen; its events are queued and delivered late
 *     suspend  the machine is frozen; its connections close and its monotonic clock stops
 */
import type { BatchCommand, Command, KeyCommand, Notice, Outcome } from '../../../p2p/kernel/commands.ts';
import type { Effect, Event, Now, StoreFailure } from '../../../p2p/kernel/events.ts';
import { FULL_READS_PER_PEER } from '../../../p2p/node/wave-sizes.ts';
import type { NodeInit } from '../../../p2p/node/node.ts';
import { Node, REMEMBERED_ROWS } from '../../../p2p/node/node.ts';
import { OWNERSHIP_ROW } from '../../../p2p/handoff/partition-fetcher.ts';
import type { TeamState } from '../../../p2p/membership/team-state.ts';
import type { StoredHint } from '../../../p2p/ports.ts';
import { decodeMessage, encodeMessage } from '../../../p2p/wire/codec.ts';
import type { Access, WritesOfActor } from '../../../p2p/types.ts';
import { PARTS_BUCKET } from '../../../p2p/buckets.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import { isBatchable } from '../../../p2p/wire/message.ts';
import type { RingMember } from '../../../p2p/ring/ring-member.ts';
import type { Disk } from '../disk/disk.ts';
import type { DiskImage } from '../disk/disk-image.ts';
import type { EventQueue } from './queue.ts';
import type { SeededRandom } from './random.ts';
import type { Tamper } from '../mutants/tamper.ts';
import type { Trace } from './trace.ts';
import { demand, Violation } from '../checkers/violation.ts';

export interface MemberInit {
  /** The process name. It equals the member's name, except for a clone. */
  readonly name: string;
  readonly queue: EventQueue;
  readonly random: SeededRandom;
  readonly disk: Disk;
  readonly trace: Trace;
  readonly tamper: Tamper;
  readonly wallOffsetMs: number;
  readonly nodeInit: Omit<NodeInit, 'identity' | 'random' | 'remembered'>;
  readonly remembered: NodeInit['remembered'];
  readonly send: (to: string, frame: Uint8Array) => void;
  readonly sent?: (to: string, message: Message) => void;
  readonly broadcast: (frame: Uint8Array) => void;
  readonly drop: (peer: string) => void;
  readonly stopped: () => void;
  /** Called when the store is archived because it predates a tombstone collection. */
  readonly settingAside?: (writes: readonly WritesOfActor[]) => void;
  readonly notice: (notice: Notice) => void;
  /** Called after each start. */
  readonly started?: () => void;
  /** Called with the number of effects of each step. */
  readonly stepped: (effects: number) => void;
}

/** Receives `undefined` if the process ended before replying. */
type Answer = (outcome: Outcome | undefined) => void;

export interface Request<C = Command | BatchCommand> {
  readonly command: C;
  readonly answer: Answer;
}

/** A reply may come this long after the request's timeout, because steps run one at a time. */
const SLACK_MS = 50;
/** Time to archive a store and open an empty one. */
const SET_ASIDE_MS = 20;
const DEFAULT_TIMEOUT_MS = 5_000;
/** How long a put without its own timeout may wait behind its member's batches (SC-205). */
const QUEUED_MS_MAX = 30_000;

export class SimMember {
  readonly name: string;
  readonly disk: Disk;
  node: Node | undefined;
  /** The member's view of its team. A stopped member keeps its last view. */
  team: TeamState | undefined;
  /** Keys whose tombstones this member is about to delete, after all members have voted for it. */
  readonly forgetting = new Set<string>();
  /** The changes of weight and zone since the first start. */
  #place: Partial<Pick<RingMember, 'weight' | 'zone'>> = {};
  readonly #init: MemberInit;
  readonly #answers = new Map<number, Answer>();
  readonly #answered = new Set<number>();
  readonly #backlog: (readonly Event[])[] = [];
  /** The keys of all batches so far. An import counts once for each of its timeouts. */
  readonly #batchKeys = { sent: 0, answered: 0 };
  #token = 0;
  #boot = 0;
  #wake = 0;
  #wakeAtMs: number | undefined;
  #wallOffsetMs: number;
  /** The largest offset that clock jumps have ever given the wall clock. */
  strayedMs = 0;
  /** True if the store was wiped, so the member must join again. */
  #isAfresh = false;
  /** The access log when the store was last wiped. The team's credentials carry it, and outlive the store. */
  #statements: Uint8Array | undefined;
  #isOriginal = true;
  #isRetired = false;
  #frozenSinceMs: number | undefined;
  #thawedMs = 0;
  #queuedUntilMs = Number.NEGATIVE_INFINITY;
  /** Time that the monotonic clock missed while the machine was suspended. */
  #lagMs = 0;

  constructor(init: MemberInit) {
    this.#init = init;
    this.name = init.name;
    this.disk = init.disk;
    this.#wallOffsetMs = init.wallOffsetMs;
  }

  /** True if the disk was never wiped or restored. */
  get isOriginal(): boolean {
    return this.#isOriginal;
  }

  /** True if the member has lost its disk and joined the ring again. */
  get isAfresh(): boolean {
    return this.#isAfresh;
  }

  get isRunning(): boolean {
    return this.node !== undefined;
  }

  /** The number of starts. */
  get boots(): number {
    return this.#boot;
  }

  get isFrozen(): boolean {
    return this.#frozenSinceMs !== undefined;
  }

  /** The member's access in its own view. */
  get access(): Access {
    return this.team?.access.of(this.team.self) ?? 'admin';
  }

  /** The changes that the device has kept since a demotion. */
  get kept(): readonly StoredHint[] {
    return [...(this.disk.hints.get(this.#init.nodeInit.signer.member)?.values() ?? [])];
  }

  start(): void {
    if (this.node !== undefined || this.#isRetired) return;
    const { disk, nodeInit, random, remembered, trace } = this.#init;
    this.#boot += 1;
    const identity = disk.open();
    trace.add(this.name, `starts as ${identity.actor} from ${identity.nextCounter}`);
    const profile = {
      ...nodeInit.profile,
      ...(this.#isAfresh && { firstStatus: 'joining' as const }),
      ...(this.#statements !== undefined && { statements: this.#statements }),
      ...this.#place,
    };
    const node = new Node({
      ...nodeInit,
      profile,
      identity,
      random: random.fork(`boot ${this.#boot}`),
      remembered: [
        ...disk.meta(...REMEMBERED_ROWS),
        ...remembered.filter(({ name }) => !this.#isAfresh || name !== OWNERSHIP_ROW),
      ],
    });
    this.node = node;
    this.team = node.core.team;
    node.core.kernel.isWatched = true;
    this.#init.tamper.node?.(node);
    this.#watchForgetting(node);
    this.#watchBacklog(node);
    this.#perform(node.start(this.now()));
    this.#init.started?.();
  }

  /** Kills the process without a clean shutdown. Issued writes survive. */
  crash(): void {
    if (this.node === undefined) return;
    this.#init.trace.add(this.name, 'crashes');
    this.disk.crash();
    this.#end();
  }

  /** Stops the member permanently and wipes its disk. */
  retire(): void {
    this.#isRetired = true;
    this.restore(undefined);
  }

  /** Loses all unsynced writes except a random prefix. */
  losePower(): void {
    if (this.node === undefined) return;
    this.#init.trace.add(this.name, 'loses power');
    this.disk.losePower();
    this.#end();
  }

  /** Stops the process and replaces its disk with `image`, or with an empty disk. */
  restore(image: DiskImage | undefined): void {
    this.#init.trace.add(this.name, image === undefined ? 'loses its disk' : 'gets an old disk back');
    this.disk.restore(image);
    if (this.isRunning) this.#end();
    if (image === undefined && this.team?.access.isOn === true) this.#statements = this.team.access.encode();
    this.#isAfresh ||= image === undefined;
    this.#isOriginal = false;
  }

  freeze(): void {
    this.#frozenSinceMs ??= this.#init.queue.nowMs;
  }

  /** @param isSuspended True if the monotonic clock was stopped as well. */
  thaw(isSuspended: boolean): void {
    if (this.#frozenSinceMs === undefined) return;
    const { nowMs } = this.#init.queue;
    if (isSuspended) this.#lagMs += nowMs - this.#frozenSinceMs;
    this.#frozenSinceMs = undefined;
    this.#thawedMs = nowMs;
    for (const events of this.#backlog.splice(0)) this.feed(...events);
  }

  jump(byMs: number): void {
    this.#wallOffsetMs += byMs;
    this.strayedMs = Math.max(this.strayedMs, Math.abs(this.#wallOffsetMs - this.#init.wallOffsetMs));
  }

  /** Changes the weight or zone, and restarts the member if it is running. */
  move(place: Partial<Pick<RingMember, 'weight' | 'zone'>>): void {
    this.#place = { ...this.#place, ...place };
    if (!this.isRunning) return;
    this.stop();
    this.start();
  }

  /** Shuts down cleanly. */
  stop(): void {
    if (this.node === undefined) return;
    this.#init.trace.add(this.name, 'stops');
    this.disk.close();
    this.#end();
  }

  execute(command: Command | BatchCommand, answer: Answer): void {
    this.executeAll([{ command, answer }]);
  }

  /** Handles the requests in one step, as the driver does with those of one turn. */
  executeAll(requests: readonly Request[]): void {
    this.feed(...requests.map((request) => this.#admit(request)));
  }

  receive(from: string, frame: Uint8Array): void {
    const message = this.#tampered(decodeMessage(frame));
    if (message !== undefined) this.feed({ kind: 'message', from, message });
  }

  /** Handles the events in one step. */
  feed(...events: readonly Event[]): void {
    const { node } = this;
    if (node !== undefined && this.isFrozen) {
      this.#backlog.push(events);
      return;
    }
    const { tamper } = this.#init;
    const changed = tamper.event === undefined ? events : events.flatMap((event) => tamper.event?.(event) ?? []);
    if (node === undefined || changed.length === 0) return;
    for (const event of changed) this.#init.trace.event(this.name, event);
    let effects: readonly Effect[];
    try {
      effects = node.stepAll(changed, this.now());
    } catch (error) {
      if (error instanceof Violation) throw error;
      throw new Violation(
        'no step throws',
        `${this.name} at ${changed[0]?.kind}: ${error instanceof Error ? error.stack : String(error)}`,
      );
    }
    this.#init.stepped(effects.length);
    this.#perform(effects);
  }

  now(): Now {
    const { nowMs } = this.#init.queue;
    const now = { nowMs: nowMs - this.#lagMs + this.#boot * 1_000_000, wallMs: Math.floor(nowMs + this.#wallOffsetMs) };
    return this.#init.tamper.now?.(now) ?? now;
  }

  #watchForgetting({ repair: { votes } }: Node): void {
    const dropKey = votes.dropKey.bind(votes);
    votes.dropKey = (ref, hash, done) => {
      this.forgetting.add(ref.id);
      dropKey(ref, hash, (isDropped, isGone) => {
        this.forgetting.delete(ref.id);
        done(isDropped, isGone);
      });
    };
  }

  #watchBacklog({ core: { team } }: Node): void {
    const waitMs = team.backlog.waitMs.bind(team.backlog);
    team.backlog.waitMs = (...given) => {
      const ms = waitMs(...given);
      if (ms > 0) this.#queuedUntilMs = Math.max(this.#queuedUntilMs, this.#init.queue.nowMs + ms);
      return ms;
    };
  }

  #admit({ command, answer }: Request): Event {
    this.#token += 1;
    const token = this.#token;
    if (command.kind !== 'batch') {
      this.#answers.set(token, answer);
      this.#expect(token, command, () => timeoutOf(command));
      return { kind: 'client', token, command };
    }
    const slots = command.commands.map((one) => Math.ceil(timeoutOf(one) / DEFAULT_TIMEOUT_MS));
    const total = command.commands.reduce((sum, one, at) => sum + slots[at]! * this.#placesOf(one), 0);
    const before = this.#batchKeys.answered;
    this.#batchKeys.sent += total;
    this.#answers.set(token, (outcome) => {
      this.#batchKeys.answered += total;
      answer(outcome);
    });
    // A key's timeout begins when the key starts, which may be after all keys of the batches that overlap with its own.
    const rounds = (): number =>
      Math.ceil((this.#batchKeys.sent - before) / this.#init.nodeInit.config.batchKeysAtOnce);
    this.#expect(token, command, () => (rounds() + Math.max(1, ...slots) - 1) * DEFAULT_TIMEOUT_MS);
    return { kind: 'client', token, command };
  }

  /** How many of `batchKeysAtOnce` a key takes at most. A read of a key that is stored elsewhere takes several. */
  #placesOf({ kind, bucket, key }: KeyCommand): number {
    const { team } = this;
    if (team === undefined || kind === 'put' || kind === 'import') return 1;
    if (team.preferenceList(team.keyRef(bucket, key)).primaries.includes(team.self)) return 1;
    return Math.ceil(this.#init.nodeInit.config.batchKeysAtOnce / FULL_READS_PER_PEER);
  }

  /**
   * Requires a reply within the limit. For a frozen machine, the limit restarts when it thaws. For a put with the
   * default timeout, it restarts when the backlog of its member's batches ends.
   */
  #expect(token: number, command: Request['command'], limit: () => number): void {
    const keys = command.kind === 'batch' ? command.commands : [command];
    const mayQueue = keys.some((one) => one.kind === 'put' && one.timeoutMs === undefined);
    const { requestTimeoutMaxMs } = this.#init.nodeInit.config;
    const queuedMsMax = mayQueue ? Math.min(QUEUED_MS_MAX, requestTimeoutMaxMs - DEFAULT_TIMEOUT_MS) : 0;
    const sentMs = this.#init.queue.nowMs;
    const look = (): void => {
      if (!this.#answers.has(token)) return;
      const dequeuedMs = Math.min(this.#queuedUntilMs, sentMs + (queuedMsMax * limit()) / DEFAULT_TIMEOUT_MS);
      const waitedMs = this.#init.queue.nowMs - Math.max(sentMs, this.#thawedMs, dequeuedMs);
      demand(
        this.isFrozen || waitedMs < limit() + SLACK_MS - 1,
        'replies',
        () => `${this.name} left ${command.kind} without an answer for ${limit()} ms`,
      );
      this.#later(limit() + SLACK_MS - (this.isFrozen ? 0 : waitedMs), look);
    };
    this.#later(limit() + SLACK_MS, look);
  }

  #end(): void {
    this.node = undefined;
    this.forgetting.clear();
    this.#wakeAtMs = undefined;
    this.#frozenSinceMs = undefined;
    this.#backlog.length = 0;
    this.#boot += 1;
    this.#init.stopped();
    const answers = [...this.#answers.values()];
    this.#answers.clear();
    for (const answer of answers) answer(undefined);
  }

  #perform(effects: readonly Effect[]): void {
    const all = this.#init.tamper.effects?.(effects) ?? effects;
    const reads = all.filter((effect) => effect.kind === 'read').filter(({ ref }) => ref.bucket !== PARTS_BUCKET);
    for (const effect of all) {
      this.#init.trace.effect(this.name, effect);
      if (effect === reads[0]) this.#read(reads);
      else if (effect.kind !== 'read' || effect.ref.bucket === PARTS_BUCKET) this.#performOne(effect);
    }
  }

  /** Feeds the results in one step, once all have arrived. */
  #read(reads: readonly Extract<Effect, { readonly kind: 'read' }>[]): void {
    const events: Event[] = [];
    let left = reads.length;
    for (const [index, { token, ref }] of reads.entries())
      this.disk.read(ref, (object) => {
        events[index] = typeof object === 'string' ? storeFailed(token, object) : { kind: 'read', token, object };
        left -= 1;
        if (left === 0) this.feed(...events);
      });
  }

  #performOne(effect: Effect): void {
    const { disk } = this;
    switch (effect.kind) {
      case 'send':
        this.#init.sent?.(effect.to, effect.message);
        return this.#init.send(effect.to, encodeMessage(effect.message));
      case 'broadcast':
        return this.#init.broadcast(encodeMessage(effect.message));
      case 'read':
        return this.#read([effect]);
      case 'query':
        return disk.query(effect.query, (answer) =>
          this.feed(
            answer === 'transient'
              ? storeFailed(effect.token, answer)
              : { kind: 'answered', token: effect.token, answer },
          ),
        );
      case 'commit':
        return disk.commit(effect.batch, (refusal) =>
          this.feed(
            refusal === undefined ? { kind: 'committed', token: effect.token } : storeFailed(effect.token, refusal),
          ),
        );
      case 'lease':
        return disk.lease(effect.through, (refusal) =>
          this.feed(refusal === undefined ? { kind: 'leased', through: effect.through } : { kind: 'lease-failed' }),
        );
      case 'reply':
        return this.#reply(effect.token, effect.outcome);
      case 'notify':
        return effect.notice.kind === 'elsewhere' ? undefined : this.#init.notice(effect.notice);
      case 'drop':
        return this.#init.drop(effect.member);
      case 'set-aside':
        return this.#later(SET_ASIDE_MS, () => {
          this.#init.settingAside?.(effect.writes);
          this.restore(undefined);
          this.start();
        });
      case 'wake-at':
        return this.#wakeAt(effect.atMs);
      case 'introduce':
      case 'trace':
        return undefined;
    }
  }

  #reply(token: number, outcome: Outcome): void {
    demand(!this.#answered.has(token), 'replies', () => `${this.name} answered request ${token} twice`);
    this.#answered.add(token);
    const answer = this.#answers.get(token);
    this.#answers.delete(token);
    this.#init.trace.outcome(this.name, outcome);
    answer?.(outcome);
  }

  /**
   * Keeps the earliest wake time. Effects can arrive out of order when a client sends a request from a reply callback.
   */
  #wakeAt(atMs: number): void {
    if (this.#wakeAtMs !== undefined && this.#wakeAtMs <= atMs) return;
    this.#wakeAtMs = atMs;
    this.#wake += 1;
    const wake = this.#wake;
    this.#later(atMs - this.now().nowMs + this.#init.random.unit(), () => {
      if (wake !== this.#wake) return;
      this.#wakeAtMs = undefined;
      this.feed({ kind: 'wake' });
    });
  }

  /** Schedules `run` for the current boot only. */
  #later(delayMs: number, run: () => void): void {
    const boot = this.#boot;
    this.#init.queue.after(delayMs, () => {
      if (this.#boot === boot) run();
    });
  }

  #tampered(message: Message): Message | undefined {
    const change = this.#init.tamper.message;
    if (change === undefined) return message;
    if (message.kind !== 'batch') return change(message);
    return { ...message, messages: message.messages.flatMap((one) => change(one) ?? []).filter(isBatchable) };
  }
}

function timeoutOf(command: Command): number {
  // An import reads the key and then writes each sibling in turn, and each of these has its own timeout.
  if (command.kind === 'import') return (1 + command.siblings.length) * DEFAULT_TIMEOUT_MS;
  return ('timeoutMs' in command ? command.timeoutMs : undefined) ?? DEFAULT_TIMEOUT_MS;
}

const FAILURES: Readonly<Record<StoreFailure, string>> = {
  'read-only': 'the disk is full',
  damaged: 'a record is damaged',
  transient: 'too many open files',
};

function storeFailed(token: number, failure: StoreFailure): Event {
  return { kind: 'store-failed', token, failure, message: FAILURES[failure] };
}
