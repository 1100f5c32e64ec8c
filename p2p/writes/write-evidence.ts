/** Explains a write's outcome: the copies that counted, and the owners that did not acknowledge. */
import type { WriteEvidence } from '../kernel/trace.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { PutProgress } from './put.ts';

export function evidenceOf({ request, tally, pendingTally, primaries }: PutProgress, team: TeamState): WriteEvidence {
  return {
    bucket: request.ref.bucket,
    key: request.ref.key,
    w: request.w,
    needed: tally.needed,
    acks: tally.acks,
    counted: tally
      .answered()
      .map(({ member, role, standsFor }) => ({
        member,
        machine: team.machineOf(member),
        role,
        ...(standsFor !== undefined && { standsFor }),
      })),
    missing: primaries
      .filter((member) => !tally.hasAnswered(member))
      .map((member) => ({
        member,
        reason: !tally.has(member) ? 'not asked' : tally.isOutstanding(member) ? 'no answer yet' : 'failed',
      })),
    ...(pendingTally !== undefined && { nextOwners: { needed: pendingTally.needed, acks: pendingTally.acks } }),
  };
}
