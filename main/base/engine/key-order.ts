import type { KeyName } from '../../contract/index.ts';
import { keyId } from '../../shared/same-key.ts';
import type { Cancel, Clock } from '../runtime/clock.ts';

interface ReserveOptions {
  readonly writeId: string;
  readonly clock: Clock;
  readonly reserveMs: number;
}

interface Reservation {
  readonly writeId: string;
  readonly cancelExpiry: Cancel;
  readonly release: () => void;
}

/**
 * Runs the updates of each key at one member in sequence. Concurrent updates would read the same version and become
 * siblings. Plain puts and gets do not wait here.
 *
 * The queue is not re-entrant: an update must not wait for another update of its key. A job holds a key only for that
 * key's read and write.
 */
export class KeyOrder {
  readonly #lastByKey = new Map<string, Promise<void>>();
  readonly #reservations = new Map<string, Reservation>();

  /** An update of several keys joins all their queues in one step, so two such updates cannot deadlock. */
  run<T>(names: KeyName | readonly KeyName[], update: () => Promise<T>): Promise<T> {
    const ids = [names].flat().map(keyId);
    const result = Promise.all(ids.flatMap((id) => this.#lastByKey.get(id) ?? [])).then(() => update());
    const release = (): void => {
      for (const id of ids) if (this.#lastByKey.get(id) === settled) this.#lastByKey.delete(id);
    };
    const settled = result.then(release, release);
    for (const id of ids) this.#lastByKey.set(id, settled);
    return result;
  }

  /**
   * Like `run`, but `update` may reserve the key for up to `reserveMs`. The next update with the same write id then
   * skips the queue, and cannot reserve the key again.
   */
  runReserving<T>(name: KeyName, options: ReserveOptions, update: (reserve?: () => void) => Promise<T>): Promise<T> {
    const id = keyId(name);
    const reservation = this.#reservations.get(id);
    if (reservation?.writeId === options.writeId) {
      this.#reservations.delete(id);
      reservation.cancelExpiry();
      return update().finally(reservation.release);
    }
    return new Promise((resolve, reject) => {
      this.run(name, async () => {
        let released: Promise<void> | undefined;
        await update(() => void (released = this.#reserve(id, options))).then(resolve, reject);
        await released;
      }).catch(reject);
    });
  }

  /** Resolves when the reservation has been used or has expired. */
  #reserve(id: string, { writeId, clock, reserveMs }: ReserveOptions): Promise<void> {
    return new Promise((release) => {
      const cancelExpiry = clock.after(reserveMs, () => {
        this.#reservations.delete(id);
        release();
      });
      this.#reservations.set(id, { writeId, cancelExpiry, release });
    });
  }
}
