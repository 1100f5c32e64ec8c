/**
 * Simulates connections between processes and the frames on them. Processes that can reach each other are connected,
 * and each side is notified after its own delay. Connections break silently. Frames in flight on a broken connection
 * are lost, and oversized frames are never sent.
 *
 * A process has a name, which acts as its address, and an identity, by which its peers know it. The two differ only for
 * a clone: `ada'` has the identity `ada`.
 */
import type { PeerEvent } from '../../../p2p/ports.ts';
import type { MemberId } from '../../../p2p/types.ts';
import { FRAME_BYTES } from '../../../p2p/wire/limits.ts';
import { Counts } from '../checkers/counts.ts';
import type { SimOptions } from '../plans/options.ts';
import { Link, type LinkShape, type Pipe } from './link.ts';
import type { EventQueue } from './queue.ts';
import type { SeededRandom } from './random.ts';

export interface Ports {
  /** True if the process currently accepts connections. */
  readonly isReachable: (process: string) => boolean;
  /** Presents the credentials of `from` to `to`, before either is notified of the connection. */
  readonly introduce: (to: string, from: string) => void;
  readonly peer: (process: string, event: PeerEvent) => void;
  readonly frame: (to: string, from: MemberId, frame: Uint8Array) => void;
}

/** One direction of a connection. */
interface Lane {
  readonly from: string;
  readonly to: string;
  /** Arrival time of the last frame. In-order frames arrive after it. */
  lastArrivalMs: number;
  /** Frames queued on a clogged or slow link. */
  held: Uint8Array[];
  /** Queued large frames. The first is in transit. */
  large: Uint8Array[];
  /** The first held frame, while it is in transit on a slow link. */
  carried: Uint8Array | undefined;
}

/** One connection between two processes. */
interface Connection {
  readonly lanes: readonly [Lane, Lane];
  /** The processes that believe the connection is open. */
  readonly told: Set<string>;
  isOpen: boolean;
}

export type Undo = () => void;

const DIAL_MS = 1_000;
/** Mean time until a side notices that its connection is gone. */
const NOTICED_MS = 2_000;
/** Mean latency of a healthy network, low enough that no slow reply causes suspicion. */
const WELL_MS = 20;
/** A round trip may time out if both the request and the reply take longer than this. */
const LATE_MS = 500;
/** A single frame that takes longer than this may arrive after a read has given up on its sender. */
const OVERDUE_MS = 1_000;
/** Frames of this size or more are sent in chunks and do not block other frames. */
const LARGE_BYTES = 1024 * 1024;
/** Interval at which both sides are notified of a large frame's progress. */
const MOVING_EVERY_MS = 1_000;
/** A link that queues more frames than this loses its connection. */
const HELD_MAX = 5_000;

export class Network {
  readonly #queue: EventQueue;
  readonly #random: SeededRandom;
  readonly #ports: Ports;
  readonly #processes: string[] = [];
  readonly #connections = new Map<string, Connection>();
  /** The number of faults that block each pair, or that mute or clog each direction. */
  readonly #blocked = new Counts();
  readonly #muted = new Counts();
  readonly #clogged = new Counts();
  /** Bandwidth limit of each process's links, in bytes per second. */
  readonly #rates = new Map<string, number>();
  /** The shaped links, by process. */
  readonly #links = new Map<string, Link>();
  /** Frames in flight, by sender. */
  readonly #inFlight = new Counts();
  /** The number of frames that were late without any fault, and the arrival time of the last one. */
  lateFrames = 0;
  lastLateMs = Number.NEGATIVE_INFINITY;
  overdueFrames = 0;
  #loss: number;
  #duplication: number;
  #reordering: number;
  #latencyMs: number;

