/** The time for expiry, which one wrong clock must not decide. */
import { isActive, SKEW_MAX_MS } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';

/** Two clocks' readings of the present, in ms. If either clock is right, the true time is between them. */
export interface Interval {
  readonly earliestMs: number;
  readonly latestMs: number;
}

/**
 * Compares this device's clock with those of the other machines that are online, of which at least half must agree. A
 * team on one machine compares it with the engine's date, which follows a jump of the clock only slowly.
 */
export function confirmedTime(engine: Engine, self: string): Interval | 'alone' | 'clocks' {
  const members = engine.members().filter(({ record }) => isActive(record.status));
  const machine = members.find(({ record }) => record.member === self)?.record.machine;
  const others = members.filter(({ record }) => record.machine !== machine);
  if (others.length === 0) {
    const interval = { earliestMs: engine.earliestMs(), latestMs: engine.latestMs() };
    return interval.latestMs - interval.earliestMs > SKEW_MAX_MS ? 'clocks' : interval;
  }
  const ownMs = engine.clock.wallMs();
  const clocks = others.flatMap(({ liveness, wallMs }) => (liveness === 'alive' ? (wallMs ?? []) : []));
  if (clocks.length === 0) return 'alone';
  const agreeing = clocks.filter((wallMs) => Math.abs(wallMs - ownMs) <= SKEW_MAX_MS);
  const [closestMs] = agreeing.toSorted((a, b) => Math.abs(a - ownMs) - Math.abs(b - ownMs));
  if (closestMs === undefined || agreeing.length * 2 < clocks.length) return 'clocks';
  return { earliestMs: Math.min(ownMs, closestMs), latestMs: Math.max(ownMs, closestMs) };
}
