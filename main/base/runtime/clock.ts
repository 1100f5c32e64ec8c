/** The member's source of time. Nothing else in the member reads the system's clock or starts a timer. */
import { performance } from 'node:perf_hooks';
import { clearTimeout, setTimeout, sleep } from './timers.ts';

export type Cancel = () => void;

export interface Clock {
  /** Wall time in ms since 1970. It may jump. */
  wallMs(): number;
  /** Monotonic time in ms, from any origin. */
  nowMs(): number;
  /** Calls `run` once. The timer does not keep the process alive. */
  after(ms: number, run: () => void): Cancel;
  /** Resolves after `ms`, or as soon as `signal` aborts. Never rejects. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
}

/** `setTimeout` fires at once for a longer delay. */
const DELAY_MS_MAX = 2 ** 31 - 1;

export const systemClock: Clock = {
  wallMs: () => Date.now(),
  nowMs: () => performance.now(),
  after(ms, run) {
    const timer = setTimeout(run, delayOf(ms)).unref();
    return () => clearTimeout(timer);
  },
  sleep: (ms, signal) => sleep(delayOf(ms), undefined, { signal }).catch(() => undefined),
};

/** Calls `run` every `ms`, the first time after `firstMs`. */
export function every(clock: Clock, ms: number, run: () => void, firstMs = ms): Cancel {
  const tick = (): void => {
    cancel = clock.after(ms, tick);
    run();
  };
  let cancel = clock.after(firstMs, tick);
  return () => cancel();
}

/** Waits for `work`, but at most `ms`. Resolves with `undefined` if the time ends first. */
export async function within<T>(clock: Clock, ms: number, work: Promise<T>): Promise<T | undefined> {
  const settled = new AbortController();
  try {
    return await Promise.race([work, clock.sleep(ms, settled.signal).then(() => undefined)]);
  } finally {
    settled.abort();
  }
}

export interface Backoff {
  readonly firstMs: number;
  readonly maxMs: number;
}

/** The delay after `failures` consecutive failures. It doubles with each. */
export function backoff({ firstMs, maxMs }: Backoff, failures: number): number {
  return Math.min(maxMs, firstMs * 2 ** Math.max(0, failures - 1));
}

function delayOf(ms: number): number {
  return Math.min(DELAY_MS_MAX, Math.max(0, Math.ceil(ms)));
}
