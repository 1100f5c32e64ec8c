import { setMaxListeners } from 'node:events';
import type { KeyName } from '../../contract/index.ts';
import { keyId } from '../../shared/same-key.ts';
import type { Cancel, Clock } from '../runtime/clock.ts';

interface ReserveOptions {
  readonly writeId: string;
  readonly clock: Clock;
  readonly reserveMs: number;
  /** Aborts when the caller has gone. */
  readonly signal?: AbortSignal | undefined;
}

interface Reservation {
  readonly writeId: string;
  /** Stops the reservation from lapsing. Returns a function that passes the key on. */
  readonly take: () => () => void;
}

interface Queue {
  last: Promise<void>;
  reservation?: Reservation | undefined;
  /** The number of reservations that have ended unused. */
  lapses: number;
}

/**
 * Runs the updates of each key at one member in sequence. Concurrent updates would read the same version and become
 * siblings. Plain puts and gets do not wait here.
 *
 * The queue is not re-entrant: an update must not wait for another update of its key. A job holds a key only for that
 * key's read and write.
 */
export class KeyOrder {
  readonly #queues = new Map<string, Queue>();
  /** The writes that have just been denied a reservation, by key and write id. Each entry has a timer that removes it. */
  readonly #denied = new Map<string, Cancel>();

  /** An update of several keys joins all their queues in one step, so two such updates cannot deadlock. */
  run<T>(names: KeyName | readonly KeyName[], update: () => Promise<T>): Promise<T> {
    const queues = [names].flat().map((name) => [keyId(name), this.#queueOf(name)] as const);
    const result = Promise.all(queues.map(([, { last }]) => last)).then(() => update());
    const release = (): void => {
      for (const [id, queue] of queues) if (queue.last === settled) this.#queues.delete(id);
    };
    const settled = result.then(release, release);
    for (const [, queue] of queues) queue.last = settled;
    return result;
  }

  /**
   * Like `run`, but `update` may reserve the key for up to `reserveMs`. The next update with the same write id then
   * skips the queue, and cannot reserve the key again.
   *
   * `reserve` does nothing if the caller has gone, or if another reservation has lapsed while this update waited. A
   * caller that then repeats its update within `reserveMs` is alive and fast enough, and may reserve after one lapse.
   * No update therefore waits for more than two unused reservations.
   */
  runReserving<T>(name: KeyName, options: ReserveOptions, update: (reserve?: () => void) => Promise<T>): Promise<T> {
    const queue = this.#queueOf(name);
    if (queue.reservation?.writeId === options.writeId) {
      const release = queue.reservation.take();
      return update().finally(release);
    }
    const id = `${options.writeId} ${keyId(name)}`;
    const lapsesMax = queue.lapses + (this.#denied.has(id) ? 1 : 0);
    return new Promise((resolve, reject) => {
      this.run(name, async () => {
        let released: Promise<void> | undefined;
        await update(() => {
          if (options.signal?.aborted === true) return;
          if (queue.lapses <= lapsesMax) released = reserve(queue, options);
          else this.#deny(id, options);
        }).then(resolve, reject);
        await released;
      }).catch(reject);
    });
  }

  #deny(id: string, { clock, reserveMs }: ReserveOptions): void {
    this.#denied.get(id)?.();
    const cancel = clock.after(reserveMs, () => this.#denied.delete(id));
    this.#denied.set(id, cancel);
  }

  #queueOf(name: KeyName): Queue {
    return this.#queues.getOrInsertComputed(keyId(name), () => ({ last: Promise.resolve(), lapses: 0 }));
  }
}

/** Resolves when the reservation has been used or has lapsed. */
function reserve(queue: Queue, { writeId, clock, reserveMs, signal }: ReserveOptions): Promise<void> {
  return new Promise((release) => {
    const take = (): (() => void) => {
      queue.reservation = undefined;
      cancelExpiry();
      signal?.removeEventListener('abort', lapse);
      return release;
    };
    const lapse = (): void => {
      queue.lapses += 1;
      take();
      release();
    };
    const cancelExpiry = clock.after(reserveMs, lapse);
    // One connection can reserve many keys.
    if (signal !== undefined) setMaxListeners(0, signal);
    signal?.addEventListener('abort', lapse);
    queue.reservation = { writeId, take };
  });
}
