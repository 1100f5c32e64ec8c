/**
 * Extends the timeout of a file part while a transfer to an awaited peer makes progress. A retry would send the part
 * again, over a link that is already full.
 */
import { PARTS_BUCKET } from '../buckets.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { KeyRef, MemberId } from '../types.ts';

const EXTENSION_MS = 2_000;

/** Returns how much longer a write that has timed out may wait. No write outlasts `requestTimeoutMaxMs`. */
export function extensionMs(kernel: Kernel, ref: KeyRef, startedMs: number, awaited: readonly MemberId[]): number {
  if (ref.bucket !== PARTS_BUCKET || !awaited.some((peer) => kernel.isMoving(peer))) return 0;
  return Math.max(0, Math.min(EXTENSION_MS, startedMs + kernel.config.requestTimeoutMaxMs - kernel.now.nowMs));
}
