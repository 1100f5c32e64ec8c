/**
 * Derives everybody's access from the statements. The result is a pure function of the statements and of the members'
 * seniority, so members that have the same ones agree without coordination.
 *
 * Statements are applied one by one, in the order of `statement-graph.ts`. One that breaks a rule has no effect:
 *
 *     1. Only an administrator grants, removes and resigns.
 *     2. The last administrator stays one.
 *     3. A removal is permanent.
 *     4. A grant does not raise an access that was set by a grant which its signer did not know.
 *     5. A further `enable` counts only if no grant or removal has named its signer.
 */
import type { Access, MemberId } from '../types.ts';
import type { Seniority, StatementGraph } from './statement-graph.ts';
import type { Statement } from './statement.ts';
import { ACCESS_LEVELS } from './statement.ts';

export interface Standing {
  readonly access: Access;
  /** The statement that gave the member this access. */
  readonly setBy: Statement;
  readonly isRemoved: boolean;
  /** The signer of the first removal. Absent if the member was removed before access was switched on. */
  readonly removedBy?: MemberId;
  /** The member was in the team before access was switched on. */
  readonly isEarlier: boolean;
  /** The latest grant that made the member a reader, even if it has been promoted since. */
  readonly demotion: Statement | undefined;
  /** The member is a reader that hands nothing over. */
  readonly isForced: boolean;
}

export type Standings = ReadonlyMap<MemberId, Standing>;

type StatementOf<K extends Statement['kind']> = Extract<Statement, { readonly kind: K }>;
type Draft = Map<MemberId, Standing>;

export function standingsOf(graph: StatementGraph, seniority: Seniority): Standings {
  const draft: Draft = new Map();
  for (const statement of graph.ordered(seniority)) {
    if (statement.kind === 'enable') enable(draft, statement);
    else if (!isAdmin(draft.get(statement.by))) continue;
    else if (statement.kind === 'grant') grant(draft, statement, graph);
    else if (statement.kind === 'remove') remove(draft, statement.member, statement);
    else if (statement.kind === 'resign') resign(draft, statement);
  }
  return draft;
}

function enable(draft: Draft, statement: StatementOf<'enable'>): void {
  const own = draft.get(statement.by);
  if (own !== undefined && (own.isRemoved || own.setBy.kind !== 'enable')) return;
  for (const member of [statement.by, ...statement.members])
    if (!draft.has(member)) draft.set(member, { ...firstStanding(statement), isEarlier: true });
  set(draft, statement.by, 'admin', statement);
  for (const member of statement.removed) remove(draft, member, statement);
}

function grant(draft: Draft, statement: StatementOf<'grant'>, graph: StatementGraph): void {
  const { member, access, force } = statement;
  const before = draft.get(member);
  if (before?.isRemoved === true || (access !== 'admin' && isLastAdmin(draft, member))) return;
  if (before?.access === 'reader' && access === 'reader') {
    if (force) draft.set(member, { ...before, isForced: true });
    return;
  }
  const raises = before !== undefined && ACCESS_LEVELS.indexOf(access) > ACCESS_LEVELS.indexOf(before.access);
  if (raises && before.setBy.kind === 'grant' && !graph.precedes(before.setBy, statement)) return;
  const after = { ...(before ?? firstStanding(statement)), access, setBy: statement };
  draft.set(member, access === 'reader' ? { ...after, demotion: statement, isForced: force } : after);
}

function remove(draft: Draft, member: MemberId, statement: Statement): void {
  if (isLastAdmin(draft, member)) return;
  const before = draft.get(member) ?? firstStanding(statement);
  const isFirst = statement.kind === 'remove' && !before.isRemoved;
  draft.set(member, { ...before, isRemoved: true, ...(isFirst && { removedBy: statement.by }) });
}

function resign(draft: Draft, statement: StatementOf<'resign'>): void {
  const { by, member: successor } = statement;
  if (isLastAdmin(draft, by) && draft.get(successor)?.isRemoved === false) set(draft, successor, 'admin', statement);
  if (!isLastAdmin(draft, by)) set(draft, by, 'editor', statement);
}

function set(draft: Draft, member: MemberId, access: Access, setBy: Statement): void {
  const before = draft.get(member);
  if (before !== undefined) draft.set(member, { ...before, access, setBy });
}

function firstStanding(setBy: Statement): Standing {
  return { access: 'editor', setBy, isRemoved: false, isEarlier: false, demotion: undefined, isForced: false };
}

export function isAdmin(standing: Standing | undefined): boolean {
  return standing?.access === 'admin' && !standing.isRemoved;
}

function isLastAdmin(draft: Draft, member: MemberId): boolean {
  return isAdmin(draft.get(member)) && ![...draft].some(([other, standing]) => other !== member && isAdmin(standing));
}
