/**
 * Orders the calls on each key: a write waits for all earlier calls, and a read for the earlier writes.
 *
 * A write keeps its place through its retries. During an outage, timeouts must not add up: reads and writes no longer
 * wait for each other, and a write's wait for earlier writes counts against its own time for retries.
 */
import { systemClock, type Cancel } from '../base/runtime/clock.ts';
import { untilAborted } from './abort.ts';
import { isTransient } from './error-kinds.ts';
import { Backoff } from './retry.ts';

interface Call {
  readonly isWrite: boolean;
  readonly signal: AbortSignal;
  /** Limits the wait for earlier attempts, whose timeouts may be much longer. */
  readonly timeoutMs: number | undefined;
  /** How long the call is retried in its place. */
  readonly retryForMs: number;
  readonly canRepeat?: () => boolean;
}

interface Waiter extends Call {
  isStarted: boolean;
  /** When the call began to wait in the current outage. */
  outageMs?: number | undefined;
  cancel?: Cancel | undefined;
  wake?: () => void;
}

interface Queue {
  reads: number;
  writes: number;
  /** An attempt has failed transiently, and no write has had a final answer since. */
  isOutage: boolean;
  readonly waiting: Set<Waiter>;
}

export class ClientKeyOrder {
  readonly #queues = new Map<string, Queue>();

  async run<R>(id: string, call: Call, attempt: () => Promise<R>): Promise<R> {
    const { isWrite, signal, retryForMs } = call;
    const queue = this.#queues.get(id) ?? { reads: 0, writes: 0, isOutage: false, waiting: new Set() };
    this.#queues.set(id, queue);
    const waiter: Waiter = { ...call, isStarted: false };
    queue.waiting.add(waiter);
    advance(queue);
    if (!waiter.isStarted) limitWait(queue, waiter);
    const observed = async (): Promise<R> => {
      let hasFailed = false;
      try {
        return await attempt();
      } catch (error) {
        hasFailed = isTransient(error);
        throw error;
      } finally {
        if (hasFailed || (isWrite && !signal.aborted)) setOutage(queue, hasFailed);
      }
    };
    try {
      if (!waiter.isStarted) await untilAborted(new Promise<void>((resolve) => (waiter.wake = resolve)), signal);
      const waitedMs = waiter.outageMs === undefined ? 0 : systemClock.nowMs() - waiter.outageMs;
      return await new Backoff(retryForMs - waitedMs, signal).retry(observed, call.canRepeat);
    } finally {
      waiter.cancel?.();
      if (waiter.isStarted) queue[isWrite ? 'writes' : 'reads'] -= 1;
      else queue.waiting.delete(waiter);
      advance(queue);
      if (queue.reads + queue.writes === 0) this.#queues.delete(id);
    }
  }
}

function setOutage(queue: Queue, isOutage: boolean): void {
  if (queue.isOutage === isOutage) return;
  queue.isOutage = isOutage;
  for (const waiter of queue.waiting) limitWait(queue, waiter);
  advance(queue);
}

/** Sets the time at which a waiting call starts out of turn. */
function limitWait(queue: Queue, waiter: Waiter): void {
  const { isOutage } = queue;
  const limitMs = (isOutage ? waiter.retryForMs : waiter.timeoutMs) ?? Infinity;
  waiter.cancel?.();
  waiter.outageMs = isOutage ? systemClock.nowMs() : undefined;
  if (isOutage && limitMs <= 0) start(queue, waiter);
  else if (limitMs < Infinity) waiter.cancel = systemClock.after(limitMs, () => start(queue, waiter));
}

function advance(queue: Queue): void {
  for (const waiter of queue.waiting) {
    if (queue.writes > 0 || (waiter.isWrite && queue.reads > 0 && !queue.isOutage)) return;
    start(queue, waiter);
  }
}

function start(queue: Queue, waiter: Waiter): void {
  if (!queue.waiting.delete(waiter)) return;
  queue[waiter.isWrite ? 'writes' : 'reads'] += 1;
  waiter.isStarted = true;
  waiter.wake?.();
}
