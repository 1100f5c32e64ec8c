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

export type Attempt = 'first' | 'retry';

export interface Retryable {
  readonly request: { readonly timeoutMs: number };
  readonly attempt: Attempt;
  readonly startedMs: number;
  /** The placement hash when the attempt started. */
  readonly placementHash: Uint8Array;
  /** A replica refused the request, perhaps because it is not an owner in its own ring. */
  readonly isRefused: boolean;
}

/** Whether there is a reason and enough time to retry. */
export function mayRetry(kernel: Kernel, team: TeamState, failed: Retryable): boolean {
  if (failed.attempt === 'retry' || retryTimeoutMs(kernel, failed) < WORTHWHILE_MS) return false;
  return failed.isRefused || !bytesEqual(failed.placementHash, team.placementHash());
}

/** @param retry Receives the remaining time. */
export function scheduleRetry(kernel: Kernel, failed: Retryable, retry: (timeoutMs: number) => void): void {
  const timeoutMs = retryTimeoutMs(kernel, failed);
  kernel.after(RETRY_AFTER_MS, () => retry(timeoutMs));
}

function retryTimeoutMs({ now }: Kernel, { request, startedMs }: Retryable): number {
  return Math.floor(startedMs + request.timeoutMs - now.nowMs) - RETRY_AFTER_MS;
}