  constructor(queue: EventQueue, random: SeededRandom, options: SimOptions, ports: Ports) {
    this.#queue = queue;
    this.#random = random;
    this.#ports = ports;
    this.#latencyMs = options.latencyMs;
    this.#loss = options.loss;
    this.#duplication = options.duplication;
    this.#reordering = options.reordering;
    queue.after(0, () => this.#dialAll());
  }

  get isLossless(): boolean {
    return this.#loss === 0;
  }

  add(process: string): void {
    if (!this.#processes.includes(process)) this.#processes.push(process);
  }

  remove(process: string): void {
    this.stopped(process);
    this.#processes.splice(this.#processes.indexOf(process), 1);
  }

  /** Disconnects the pairs and keeps them apart until the returned function is called. */
  block(pairs: readonly (readonly [string, string])[]): Undo {
    const names = pairs.map(([a, b]) => pairOf(a, b));
    for (const name of names) {
      this.#blocked.add(name);
      const connection = this.#connections.get(name);
      if (connection !== undefined) this.#break(connection, NOTICED_MS);
    }
    return once(() => {
      for (const name of names) this.#blocked.drop(name);
    });
  }

  /** Closes the connection from one side. The other side notices shortly after. */
  drop(from: string, to: MemberId): void {
    for (const process of [to, cloneOf(to)]) {
      const connection = this.#connections.get(pairOf(from, process));
      if (connection !== undefined && this.#carries(connection, from)) return this.#break(connection, 20);
    }
  }

  /** Discards frames in one direction. The connection stays open, but a new one cannot be established. */
  mute(from: string, to: string): Undo {
    this.#muted.add(`${from} ${to}`);
    return once(() => this.#muted.drop(`${from} ${to}`));
  }

  /** Holds frames in one direction, and delivers them all when the returned function is called. */
  clog(from: string, to: string): Undo {
    this.#clogged.add(`${from} ${to}`);
    return once(() => {
      this.#clogged.drop(`${from} ${to}`);
      this.#pumpAll();
    });
  }

  /** Limits the bandwidth of each of the process's connections, in both directions. */
  slow(process: string, bytesPerSecond: number): Undo {
    this.#rates.set(process, bytesPerSecond);
    return once(() => {
      this.#rates.delete(process);
      this.#pumpAll();
    });
  }

  /** Makes all connections of the process share a link with a rate, a delay and a queue. Replaces its earlier link. */
  shape(process: string, shape: LinkShape): Undo {
    const queue = this.#queue;
    const link = new Link({ nowMs: () => queue.nowMs, after: (ms, run) => queue.after(ms, run) }, shape);
    this.#unshape(process);
    this.#links.set(process, link);
    return () => {
      if (this.#links.get(process) === link) this.#unshape(process);
    };
  }

  #unshape(process: string): void {
    const link = this.#links.get(process);
    this.#links.delete(process);
    link?.flush();
  }

  /** Ends all blocking, loss, delay, duplication, reordering and throttling. */
  heal(): void {
    this.#latencyMs = Math.min(this.#latencyMs, WELL_MS);
    for (const counts of [this.#blocked, this.#muted, this.#clogged]) counts.clear();
    this.#rates.clear();
    this.#loss = this.#duplication = this.#reordering = 0;
    for (const process of this.#links.keys()) this.#unshape(process);
    this.#pumpAll();
  }

  /** Breaks the connections of a stopped process. Its peers notice either quickly or after a delay. */
  stopped(process: string): void {
    for (const connection of this.#of(process)) {
      connection.told.delete(process);
      this.#break(connection, this.#random.chance(0.7) ? 20 : NOTICED_MS);
    }
  }

  /** Breaks the connections of a process that keeps running. */
  lost(process: string): void {
    for (const connection of this.#of(process)) this.#break(connection, 1_000);
  }

  /** True if all connections between current processes are open and known to both sides. */
  get isWhole(): boolean {
    return [...this.#connections.values()].every(
      ({ isOpen, told, lanes }) =>
        (isOpen && told.size === 2) || !lanes.every(({ from }) => this.#processes.includes(from)),
    );
  }

  /** True if frames are delivered without extra delay in both directions. */
  isOpen(a: string, b: string): boolean {
    const connection = this.#connections.get(pairOf(a, b));
    const isHeld =
      [a, b].some((from) => this.#links.has(from) || this.#clogged.has(`${from} ${from === a ? b : a}`)) ||
      this.#rateOf(a, b) !== undefined;
    return (
      connection !== undefined && connection.isOpen && connection.told.size === 2 && !isHeld && !this.#isMuted(a, b)
    );
  }

  inFlight(from: string): number {
    return this.#inFlight.of(from);
  }

  send(from: string, to: MemberId, frame: Uint8Array): void {
    const connection = this.#connections.get(pairOf(from, to));
    if (connection !== undefined && this.#carries(connection, from)) this.#transmit(connection, from, frame);
    else this.#sendToClone(from, to, frame);
  }

  broadcast(from: string, frame: Uint8Array): void {
    const own = identityOf(from);
    for (const to of this.#processes) if (identityOf(to) === to && to !== own) this.send(from, to, frame);
  }

  /** Sends the frame to the member's clone. Used when the sender has no connection to the original. */
  #sendToClone(from: string, to: MemberId, frame: Uint8Array): void {
    const connection = this.#connections.get(pairOf(from, cloneOf(to)));
    if (connection !== undefined && this.#carries(connection, from)) this.#transmit(connection, from, frame);
  }

  #carries(connection: Connection, from: string): boolean {
    return connection.isOpen && connection.told.has(from);
  }

  #transmit(connection: Connection, from: string, frame: Uint8Array): void {
    if (frame.length > FRAME_BYTES) return;
    const lane = connection.lanes[0].from === from ? connection.lanes[0] : connection.lanes[1];
    if (this.#muted.has(`${from} ${lane.to}`) || (this.#loss > 0 && this.#random.chance(this.#loss))) return;
    const copies = this.#duplication > 0 && this.#random.chance(this.#duplication) ? 2 : 1;
    for (let copy = 0; copy < copies; copy += 1) {
      this.#inFlight.add(from);
      if (this.#links.size === 0) this.#forward(connection, lane, frame);
      else this.#passLinks(connection, lane, frame);
    }
  }

  /** Passes a frame through the sender's link and then the receiver's. */
  #passLinks(connection: Connection, lane: Lane, frame: Uint8Array): void {
    const transfer = { flow: `${lane.from} ${lane.to}`, bytes: frame.length, isOpen: () => connection.isOpen };
    const pass = (pipe: Pipe | undefined, onEnd: () => void): void =>
      pipe === undefined ? onEnd() : pipe.send({ ...transfer, onEnd });
    pass(this.#links.get(lane.from)?.up, () =>
      pass(this.#links.get(lane.to)?.down, () => {
        if (connection.isOpen) this.#forward(connection, lane, frame);
        else this.#inFlight.drop(lane.from);
      }),
    );
  }

  #forward(connection: Connection, lane: Lane, frame: Uint8Array): void {
    if (frame.length >= LARGE_BYTES && this.#rateOf(lane.from, lane.to) !== undefined)
      this.#holdLarge(connection, lane, frame);
    else if (lane.held.length > 0 || this.#isHeld(lane)) this.#hold(connection, lane, frame);
    else this.#deliver(connection, lane, frame);
  }

  #deliver(connection: Connection, lane: Lane, frame: Uint8Array): void {
    const arrivalMs = this.#queue.nowMs + this.#latencyMs * 0.5 + this.#random.exponential(this.#latencyMs * 0.5);
    const isOvertaken = this.#reordering > 0 && this.#random.chance(this.#reordering);
    const inOrderMs = Math.max(arrivalMs, lane.lastArrivalMs);
    if (!isOvertaken) lane.lastArrivalMs = inOrderMs;
    const atMs = isOvertaken ? arrivalMs + this.#random.exponential(this.#latencyMs * 4) : inOrderMs;
    if (atMs - this.#queue.nowMs > LATE_MS) {
      this.lateFrames += 1;
      this.overdueFrames += Number(atMs - this.#queue.nowMs > OVERDUE_MS);
      this.lastLateMs = Math.max(this.lastLateMs, atMs);
    }
    this.#queue.at(atMs, () => {
      this.#inFlight.drop(lane.from);
      if (connection.isOpen && connection.told.has(lane.to)) this.#ports.frame(lane.to, identityOf(lane.from), frame);
    });
  }

  #isHeld({ from, to }: Lane): boolean {
    return this.#clogged.has(`${from} ${to}`) || this.#rateOf(from, to) !== undefined;
  }

  #rateOf(from: string, to: string): number | undefined {
    return this.#rates.size === 0 ? undefined : (this.#rates.get(from) ?? this.#rates.get(to));
  }

  #hold(connection: Connection, lane: Lane, frame: Uint8Array): void {
    lane.held.push(frame);
    if (lane.held.length > HELD_MAX) this.#break(connection, 1_000);
    else this.#pump(connection, lane);
  }

  #pumpAll(): void {
    for (const connection of this.#connections.values())
      for (const lane of connection.lanes) this.#pump(connection, lane);
  }

  #pump(connection: Connection, lane: Lane): void {
    if (!connection.isOpen || this.#clogged.has(`${lane.from} ${lane.to}`)) return;
    const rate = this.#rateOf(lane.from, lane.to);
    if (rate === undefined) {
      // The link is no longer throttled: deliver all held frames, including the one in transit.
      lane.carried = undefined;
      for (const frame of lane.held.splice(0)) this.#deliver(connection, lane, frame);
      return;
    }
    const [frame] = lane.held;
    if (frame === undefined || lane.carried !== undefined) return;
    lane.carried = frame;
    const delayMs = Math.min(5_000, (frame.length / rate) * 1_000);
    this.#queue.after(delayMs, () => {
      if (lane.carried !== frame) return;
      lane.carried = undefined;
      lane.held.shift();
      if (connection.isOpen) this.#deliver(connection, lane, frame);
      this.#pump(connection, lane);
    });
  }

  #holdLarge(connection: Connection, lane: Lane, frame: Uint8Array): void {
    lane.large.push(frame);
    if (lane.large.length > 1) return;
    this.#carryLarge(connection, lane, 0);
  }

  /** Transfers the next chunk of a large frame, and reports progress to both sides. */
  #carryLarge(connection: Connection, lane: Lane, carried: number): void {
    const [frame] = lane.large;
    if (frame === undefined) return;
    const rate = this.#rateOf(lane.from, lane.to) ?? Infinity;
    if (carried >= frame.length) {
      lane.large.shift();
      this.#deliver(connection, lane, frame);
      this.#carryLarge(connection, lane, 0);
      return;
    }
    this.#queue.after(Math.min(MOVING_EVERY_MS, (1_000 * (frame.length - carried)) / rate), () => {
      if (!connection.isOpen) return;
      this.#tellOfMoving(connection, lane);
      this.#carryLarge(connection, lane, carried + (rate * MOVING_EVERY_MS) / 1_000);
    });
  }

