/** Exchanges member records and the access log with peers, also outside the regular gossip exchange. */
import type { Statement } from '../access/statement.ts';
import { encodeStatements, STATEMENT_BYTES_MAX } from '../access/statement.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { MemberId, MemberRecord } from '../types.ts';
import { RECORDS_IN_DELTA, STATEMENTS_BYTES } from '../wire/limits.ts';
import { memberFactName } from './fact-tree.ts';
import { encodeMemberRecord } from './member-record.ts';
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
    records: records.slice(0, RECORDS_IN_DELTA).map(encodeMemberRecord),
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

/** Asks every connected member for its access log, and calls `done` once each has replied or timed out. */
export function fetchAccessLogs(kernel: Kernel, team: TeamState, done: () => void): void {
  const members = team.others().filter((member) => team.detector.isConnected(member));
  const ask = (to: MemberId, next: () => void): void => {
    kernel.send(to, 'quorum', {
      kind: 'gossip-delta',
      root: team.facts.root(),
      records: [],
      buckets: [],
      wanted: ['a'],
    });
    const timer = kernel.after(kernel.config.probeTimeoutMs, () => {
      kernel.forget(id);
      next();
    });
    // A lane keeps the order of messages, so the probe's reply follows the log.
    const id = kernel.request(to, 'quorum', { kind: 'probe' }, () => {
      kernel.timers.cancel(timer);
      next();
    });
  };
  forEachLimit(members, members.length, ask, done);
}
