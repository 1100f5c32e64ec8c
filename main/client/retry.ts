/** Repeats attempts that fail transiently. */
import { setTimeout as sleep } from 'node:timers/promises';
import { isTransient } from './error-kinds.ts';

const PAUSE_MS_MIN = 50;
const PAUSE_MS_MAX = 2_000;

/** Exponential backoff with jitter for one operation. */
export class Backoff {
  readonly #forMs: number;
  readonly #signal: AbortSignal;
  #untilMs: number | undefined;
  #pauseMs = PAUSE_MS_MIN;

  constructor(forMs: number, signal: AbortSignal) {
    this.#forMs = forMs;
    this.#signal = signal;
  }

  /** Waits for the next attempt. Returns false at once if that would start too late. */
  async pause(minimumMs: number): Promise<boolean> {
    this.#untilMs ??= performance.now() + this.#forMs;
    const pauseMs = minimumMs + (this.#pauseMs * (1 + Math.random())) / 2;
    if (!(performance.now() + pauseMs <= this.#untilMs)) return false;
    this.#pauseMs = Math.min(2 * this.#pauseMs, PAUSE_MS_MAX);
    await sleep(pauseMs, undefined, { signal: this.#signal }).catch(() => this.#signal.throwIfAborted());
    return true;
  }

  /** Repeats `attempt` while it fails transiently. @throws its last error. */
  async retry<R>(attempt: () => Promise<R>): Promise<R> {
    for (;;) {
      try {
        return await attempt();
      } catch (error) {
        if (!isTransient(error) || !(await this.pause(error.retryAfterMs))) throw error;
      }
    }
  }
}