  #tellOfMoving(connection: Connection, lane: Lane): void {
    for (const [to, member] of [
      [lane.from, lane.to],
      [lane.to, lane.from],
    ] as const) {
      if (connection.told.has(to))
        this.#ports.peer(to, { kind: 'moving', member: identityOf(member), isInbound: to === lane.to });
    }
  }

  /** Periodically dials every pair of processes. */
  #dialAll(): void {
    for (const [index, a] of this.#processes.entries()) {
      for (const b of this.#processes.slice(index + 1)) if (identityOf(a) !== identityOf(b)) this.#dial(a, b);
    }
    this.#queue.after(DIAL_MS, () => this.#dialAll());
  }

  #dial(a: string, b: string): void {
    const known = this.#connections.get(pairOf(a, b));
    const isBusy = known !== undefined && (known.isOpen || known.told.size > 0);
    if (isBusy) return;
    const [canA, canB] = [this.#ports.isReachable(a), this.#ports.isReachable(b)];
    if (canA && canB && !this.#blocked.has(pairOf(a, b)) && !this.#isMuted(a, b)) this.#connect(a, b);
    else if (this.#random.chance(0.2)) {
      if (canA) this.#ports.peer(a, { kind: 'dial-failed', member: identityOf(b), reason: 'timed out' });
      if (canB) this.#ports.peer(b, { kind: 'dial-failed', member: identityOf(a), reason: 'timed out' });
    }
  }

  #connect(a: string, b: string): void {
    const connection: Connection = { lanes: [laneOf(a, b), laneOf(b, a)], told: new Set(), isOpen: true };
    this.#connections.set(pairOf(a, b), connection);
    for (const lane of connection.lanes) {
      const atMs = this.#queue.nowMs + this.#random.exponential(this.#latencyMs * 2);
      lane.lastArrivalMs = atMs;
      this.#queue.at(atMs, () => {
        if (!connection.isOpen) return;
        connection.told.add(lane.to);
        this.#ports.introduce(lane.to, lane.from);
        this.#ports.peer(lane.to, { kind: 'connected', member: identityOf(lane.from), address: `/sim/${lane.from}` });
      });
    }
  }

  #break(connection: Connection, meanMs: number): void {
    if (!connection.isOpen) return;
    connection.isOpen = false;
    for (const lane of connection.lanes) {
      for (const _ of [...lane.held.splice(0), ...lane.large.splice(0)]) this.#inFlight.drop(lane.from);
      if (!connection.told.has(lane.to)) continue;
      this.#queue.after(this.#random.exponential(meanMs), () => {
        if (connection.told.delete(lane.to) && !this.#hasOther(lane))
          this.#ports.peer(lane.to, { kind: 'disconnected', member: identityOf(lane.from) });
      });
    }
  }

  /** True if `to` is still connected to another process of the same member. */
  #hasOther({ from, to }: Lane): boolean {
    const member = identityOf(from);
    const other = this.#connections.get(pairOf(to, from === member ? cloneOf(member) : member));
    return other !== undefined && this.#carries(other, to);
  }

  #isMuted(a: string, b: string): boolean {
    return this.#muted.has(`${a} ${b}`) || this.#muted.has(`${b} ${a}`);
  }

  #of(process: string): readonly Connection[] {
    return [...this.#connections.values()].filter(({ lanes }) => lanes.some(({ from }) => from === process));
  }
}

export function cloneOf(member: MemberId): string {
  return `${member}'`;
}

export function identityOf(process: string): MemberId {
  return process.endsWith("'") ? process.slice(0, -1) : process;
}

function laneOf(from: string, to: string): Lane {
  return { from, to, lastArrivalMs: 0, held: [], large: [], carried: undefined };
}

function pairOf(a: string, b: string): string {
  return a < b ? `${a} ${b}` : `${b} ${a}`;
}

function once(run: () => void): Undo {
  let isDone = false;
  return () => {
    if (!isDone) run();
    isDone = true;
  };
}
