/**
 * Decides when a put is acknowledged, and with what outcome (Dynamo, 2007, section 4.5; Riak's `riak_kv_put_core`).
 * These functions are pure, and `put-coordinator.ts` acts on their result.
 *
 * A put is acknowledged once W machines have it on disk. It waits longer only with `w=any`, and during a ring change.
 */
import { contextToken } from '../causality/context-token.ts';
import type { Refusal, WriteOutcome } from '../kernel/commands.ts';
import type { TeamState } from '../membership/team-state.ts';
import { summarize, visibleSiblings } from '../replica/object-summary.ts';
import type { AppliedPut } from './apply-put.ts';
import { isPartOnMajority } from './part-writes.ts';
import { isStrict } from './put-request.ts';
import { copiesOf, type PutProgress } from './put.ts';

export type WriteDecision = 'wait' | 'acknowledge' | 'no-quorum';

type TeamView = Pick<TeamState, 'self' | 'liveness'>;

const NO_HASH = new Uint8Array();

export function decideWrite(put: PutProgress, team: TeamView): WriteDecision {
  switch (put.tally.verdict()) {
    case 'pending':
      return 'wait';
    case 'met':
      return awaitsOptionalCopies(put, team) || awaitsPendingOwners(put, team) ? 'wait' : 'acknowledge';
    case 'impossible':
      // Wait for the local commit, so that the refusal reports the number of copies correctly.
      return put.tally.isOutstanding(team.self) ? 'wait' : 'no-quorum';
  }
}

/** One copy meets `w=any`, but the client wants to know whether the write has left this device. */
function awaitsOptionalCopies(put: PutProgress, { self }: TeamView): boolean {
  return put.request.w === 'any' && put.tally.isAwaiting && !put.isHedged && !isPartOnMajority(put, self);
}

/** The pending ring needs a quorum too (`pending-replicas.ts`). Its offline or suspected owners get a hint instead. */
function awaitsPendingOwners({ request, pendingTally, isHedged }: PutProgress, team: TeamView): boolean {
  if (pendingTally === undefined || pendingTally.verdict() === 'met' || (isHedged && !isStrict(request))) return false;
  return pendingTally.awaits(({ member }) => team.liveness(member) === 'alive');
}

export function writtenOutcome(put: PutProgress, applied: AppliedPut, team: TeamState): WriteOutcome {
  const { request, tally } = put;
  const { ref, w } = request;
  const copies = copiesOf(put);
  const isOnOtherOwner = copies.some(({ member, role }) => role === 'primary' && member !== team.self);
  const { primaries } = team.preferenceList(ref);
  const isSoleOwner = primaries.length === 1 && primaries[0] === team.self;
  return {
    kind: 'written',
    context: contextToken(ref, applied.context, team.seal, applied),
    copies,
    needed: tally.needed,
    acks: tally.acks,
    siblings: summarize(visibleSiblings(team, ref, applied.object), NO_HASH).siblings,
    hereOnly: w === 'any' && !isOnOtherOwner && !isSoleOwner,
  };
}

/** A failed put is not rolled back, so the refusal reports the copies that it leaves. */
export function noQuorumOutcome({ tally: { needed, acks } }: PutProgress): Refusal {
  return { kind: 'unreachable', needed, acks, durable: acks };
}
