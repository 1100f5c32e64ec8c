/** Repeats attempts that fail transiently. */
import { backoff, systemClock } from '../base/runtime/clock.ts';
import { delay } from './abort.ts';
import { isTransient } from './error-kinds.ts';

const PAUSES = { firstMs: 50, maxMs: 2_000 };

/** Exponential backoff with jitter for one operation. */
export class Backoff {
  readonly #forMs: number;
  readonly #signal: AbortSignal;
  #untilMs: number | undefined;
  #failures = 0;

  constructor(forMs: number, signal: AbortSignal) {
    this.#forMs = forMs;
    this.#signal = signal;
  }

  /** Waits for the next attempt. Returns false at once if that would start too late. */
  async pause(minimumMs: number): Promise<boolean> {
    this.#untilMs ??= systemClock.nowMs() + this.#forMs;
    const pauseMs = minimumMs + (backoff(PAUSES, this.#failures + 1) * (1 + Math.random())) / 2;
    if (!(systemClock.nowMs() + pauseMs <= this.#untilMs)) return false;
    this.#failures += 1;
    await delay(pauseMs, this.#signal);
    return true;
  }

  /** Like `pause`, but also returns false if the error allows no retry. */
  async pauseAfter(error: unknown): Promise<boolean> {
    if (!isTransient(error)) return false;
    return this.pause(error.retryAfterMs);
  }

  /** Repeats `attempt` while it fails transiently and `canRepeat` allows it. @throws its last error. */
  async retry<R>(attempt: () => Promise<R>, canRepeat?: () => boolean): Promise<R> {
    for (;;) {
      try {
        return await attempt();
      } catch (error) {
        if (canRepeat?.() === false || !(await this.pauseAfter(error))) throw error;
      }
    }
  }
}
