/** The engine's clock and randomness ports. */
import { randomFillSync } from 'node:crypto';
import type { Clock as EngineClock, Random } from '../../../p2p/index.ts';
import type { Cancel, Clock } from '../runtime/clock.ts';

/** Adapts the member's clock to the engine, which has a single timer. */
export function engineClock(clock: Clock): EngineClock & { stop(): void } {
  let cancel: Cancel | undefined;
  return {
    wallMs: () => clock.wallMs(),
    nowMs: () => clock.nowMs(),
    wakeAt: (atMs, wake) => {
      cancel?.();
      cancel = clock.after(atMs - clock.nowMs(), wake);
    },
    afterTurn: (run) => void setImmediate(run),
    after: (ms, run) => clock.after(ms, run),
    stop: () => cancel?.(),
  };
}

const POOL_WORDS = 256;

/** Cryptographically secure. Fills a pool to reduce system calls. */
export function systemRandom(): Random {
  const pool = new Uint32Array(POOL_WORDS);
  let next = POOL_WORDS;
  return {
    uint32: () => {
      if (next === POOL_WORDS) {
        randomFillSync(pool);
        next = 0;
      }
      const word = pool[next] ?? 0;
      next += 1;
      return word;
    },
  };
}
