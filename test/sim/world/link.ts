/**
 * A device's link to the network, on virtual time. All its connections share one rate and one queue in each direction.
 *
 *     flows ─► take turns, a segment each ─► queue ─► rate ─► delay ─► arrival
 *
 * A full queue holds the senders back, as TCP does. A small frame thus waits for the earlier frames of its own flow,
 * and for one queue of other flows' bytes.
 */

export interface LinkShape {
  readonly bytesPerSecond: number;
  /** In each direction. */
  readonly delayMs: number;
  /** The size of the queue, as the time that it takes to drain. */
  readonly queueMs: number;
}

export interface LinkTimers {
  nowMs(): number;
  after(ms: number, run: () => void): unknown;
}

export interface Transfer {
  /** Transfers of one flow stay in order. */
  readonly flow: string;
  readonly bytes: number;
  /** False once the connection has closed. The remaining bytes then take no time. */
  readonly isOpen: () => boolean;
  /** Called for each segment but the last. */
  readonly onProgress?: () => void;
  /** Called exactly once, even if the connection has closed. */
  readonly onEnd: () => void;
}

interface Flow {
  readonly transfers: Transfer[];
  /** The bytes of the first transfer that have entered the queue. */
  sent: number;
  waitingBytes: number;
}

const SEGMENT_MS = 20;
const SEGMENT_BYTES_MAX = 64 * 1024;

/** One direction of a link. */
export class Pipe {
  /** The bytes that have entered the queue. */
  carriedBytes = 0;
  readonly #timers: LinkTimers;
  readonly #shape: LinkShape;
  /** In the order of their turns. */
  readonly #flows = new Map<string, Flow>();
  /** The transfers whose last segment has entered the queue, oldest first. */
  readonly #arriving: Transfer[] = [];
  #drainedMs = 0;
  #isFull = false;

  constructor(timers: LinkTimers, shape: LinkShape) {
    this.#timers = timers;
    this.#shape = shape;
  }

  /** The bytes of a flow that wait for room in the queue. */
  waitingBytes(flow: string): number {
    return this.#flows.get(flow)?.waitingBytes ?? 0;
  }

  send(transfer: Transfer): void {
    const flow = this.#flows.get(transfer.flow) ?? { transfers: [], sent: 0, waitingBytes: 0 };
    flow.transfers.push(transfer);
    flow.waitingBytes += transfer.bytes;
    this.#flows.set(transfer.flow, flow);
    if (!this.#isFull) this.#fill();
  }

  /** Ends all transfers at once and in order. The pipe must not be used afterwards. */
  flush(): void {
    const all = [...this.#arriving.splice(0), ...[...this.#flows.values()].flatMap(({ transfers }) => transfers)];
    this.#flows.clear();
    for (const { onEnd } of all) onEnd();
  }

  #fill(): void {
    this.#isFull = false;
    // A flow that is set again moves to the end of this iteration.
    for (const [name, flow] of this.#flows) {
      this.#flows.delete(name);
      this.#enqueueSegment(flow);
      if (flow.transfers.length > 0) this.#flows.set(name, flow);
      const excessMs = this.#drainedMs - this.#timers.nowMs() - this.#shape.queueMs;
      if (excessMs <= 0) continue;
      this.#isFull = true;
      this.#timers.after(excessMs, () => this.#fill());
      return;
    }
  }

  #enqueueSegment(flow: Flow): void {
    const { bytesPerSecond, delayMs } = this.#shape;
    const transfer = flow.transfers[0]!;
    const nowMs = this.#timers.nowMs();
    const isOpen = transfer.isOpen();
    const segmentBytes = Math.min(SEGMENT_BYTES_MAX, Math.ceil((bytesPerSecond * SEGMENT_MS) / 1_000));
    const bytes = Math.min(transfer.bytes - flow.sent, isOpen ? segmentBytes : Infinity);
    const carried = isOpen ? bytes : 0;
    flow.sent += bytes;
    flow.waitingBytes -= bytes;
    this.carriedBytes += carried;
    this.#drainedMs = Math.max(this.#drainedMs, nowMs) + (1_000 * carried) / bytesPerSecond;
    if (flow.sent < transfer.bytes) return transfer.onProgress?.();
    flow.sent = 0;
    flow.transfers.shift();
    this.#arriving.push(transfer);
    this.#timers.after(this.#drainedMs + delayMs - nowMs, () => this.#arriving.shift()?.onEnd());
  }
}

export class Link {
  readonly up: Pipe;
  readonly down: Pipe;

  constructor(timers: LinkTimers, shape: LinkShape) {
    this.up = new Pipe(timers, shape);
    this.down = new Pipe(timers, shape);
  }

  flush(): void {
    this.up.flush();
    this.down.flush();
  }
}
