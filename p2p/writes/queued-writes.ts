/** How writes use the backlog of this member's link (`membership/backlog.ts`): batches add to it, and all wait for it. */
import { PARTS_BUCKET } from '../buckets.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Backlog } from '../membership/backlog.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { MemberId } from '../types.ts';
import { EXTENDED_TIMEOUT_MS } from './large-writes.ts';
import type { PutRequest } from './put-request.ts';

interface SentWrite {
  readonly request: PutRequest;
  readonly startedMs: number;
  readonly sentMs: number | undefined;
}

/** Like `Backlog.add`, if the write belongs to a batch. File parts do not count, because they are paced. */
export function addToBacklog(
  { backlog }: TeamState,
  { batchBytes, ref }: PutRequest,
  peer: MemberId,
  bytes: number,
): ReturnType<Backlog['add']> | undefined {
  return batchBytes === undefined || ref.bucket === PARTS_BUCKET ? undefined : backlog.add(peer, bytes, batchBytes);
}

/** Returns how much longer a write that has timed out may wait for the backlog. A client's own timeout is kept. */
export function backlogExtensionMs(kernel: Kernel, team: TeamState, { request, startedMs, sentMs }: SentWrite): number {
  if (sentMs === undefined || request.hasDefaultTimeout !== true) return 0;
  const spentMs = kernel.now.nowMs - startedMs + (request.forwardingMs ?? 0);
  const leftMs = Math.min(EXTENDED_TIMEOUT_MS, kernel.config.requestTimeoutMaxMs) - spentMs;
  return Math.max(0, Math.min(team.backlog.waitMs(sentMs), Math.floor(leftMs)));
}
