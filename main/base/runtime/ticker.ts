import { Ticker, type TickerInit } from '../../../p2p/index.ts';
import type { Scope } from './scope.ts';

/** Starts a ticker that runs on the scope's clock, and ends with the scope. */
export function startTicker(scope: Scope, init: Omit<TickerInit, 'nowMs' | 'after'>): Ticker {
  return new Ticker({ ...init, nowMs: () => scope.clock.nowMs(), after: (ms, run) => scope.after(ms, run) });
}
