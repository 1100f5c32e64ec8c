/** Sends member records and the access log to a peer, also outside the regular gossip exchange. */
import type { Statement } from '../access/statement.ts';
import { encodeStatements, STATEMENT_BYTES_MAX } from '../access/statement.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { MemberId, MemberRecord } from '../types.ts';
import { RECORDS_IN_DELTA, STATEMENTS_BYTES } from '../wire/limits.ts';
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
  sendAccessLog(kernel, team, to);
  kernel.send(to, 'quorum', {
    kind: 'gossip-delta',
    root: team.facts.root(),
    records: records.slice(0, RECORDS_IN_DELTA).map(encodeRecord),
    buckets: [],
    wanted: wantedMembers.map(memberFactName),
  });
}

/** Sends the whole log, which is small and rarely changes. Send it before the records of the members that it admits. */
export function sendAccessLog(kernel: Kernel, team: TeamState, to: MemberId): void {
  let page: Statement[] = [];
  let bytes = 0;
  const statements = team.access.statements();
  for (const statement of statements) {
    page.push(statement);
    bytes += statement.body.length + statement.signature.length;
    // Half of the room that the next statement cannot take is left for the length prefixes.
    if (bytes < (STATEMENTS_BYTES - STATEMENT_BYTES_MAX) / 2 && statement !== statements.at(-1)) continue;
    kernel.send(to, 'quorum', { kind: 'gossip-access', statements: encodeStatements(page) });
    page = [];
    bytes = 0;
  }
}
