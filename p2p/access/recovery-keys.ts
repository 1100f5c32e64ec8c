/**
 * Finds the recovery keys in the access log. A recovery key derives from words on paper, and is an administrator without
 * a device. See main/team/access/README.md.
 *
 * A device enters the log by an `enable`, a forced grant or a grant of `editor`. Only a recovery key enters it by an
 * unforced grant of `admin`, so a device whose record has not arrived yet is never mistaken for one.
 */
import type { MemberId } from '../types.ts';
import { isAdmin, type Standings } from './standings.ts';
import type { StatementGraph } from './statement-graph.ts';
import type { Statement } from './statement.ts';

export interface RecoveryKey {
  readonly key: MemberId;
  readonly createdBy: MemberId;
  /** The devices that have seen the words: their creator, and those that they have promoted. */
  readonly seenBy: readonly MemberId[];
  /** A later key has replaced this one, or a device in `seenBy` is no longer an administrator. */
  readonly isLapsed: boolean;
}

/** Returns the keys that no statement has removed. */
export function recoveryKeysOf(graph: StatementGraph, standings: Standings): readonly RecoveryKey[] {
  const admins = [...standings].filter(([, standing]) => isAdmin(standing));
  const keys = admins.filter(([, { setBy }]) => createsKey(graph, setBy));
  // Without an administrator's device, the words are the only way to get one.
  const mayLapse = admins.length > keys.length;
  return keys.map(([key, { setBy }]) => {
    const promoted = graph.all().flatMap((one) => (one.by === key && one.kind === 'grant' ? [one.member] : []));
    // A promotion that is void leaves the words valid, so that they can be typed again.
    const wasDemoted = (member: MemberId): boolean => {
      const standing = standings.get(member);
      if (standing === undefined || standing.isRemoved) return true;
      const isUse = (one: Statement): boolean => one.by === key && names(one, member);
      return !isAdmin(standing) && graph.all().some((one) => isUse(one) && graph.precedes(one, standing.setBy));
    };
    const isExposed = !isAdmin(standings.get(setBy.by)) || promoted.some(wasDemoted);
    const isReplaced = keys.some(([, later]) => graph.precedes(setBy, later.setBy));
    const seenBy = [...new Set([setBy.by, ...promoted])];
    return { key, createdBy: setBy.by, seenBy, isLapsed: mayLapse && (isExposed || isReplaced) };
  });
}

export function createsKey(graph: StatementGraph, statement: Statement): boolean {
  if (statement.kind !== 'grant' || statement.access !== 'admin' || statement.force) return false;
  return !graph.all().some((earlier) => names(earlier, statement.member) && graph.precedes(earlier, statement));
}

function names(statement: Statement, member: MemberId): boolean {
  if (statement.kind === 'enable') return statement.by === member || statement.members.includes(member);
  return statement.kind === 'grant' && statement.member === member;
}
