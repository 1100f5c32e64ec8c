/**
 * Retries a request once if it missed its quorum because the ring changed. A member that refuses a request also gossips
 * its view, so both sides soon see the same ring.
 */
import { bytesEqual } from '../bytes/bytes.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';

/** Time for the gossip exchange to complete. */
const RETRY_AFTER_MS = 150;
/** Minimum remaining time for a retry. */
const WORTHWHILE_MS = 100;

export interface Tried {
  readonly request: { readonly timeoutMs: number };
  readonly startedMs: number;
  readonly placementHash: Uint8Array;
  readonly isSecond: boolean;
  readonly isRefused: boolean;
}

/**
 * Returns false if there is no reason or no time to retry.
 * @param again Receives the remaining time.
 */
export function retryOnRingChange(
  kernel: Kernel,
  team: TeamState,
  tried: Tried,
  again: (timeoutMs: number) => void,
): boolean {
  const isStale = !bytesEqual(tried.placementHash, team.placementHash());
  const leftMs = Math.floor(tried.startedMs + tried.request.timeoutMs - kernel.now.nowMs) - RETRY_AFTER_MS;
  if (tried.isSecond || leftMs < WORTHWHILE_MS || !(isStale || tried.isRefused)) return false;
  kernel.after(RETRY_AFTER_MS, () => again(leftMs));
  return true;
}
