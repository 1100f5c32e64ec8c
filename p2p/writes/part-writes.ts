/**
 * How the put of a file part differs from other puts. Parts are large and come in long runs, so one slow owner must not
 * set the pace of an upload. `large-writes.ts` extends their timeout.
 */
import { PARTS_BUCKET } from '../buckets.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { SLOW_AFTER_MS } from '../membership/slow-peers.ts';
import type { TeamState } from '../membership/team-state.ts';
import { quorumSize } from '../quorum/quorum-size.ts';
import { isPrimary } from '../quorum/targets.ts';
import type { KeyRef, MemberId } from '../types.ts';
import { awaitedPeers, type Put, type PutProgress } from './put.ts';

/**
 * Whether the put is of a part that a majority of its owners has stored. It then awaits no further copies: no client
 * sees them, and the other owners' replies may wait behind a whole file.
 */
export function isPartOnMajority({ request, tally, primaries }: PutProgress, self: MemberId): boolean {
  if (request.ref.bucket !== PARTS_BUCKET || tally.isOutstanding(self)) return false;
  return tally.acksOf(isPrimary) >= quorumSize('quorum', primaries.length);
}

/** Whether the key is a part that this device owns. A hint would double its size, so anti-entropy delivers it. */
export function isOwnedPart(team: TeamState, ref: KeyRef): boolean {
  return ref.bucket === PARTS_BUCKET && team.preferenceList(ref).primaries.includes(team.self);
}

/** Read-only members fetch parts themselves. */
export function isPushedToReaders({ bucket }: KeyRef): boolean {
  return bucket !== PARTS_BUCKET;
}

/** Marks the owners that lag behind an acknowledged part as slow, so that the rest of the upload avoids them. */
export function watchLaggingOwners(kernel: Kernel, team: TeamState, put: Put): void {
  if (put.request.ref.bucket !== PARTS_BUCKET || !put.tally.isAwaiting) return;
  const markSlow = (): void => {
    for (const member of awaitedPeers(put, team.self)) team.slowPeers.add(member);
  };
  put.timers.push(kernel.after(SLOW_AFTER_MS, markSlow));
}
