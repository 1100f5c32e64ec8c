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

/** When the second joiner is killed, and how it is restarted. */
interface Kill {
  /** How many keys the joiner holds by then. */
  readonly keys: number;
  /** The pause between requests for that count. */
  readonly pollMs: number;
  /** Lets a benchmark leave the process startup out of its measurement. */
  readonly aroundRestart?: (restart: () => Promise<unknown>) => Promise<unknown>;
}

const LIST_EVERY_MS = 500;
const REJOINS_MAX = 10;
/** The maximum request timeout. */
const LEAVE_MS_MAX = 60_000;

/**
 * Returns the steps in order; each resolves once its change has settled. The joiners are started beforehand, because
 * process startup is not part of a ring change and would use another machine's CPU on a real LAN.
 */
export async function ringChanges(team: ChangingTeam, kill: Kill): Promise<readonly (() => Promise<void>)[]> {
  const { first, running } = team;
  const [, second, third] = running;
  if (second === undefined || third === undefined) throw new Error('expected at least three members');
  const next = running.length + 1;
  const newcomer = await started(team, `m${next}`, []);
  const other = await started(team, `m${next + 1}`, []);
  return [
    () => comes(team, newcomer),
    () => comesInTwoGoes(team, other, kill),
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
async function comesInTwoGoes(team: ChangingTeam, joiner: RunningMember, kill: Kill): Promise<void> {
  await join(team.first, joiner);
  // If the transfer finished between two polls, leave and join again.
  for (let rejoins = 0; !(await fetches(joiner, kill)); rejoins += 1) {
    if (rejoins === REJOINS_MAX) throw new Error('every transfer finished before the kill; use more keys');
    await goes(team.first, joiner, LEAVE_MS_MAX);
    await join(team.first, joiner);
  }
  await joiner.kill();
  team.running.splice(team.running.indexOf(joiner), 1);
  const restart = (): Promise<unknown> =>
    started(team, basename(joiner.dataDir), ['--peer', team.first.listen[0] ?? '']);
  await (kill.aroundRestart?.(restart) ?? restart());
  await listed(team.first, joiner.memberId, 'up');
}

/**
 * Polls until the joiner holds `keys` keys.
 * @returns whether the transfer is still running.
 */
async function fetches(joiner: RunningMember, { keys, pollMs }: Kill): Promise<boolean> {
  let isJoining = true;
  const hasKeys = async (): Promise<boolean> => {
    const { counts, membership } = (await joiner.ask('GET', '/v1/status')).json();
    isJoining = membership.status === 'joining';
    return !isJoining || counts.keys >= keys;
  };
  await until(`the joiner holds ${keys} keys`, hasKeys, pollMs);
  return isJoining;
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
  await until(
    `${memberId} is listed as ${status}`,
    async () => {
      const all: { memberId: string; status: string }[] = (await member.ask('GET', '/v1/members')).json();
      return all.find((one) => one.memberId === memberId)?.status === status;
    },
    LIST_EVERY_MS,
  );
}
