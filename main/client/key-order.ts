/**
 * Orders the attempts on each key: a write waits for all earlier attempts, and a read for the earlier writes.
 *
 * A transient failure starts all waiting attempts of its key. Otherwise their timeouts would add up during an outage.
 */
import { systemClock } from '../base/runtime/clock.ts';
import { untilAborted } from './abort.ts';
import { isTransient } from './error-kinds.ts';

interface Call {
  readonly isWrite: boolean;
  readonly signal: AbortSignal;
  /** Limits the wait for earlier attempts, whose timeouts may be much longer. */
  readonly timeoutMs: number | undefined;
}

interface Waiter {
  readonly isWrite: boolean;
  isStarted: boolean;
  wake?: () => void;
}

interface Queue {
  reads: number;
  writes: number;
  readonly waiting: Set<Waiter>;
}

export class KeyOrder {
  readonly #queues = new Map<string, Queue>();

  async run<R>(id: string, { isWrite, signal, timeoutMs }: Call, attempt: () => Promise<R>): Promise<R> {
    const queue = this.#queues.get(id) ?? { reads: 0, writes: 0, waiting: new Set() };
    this.#queues.set(id, queue);
    const waiter: Waiter = { isWrite, isStarted: false };
    queue.waiting.add(waiter);
    advance(queue, false);
    const cancel =
      waiter.isStarted || timeoutMs === undefined
        ? undefined
        : systemClock.after(timeoutMs, () => start(queue, waiter));
    let isOutage = false;
    try {
      if (!waiter.isStarted) await untilAborted(new Promise<void>((resolve) => (waiter.wake = resolve)), signal);
      return await attempt();
    } catch (error) {
      isOutage = isTransient(error);
      throw error;
    } finally {
      cancel?.();
      if (waiter.isStarted) queue[isWrite ? 'writes' : 'reads'] -= 1;
      else queue.waiting.delete(waiter);
      advance(queue, isOutage);
      if (queue.reads + queue.writes === 0) this.#queues.delete(id);
    }
  }
}

function advance(queue: Queue, startsAll: boolean): void {
  for (const waiter of queue.waiting) {
    if (!startsAll && (queue.writes > 0 || (waiter.isWrite && queue.reads > 0))) return;
    start(queue, waiter);
  }
}

function start(queue: Queue, waiter: Waiter): void {
  if (!queue.waiting.delete(waiter)) return;
  queue[waiter.isWrite ? 'writes' : 'reads'] += 1;
  waiter.isStarted = true;
  waiter.wake?.();
}
