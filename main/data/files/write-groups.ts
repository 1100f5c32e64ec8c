/**
 * Schedules the part writes of one upload. Parts that arrive during a write wait for it, and then start together:
 *
 *     cut       1 2 3 4 5 6 7 8 9
 *     written   1───┐ 2 3───┐ 4 5 6 7───┐ 8 9
 *
 * The parts of a group share engine steps, socket writes, and each replica's syncs of its folder and its log. A slow
 * network gets a sliding window instead, so that it does not idle between groups.
 */
import type { Clock } from '../../base/runtime/clock.ts';

/** Larger groups outlive minor garbage collections, which costs as much as they save. */
const WRITTEN_AT_ONCE = 4;
/** Writes are grouped while the latest one took less than this. */
const SLOW_MS = 500;
/**
 * After a write that took this long, the window narrows. On 2 Mbit/s, the copies of four parts would queue until the
 * last one times out and is sent again.
 */
const CONGESTED_MS = 3_000;
const CONGESTED_AT_ONCE = 2;

type Write = () => Promise<void>;

export class WriteGroups {
  readonly #clock: Pick<Clock, 'nowMs'>;
  readonly #waiting: Write[] = [];
  /** These promises never reject. */
  readonly #running = new Set<Promise<void>>();
  #isFast = false;
  #atOnce = WRITTEN_AT_ONCE;
  #failure: { readonly error: unknown } | undefined;

  constructor(clock: Pick<Clock, 'nowMs'>) {
    this.#clock = clock;
  }

  /** After a write has failed, no other starts. */
  add(write: Write): void {
    this.#waiting.push(write);
    this.#startDue();
  }

  /** Resolves when another write may be added. @throws the error of the first failed write. */
  async ready(): Promise<void> {
    while (this.#failure === undefined && this.#isFull()) await Promise.race(this.#running);
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  /** Waits for all writes, even after a failure. @throws the error of the first failed write. */
  async finish(): Promise<void> {
    while (this.#running.size > 0) await Promise.all(this.#running);
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  #isFull(): boolean {
    return (this.#isFast ? this.#waiting.length : this.#running.size) >= this.#atOnce;
  }

  #startDue(): void {
    if (this.#failure !== undefined || (this.#isFast && this.#running.size > 0)) return;
    for (const write of this.#waiting.splice(0, this.#atOnce - this.#running.size)) {
      const running = this.#run(write).then(() => {
        this.#running.delete(running);
        this.#startDue();
      });
      this.#running.add(running);
    }
  }

  async #run(write: Write): Promise<void> {
    const beganMs = this.#clock.nowMs();
    try {
      await write();
      const tookMs = this.#clock.nowMs() - beganMs;
      this.#isFast = tookMs < SLOW_MS;
      this.#atOnce = tookMs < CONGESTED_MS ? WRITTEN_AT_ONCE : CONGESTED_AT_ONCE;
    } catch (error) {
      this.#failure ??= { error };
    }
  }
}
