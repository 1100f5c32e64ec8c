/**
 * Background requests for repair, hints and transfers. A large object takes minutes on a slow link, and retrying early
 * would send it twice. The timeout is therefore extended as long as a transfer to or from the peer makes progress.
 *
 *     sent ──── progress ─ progress ─ progress ──── idle for REPLY_WITHIN_MS ──► timeout
 *               each extends the deadline, up to TOTAL_MAX_MS
 *
 * Progress is tracked per peer, not per frame. A frame queued behind another counts as in progress, and a dropped frame
 * is retried only once the lane is idle, which avoids adding to congestion.
 */
import type { Lane } from '../ports.ts';
import type { MemberId } from '../types.ts';
import { FRAME_BYTES, FRAME_TIME_MAX_MS } from '../wire/limits.ts';
import type { Kernel, ReplyMessage, RequestBody } from './kernel.ts';
import { type Task, wait } from './task.ts';

/** Generous, because a peer under load replies late. */
const REPLY_WITHIN_MS = 10_000;
/** Time for two maximum-size frames in sequence, plus the reply. Must be less than `collectionQuietMs`. */
const TOTAL_MAX_MS = 2 * FRAME_TIME_MAX_MS + REPLY_WITHIN_MS;
/**
 * Up to this many sent bytes may sit in OS buffers, where progress is invisible. They are assumed to drain at the
 * slowest rate.
 */
const UNSEEN_BYTES_MAX = 4 * 1024 * 1024;
const SLOWEST_BYTES_PER_MS = FRAME_BYTES / FRAME_TIME_MAX_MS;
/** Exponential backoff for an overloaded peer. */
const BACK_OFF_MIN_MS = 50;
const BACK_OFF_MAX_MS = 2_000;

/**
 * Sends a request, and retries while the peer is overloaded. `done` receives `undefined` if there is
 * no reply.
 */
export function requestWithRetry(
  kernel: Kernel,
  peer: MemberId,
  message: RequestBody,
  done: (reply: ReplyMessage | undefined) => void,
  lane: Lane = 'bulk',
): void {
  let again: ReturnType<Kernel['after']> | undefined;
  let id = 0;
  let waitMs = BACK_OFF_MIN_MS;
  const stopWatching = whenStalled(kernel, peer, message, () => {
    kernel.forget(id);
    kernel.timers.cancel(again);
    done(undefined);
  });
  const send = (): void => {
    id = kernel.request(peer, lane, message, (reply, isOverloaded) => {
      if (isOverloaded) {
        again = kernel.after(waitMs, send);
        waitMs = Math.min(2 * waitMs, BACK_OFF_MAX_MS);
        return;
      }
      stopWatching();
      done(reply);
    });
  };
  send();
}

/** Calls `stalled` when a request that is sent now has timed out. Returns a function that cancels the wait. */
export function whenStalled(kernel: Kernel, peer: MemberId, message: RequestBody, stalled: () => void): () => void {
  const startMs = kernel.now.nowMs;
  const idleTimeoutMs = REPLY_WITHIN_MS + unseenMs(message);
  const checkDeadline = (): void => {
    const endMs = Math.min(startMs + TOTAL_MAX_MS, Math.max(startMs, kernel.lastProgressMs(peer)) + idleTimeoutMs);
    if (kernel.now.nowMs < endMs) timer = kernel.after(endMs - kernel.now.nowMs, checkDeadline);
    else stalled();
  };
  let timer = kernel.after(idleTimeoutMs, checkDeadline);
  return () => kernel.timers.cancel(timer);
}

/** `requestWithRetry` for tasks. */
export function ask(kernel: Kernel, peer: MemberId, message: RequestBody): Task<ReplyMessage | undefined> {
  return wait((done) => requestWithRetry(kernel, peer, message, done));
}

function unseenMs(message: RequestBody): number {
  return 'object' in message && message.object !== undefined
    ? Math.min(message.object.length, UNSEEN_BYTES_MAX) / SLOWEST_BYTES_PER_MS
    : 0;
}
