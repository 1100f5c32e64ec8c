/** Changes a team under load: two members join, one of which is killed halfway, and two leave. */
import { basename, join as pathOf } from 'node:path';
import { startMember, until, type RunningMember } from '../harness/member-harness.ts';

export interface ChangingTeam {
  readonly dir: string;
  /** The member that serves the load; it never leaves. */
  readonly first: RunningMember;
  /** All running members, for cleanup. */
  readonly running: RunningMember[];
}

/** The maximum request timeout. */
const LEAVE_MS_MAX = 60_000;

export const CHANGES = ['join', 'join, killed half-way', 'leave', 'leave'] as const;

/**
 * Returns the steps in order; each resolves once its change has settled. The joiners are started beforehand, because
 * process startup is not part of a ring change and would use another machine's CPU on a real LAN.
 * @param keysAtKill How many keys the second joiner holds when it is killed.
 */
export async function ringChanges(team: ChangingTeam, keysAtKill: number): Promise<readonly (() => Promise<void>)[]> {
  const { first, running } = team;
  const [, second, third] = running;
  if (second === undefined || third === undefined) throw new Error('expected at least three members');
  const next = running.length + 1;
  const newcomer = await started(team, `m${next}`, []);
  const other = await started(team, `m${next + 1}`, []);
  return [
    () => comes(team, newcomer),
    () => comesInTwoGoes(team, other, keysAtKill),
    () => goes(first, second),
    () => goes(first, third),
  ];
}

/** Waits until no member has pending transfers or hints. */
export async function settled(members: readonly RunningMember[]): Promise<void> {
  await until('no transfer or hint is pending', async () => {
    for (const member of members) {
      const { team, transfers, hints } = (await member.ask('GET', '/v1/status')).json();
      if (team === null) continue;
      if (transfers.owed > 0 || Object.values(hints).some((count) => Number(count) > 0)) return false;
    }
    return true;
  });
}

async function comes({ first }: ChangingTeam, joiner: RunningMember): Promise<void> {
  await join(first, joiner);
  await listed(first, joiner.memberId, 'up');
}

/** Joins a member, kills it mid-transfer and restarts it. */
async function comesInTwoGoes(team: ChangingTeam, joiner: RunningMember, keysAtKill: number): Promise<void> {
  await join(team.first, joiner);
  // If the transfer finished between two polls, leave and join again.
  while (!(await fetches(joiner, keysAtKill))) {
    await goes(team.first, joiner, LEAVE_MS_MAX);
    await join(team.first, joiner);
  }
  await joiner.kill();
  team.running.splice(team.running.indexOf(joiner), 1);
  await started(team, basename(joiner.dataDir), ['--peer', team.first.listen[0] ?? '']);
  await listed(team.first, joiner.memberId, 'up');
}

/**
 * Polls without pause until the joiner holds `keys` keys.
 * @returns whether the transfer is still running.
 */
async function fetches(joiner: RunningMember, keys: number): Promise<boolean> {
  for (;;) {
    const { counts, membership } = (await joiner.ask('GET', '/v1/status')).json();
    if (membership.status !== 'joining') return false;
    if (counts.keys >= keys) return true;
  }
}

async function goes(witness: RunningMember, leaver: RunningMember, timeoutMs = 1_000): Promise<void> {
  const answer = await leaver.ask('POST', '/v1/leave', { body: JSON.stringify({ timeoutMs }) });
  if (answer.status !== 200 && answer.status !== 202) throw new Error(answer.text);
  await listed(witness, leaver.memberId, 'left');
}

async function started({ dir, running }: ChangingTeam, name: string, args: readonly string[]): Promise<RunningMember> {
  const member = await startMember(pathOf(dir, name), name, args);
  running.push(member);
  return member;
}

async function join(inviter: RunningMember, joiner: RunningMember): Promise<void> {
  const { invite } = (await inviter.ask('POST', '/v1/invites')).json();
  const answer = await joiner.ask('POST', '/v1/join', { body: JSON.stringify({ invite }) });
  if (answer.status !== 200) throw new Error(answer.text);
}

async function listed(member: RunningMember, memberId: string, status: string): Promise<void> {
  await until(`${memberId} is listed as ${status}`, async () => {
    const all: { memberId: string; status: string }[] = (await member.ask('GET', '/v1/members')).json();
    return all.find((one) => one.memberId === memberId)?.status === status;
  });
}
