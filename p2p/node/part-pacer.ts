/**
 * Throttles file parts in favour of interactive requests. While such requests arrive, from clients or peers, parts
 * run one after another, each followed by a pause as long as it took. A request thus waits for at most one part, and
 * gets half of a slow computer or network. Shortly after the last request, parts run at full speed again.
 *
 *     requests    ·         ·    ·          ·
 *     parts   ■■■■■■■ ■   ■   ■   ■   ■   ■   ■■■■■■■■■
 */
import type { Kernel } from '../kernel/kernel.ts';

export type PartWork = (done: () => void) => void;

interface Waiting {
  readonly work: PartWork;
  readonly sinceMs: number;
}

/** Longest delay for a part, so that its sender does not time out. */
const WAIT_MS_MAX = 1_000;
/** How often to check whether interactive requests have stopped. */
const POLL_EVERY_MS = 50;
/** Smaller values, such as file metadata in the same bucket, are not throttled. */
const PART_BYTES_MIN = 64 * 1024;

export class PartPacer {
  readonly #kernel: Kernel;
  readonly #atOnce: number;
  readonly #waiting: Waiting[] = [];
  #underWay = 0;
  /** When the current pause ends. */
  #pausedUntilMs = Number.NEGATIVE_INFINITY;
  /** When the earliest pending timer fires. */
  #wakeMs = Number.POSITIVE_INFINITY;

  /** @param atOnce Concurrent parts allowed while throttling. */
  constructor(kernel: Kernel, atOnce: number) {
    this.#kernel = kernel;
    this.#atOnce = atOnce;
  }

  /** @param work Runs now or in a later step, and calls `done` when it finishes. */
  take(bytes: number, work: PartWork): void {
    if (bytes < PART_BYTES_MIN) {
      work(() => undefined);
      return;
    }
    this.#waiting.push({ work, sinceMs: this.#kernel.now.nowMs });
    this.#go();
  }

  #go(): void {
    for (let next = this.#waiting[0]; next !== undefined && this.#mayBegin(next); next = this.#waiting[0]) {
      this.#waiting.shift();
      this.#begin(next.work);
    }
    if (this.#waiting.length === 0) return;
    const { nowMs } = this.#kernel.now;
    const waitMs = Math.min(this.#pausedUntilMs > nowMs ? this.#pausedUntilMs - nowMs : POLL_EVERY_MS, POLL_EVERY_MS);
    const wakeMs = nowMs + waitMs;
    if (wakeMs >= this.#wakeMs) return;
    this.#wakeMs = wakeMs;
    this.#kernel.after(waitMs, () => {
      if (this.#wakeMs !== wakeMs) return;
      this.#wakeMs = Number.POSITIVE_INFINITY;
      this.#go();
    });
  }

  #mayBegin({ sinceMs }: Waiting): boolean {
    const { nowMs } = this.#kernel.now;
    if (!this.#kernel.isServingForeground || nowMs - sinceMs >= WAIT_MS_MAX) return true;
    return this.#underWay < this.#atOnce && nowMs >= this.#pausedUntilMs;
  }

  #begin(work: PartWork): void {
    const beganMs = this.#kernel.now.nowMs;
    this.#underWay += 1;
    work(() => {
      const { nowMs } = this.#kernel.now;
      this.#underWay -= 1;
      this.#pausedUntilMs = nowMs + Math.min(nowMs - beganMs, WAIT_MS_MAX);
      this.#go();
    });
  }
}
