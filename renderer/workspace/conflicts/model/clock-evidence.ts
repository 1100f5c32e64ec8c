/**
 * Detects a wrong clock from timestamps alone: a version cannot have been written in the future, or before its base.
 */
import type { Author } from './siblings.ts';

export interface ClockEvidence {
  /** `ahead`: later than this device's time. `before-base`: earlier than the base. */
  readonly kind: 'ahead' | 'before-base';
  /** A lower bound for the difference between the clocks. */
  readonly byMs: number;
}

/** Smaller differences can be network delay or clock rounding. */
const SLACK_MS = 5_000;

/** Returns `undefined` if the timestamps are plausible. */
export function clockEvidence(author: Author, base: Author | undefined, nowMs: number): ClockEvidence | undefined {
  const atMs = Date.parse(author.at);
  const aheadMs = atMs - nowMs;
  if (aheadMs > SLACK_MS) return { kind: 'ahead', byMs: aheadMs };
  const beforeMs = base === undefined ? 0 : Date.parse(base.at) - atMs;
  return beforeMs > SLACK_MS ? { kind: 'before-base', byMs: beforeMs } : undefined;
}
