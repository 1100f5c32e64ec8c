/** The phases that only Ringleaf has: a collection of tombstones, and a second member's join. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Status } from '../../../main/contract/status/status.ts';
import { keyAt } from '../workloads.ts';
import { sampleOf } from './keys.ts';
import { BUCKET, launchMember, type MemberServer } from './member.ts';
import { withServer } from './server.ts';
import type { Trial } from './trial.ts';
import { type Cost, costOf, settle } from './usage.ts';

export const TOMBSTONES = 10;
/** Runs the checkout's sources with days of one millisecond, so that a tombstone is due at once. */
const SHORT_DAYS = 'test/cluster/harness/short-days.ts';
const POLL = { everyMs: 2_000, times: 3_600 };

export async function measureCollection({ build, size, copy }: Trial): Promise<Cost> {
  const indexes = sampleOf(size, TOMBSTONES);
  return withServer(launchMember(build, await copy(), { script: SHORT_DAYS }), async (server) => {
    const found = await server.read(indexes);
    return costOf(server, indexes.length, async () => {
      for (const [at, index] of indexes.entries()) {
        const headers = { 'x-causal-context': found[at]?.context };
        const answer = await server.member.ask('DELETE', `/v1/buckets/${BUCKET}/keys/${keyAt(index)}`, { headers });
        assert.equal(answer.status, 200, answer.text);
      }
      await untilStatus(server, 'the collection', ({ reaping }) => reaping.reaped >= indexes.length);
    });
  });
}

/** Returns the joining member's cost since its start. In a team of two, it receives every key. */
export async function measureJoin({ build, size, copy, newFolder }: Trial): Promise<Cost> {
  return withServer(launchMember(build, await copy()), async (founder) => {
    await settle(founder);
    const { invite } = (await founder.member.ask('POST', '/v1/invites')).json();
    return withServer(launchMember(build, newFolder(), { machine: 'm2', args: ['--join', invite] }), async (joiner) => {
      await untilStatus(joiner, 'the join', ({ counts }) => counts.keys >= size);
      return { ...(await settle(joiner)), keys: size };
    });
  });
}

async function untilStatus({ member }: MemberServer, what: string, isDone: (status: Status) => boolean): Promise<void> {
  for (let poll = 0; poll < POLL.times; poll += 1) {
    if (isDone((await member.ask('GET', '/v1/status')).json())) return;
    await sleep(POLL.everyMs);
  }
  throw new Error(`${what} did not end in time\n${member.log()}`);
}
