/**
 * R + W > N holds only within one ring. While J displaces C among the owners A, B and C, two pairs of quorums are
 * disjoint:
 *
 *     written to   read from
 *     A, C         B, J        J is an owner, but provisional (`handoff/provisional-partitions.ts`)
 *     A, J         B, C        J is an owner, and B and C have not heard of that
 *
 * Such a read asks further members. If those that remain silent could still have a write, it is marked.
 */
import type { TeamState } from '../membership/team-state.ts';
import type { KeyRef, MemberId } from '../types.ts';
import { quorumSize } from './quorum-size.ts';

export interface RingEvidence {
  /** The owners that have replied as provisional. */
  readonly provisional: readonly MemberId[];
  /** The ring has changed since the read chose its targets. */
  readonly hasRingChanged: boolean;
  /** The owners that have not replied as owners. A search does not tell whether they are provisional. */
  readonly silent: readonly MemberId[];
  /** Whether the member has sent its copy, or has said that it has none. */
  readonly hasReplied: (member: MemberId) => boolean;
}

/** Whether a write quorum of the previous or the next ring may lie outside the replies. */
export function mayMissOtherRing(team: TeamState, ref: KeyRef, evidence: RingEvidence): boolean {
  const { provisional, silent, hasRingChanged, hasReplied } = evidence;
  const { n, w } = team.buckets.settings(ref.bucket);
  const { primaries } = team.preferenceList(ref);
  if (provisional.length > 0 || hasRingChanged) {
    const unproven = primaries.filter((owner) => silent.includes(owner) || provisional.includes(owner));
    if (unproven.length >= quorumSize(w, primaries.length) && ![team.self, ...team.peers()].every(hasReplied))
      return true;
  }
  const next = team.pendingPlacement.preferenceList(ref.partition, n).primaries;
  const gaining = next.filter((owner) => !primaries.includes(owner));
  // Several members become owners one by one, so the rings in between have owners of both.
  const owners = gaining.length > 1 ? [...primaries, ...gaining] : next;
  return gaining.length > 0 && owners.filter((owner) => !hasReplied(owner)).length >= quorumSize(w, next.length);
}
