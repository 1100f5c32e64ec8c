/** Repeats attempts that fail transiently. */
import { backoff, systemClock } from '../base/runtime/clock.ts';
import { onAbort } from './abort.ts';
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
    const own = new AbortController();
    await systemClock.sleep(pauseMs, own.signal).finally(onAbort(this.#signal, () => own.abort()));
    this.#signal.throwIfAborted();
    return true;
  }

  /** Repeats `attempt` while it fails transiently and `canRepeat` allows it. @throws its last error. */
  async retry<R>(attempt: () => Promise<R>, canRepeat?: () => boolean): Promise<R> {
    for (;;) {
      try {
        return await attempt();
      } catch (error) {
        if (!isTransient(error) || canRepeat?.() === false || !(await this.pause(error.retryAfterMs))) throw error;
      }
    }
  }
}
