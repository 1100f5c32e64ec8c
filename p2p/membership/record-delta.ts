/** Sends member records to a peer outside the regular gossip exchange. */
import type { Kernel } from '../kernel/kernel.ts';
import type { MemberId, MemberRecord } from '../types.ts';
import { RECORDS_IN_DELTA } from '../wire/limits.ts';
import { memberFactName } from './fact-tree.ts';
import { encodeRecord } from './member-record.ts';
import type { TeamState } from './team-state.ts';

/** @param wantedMembers Members whose records the peer should send back. */
export function sendRecords(
  kernel: Kernel,
  team: TeamState,
  to: MemberId,
  records: readonly MemberRecord[],
  wantedMembers: readonly MemberId[] = [],
): void {
  kernel.send(to, 'quorum', {
    kind: 'gossip-delta',
    root: team.facts.root(),
    records: records.slice(0, RECORDS_IN_DELTA).map(encodeRecord),
    buckets: [],
    wanted: wantedMembers.map(memberFactName),
  });
}
