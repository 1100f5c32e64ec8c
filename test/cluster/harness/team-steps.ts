/** Helpers shared by the tests of a running team. */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import type { Answer, AskOptions, SeatedMember } from './member-harness.ts';
import { startMemberIn, until } from './member-harness.ts';

/** A member that accepts requests, over a port or a socket file. */
export type Asked = Pick<SeatedMember, 'ask'>;

export interface Seat {
  readonly name: string;
  /** The command prefix that runs a program in the member's namespace. */
  readonly prefix: readonly string[];
}

/** The first member creates a team and the others join by invite. If any fails to start, all are stopped. */
export async function joinTeamIn(
  dir: string,
  seats: readonly Seat[],
  args: readonly string[],
): Promise<SeatedMember[]> {
  const members: SeatedMember[] = [];
  try {
    for (const { name, prefix } of seats) {
      const founder = members[0];
      const entry =
        founder === undefined
          ? ['--create-team', 'Test', '--partitions', '64']
          : ['--join', (await founder.ask('POST', '/v1/invites')).json().invite];
      members.push(await startMemberIn(prefix, join(dir, name), name, [...args, ...entry]));
    }
    await allSeeAll(members);
    return members;
  } catch (error) {
    await Promise.all(members.map((member) => member.kill()));
    throw error;
  }
}

/** Waits until every member reports all members as up and alive. */
export async function allSeeAll(members: readonly Asked[]): Promise<void> {
  await until('all members see each other as alive', async () => {
    for (const member of members) {
      const known: { status: string; liveness: string }[] = (await member.ask('GET', '/v1/members')).json();
      if (known.filter(({ status, liveness }) => status === 'up' && liveness === 'alive').length !== members.length)
        return false;
    }
    return true;
  });
}

/** Starts pairing at `host`, and waits until `guest` has found it by mDNS. */
export async function untilNearby(guest: Asked, host: SeatedMember): Promise<void> {
  assert.equal((await host.ask('PUT', '/v1/door', { body: '{}' })).status, 200);
  await until('the guest finds the host', async () => {
    const { neighbours }: { neighbours: { id: string }[] } = (await guest.ask('GET', '/v1/neighbours')).json();
    return neighbours.some(({ id }) => id === host.memberId);
  });
}

/**
 * Retries a request while it returns 503. A 503 can be transient: a reply is lost when two members dial each other at
 * once and one connection is closed, or arrives late on a busy machine.
 */
export async function answered(ask: () => Promise<Answer>): Promise<Answer> {
  let answer = await ask();
  if (answer.status === 503) {
    await until('the team answers', async () => {
      answer = await ask();
      return answer.status !== 503;
    });
  }
  return answer;
}

/** Writes with `w=all`, retrying until all owners acknowledge. An idempotency key makes the retries one write. */
export async function writeToAll(
  member: Asked,
  path: string,
  options: AskOptions,
  method: 'PUT' | 'DELETE' = 'PUT',
): Promise<Answer> {
  const headers = { 'idempotency-key': randomUUID(), ...options.headers };
  const answer = await answered(() => member.ask(method, `${path}?w=all`, { ...options, headers }));
  assert.equal(answer.status, 200, answer.text);
  return answer;
}

/** The number of siblings that `holder` has on its own disk. Uses the placement call, which triggers no read repair. */
export async function copyAt(asked: Asked, holder: string, path: string): Promise<number> {
  let dots: readonly string[] = [];
  await until('the replica reports its copy', async () => {
    const { holders, silent } = (await asked.ask('GET', `${path}/placement`)).json() as {
      holders: { member: string; dots: string[] }[];
      silent: string[];
    };
    dots = holders.find(({ member }) => member === holder)?.dots ?? [];
    return !silent.includes(holder);
  });
  return dots.length;
}

/** Writes keys prefixed with `path` until the member dies, recording only the acknowledged writes. */
export async function writeUntilDead(member: Asked, path: string, acknowledged: Map<string, string>): Promise<void> {
  for (let number = 0; number < 10_000; number += 1) {
    const [key, value] = [`${path}-${number}`, `value ${number}`];
    const answer = await member.ask('PUT', key, { body: value }).catch(() => undefined);
    if (answer === undefined) return;
    if (answer.status === 503) continue;
    assert.equal(answer.status, 200, answer.text);
    acknowledged.set(key, value);
  }
}

/** Asserts that every acknowledged write reads back unchanged. */
export async function allKept(member: Asked, acknowledged: ReadonlyMap<string, string>): Promise<void> {
  for (const [path, value] of acknowledged) {
    const read = await answered(() => member.ask('GET', path));
    assert.deepEqual([read.status, read.text], [200, value], path);
  }
}
