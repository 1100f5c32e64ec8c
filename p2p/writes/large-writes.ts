/**
 * The lane and the timeout of writes that take seconds on a slow link: file parts and large values. A timeout is
 * extended while a transfer to an awaited peer makes progress, since a retry would use a link that is already full.
 */
import { PARTS_BUCKET } from '../buckets.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { type Lane, laneOfBucket } from '../ports.ts';
import type { Changed } from '../replica/replica.ts';
import type { MemberId } from '../types.ts';
import type { PutRequest } from './put-request.ts';

/** Half a second at 2 Mbit/s. With a lower threshold, long notes would wait behind files. */
export const LARGE_VALUE_BYTES = 128 * 1024;
/** The client takes a member for hung after 40 s of silence. */
export const EXTENDED_TIMEOUT_MS = 30_000;
const EXTENSION_MS = 2_000;

interface Write {
  readonly request: PutRequest;
  readonly startedMs: number;
  readonly isLarge: boolean;
}

/** Contexts do not count, because they are packed for the wire. File parts have their own rules. */
export function hasLargeValues({ ref }: PutRequest, { bytes, object }: Changed): boolean {
  if (bytes.length < LARGE_VALUE_BYTES || ref.bucket === PARTS_BUCKET) return false;
  return object.siblings.reduce((sum, { value }) => sum + (value?.length ?? 0), 0) >= LARGE_VALUE_BYTES;
}

/** A write with a fixed timeout, or one that needs the slowest owner, could fail by waiting behind a file. */
export function laneOfWrite({ request, isLarge }: Write): Lane {
  return isLarge && request.hasDefaultTimeout === true && request.w !== 'all'
    ? 'bulk'
    : laneOfBucket(request.ref.bucket);
}

/** Returns how much longer a write that has timed out may wait. No write outlasts `requestTimeoutMaxMs`. */
export function extensionMs(kernel: Kernel, write: Write, awaited: readonly MemberId[]): number {
  if (!awaited.some((peer) => kernel.isMoving(peer))) return 0;
  return Math.max(0, Math.min(EXTENSION_MS, remainingMs(kernel, write)));
}

/**
 * Whether a large value must be sent again on the quorum lane, because it may be queued behind files. After another
 * extension, it would have less than its usual timeout left.
 */
export function mustOvertake(kernel: Kernel, write: Write): boolean {
  if (!write.isLarge || laneOfWrite(write) !== 'bulk') return false;
  return remainingMs(kernel, write) < write.request.timeoutMs + EXTENSION_MS;
}

function remainingMs(kernel: Kernel, write: Write): number {
  return write.startedMs + Math.min(longestWaitMs(write), kernel.config.requestTimeoutMaxMs) - kernel.now.nowMs;
}

function longestWaitMs({ request, isLarge }: Write): number {
  if (request.ref.bucket === PARTS_BUCKET) return Infinity;
  return isLarge && request.hasDefaultTimeout === true && request.w !== 'any' ? EXTENDED_TIMEOUT_MS : 0;
}
