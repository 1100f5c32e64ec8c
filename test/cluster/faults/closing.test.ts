// @tier ci
/** Tests the safe-to-close status with real members, including across a restart. */
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import {
  removeDir,
  samePlace,
  startMember,
  startTeam,
  temporaryDir,
  until,
  type RunningMember,
} from '../harness/member-harness.ts';
import { writeToAll } from '../harness/team-steps.ts';

let dir: string;
let members: RunningMember[] = [];

before(async () => {
  dir = await temporaryDir();
  members = await startTeam(dir, 2);
});

after(async () => {
  await Promise.all(members.map((member) => member.kill()));
  await removeDir(dir);
});

function member(index: number): RunningMember {
  return members[index] ?? assert.fail();
}

async function verdict(): Promise<string> {
  return (await member(0).ask('GET', '/v1/status')).json().closing.verdict as string;
}

async function again(index: number): Promise<void> {
  members[index] = await startMember(member(index).dataDir, `m${index + 1}`, samePlace(member(index)));
}

test('a write that exists only locally is reported until it is replicated', TIMEOUT, async () => {
  const value = { headers: { 'content-type': 'text/plain' }, body: 'v' };
  // With `w=any`, a slow peer would get a hint for this write too.
  await writeToAll(member(0), '/v1/buckets/b/keys/first', value);
  await until('both members have the write', async () => (await verdict()) === 'safe');
  await member(1).kill();
  await member(0).ask('PUT', '/v1/buckets/b/keys/second?w=any', value);
  await until('the local-only write waits for the peer', async () => {
    const {
      closing: { verdict: said },
      hints,
    } = (await member(0).ask('GET', '/v1/status')).json();
    return said === 'here-only' && hints[member(1).memberId] === 1;
  });
  const { closing } = (await member(0).ask('GET', '/v1/status')).json();
  assert.deepEqual([closing.isSafe, closing.hereOnly, closing.unconfirmed], [false, 1, 1]);
  const isHereOnly = async (key: string): Promise<unknown> =>
    (await member(0).ask('GET', `/v1/buckets/b/keys/${key}/placement`)).json().hereOnly;
  assert.deepEqual([await isHereOnly('first'), await isHereOnly('second')], [undefined, true]);
  await member(0).stop();
  await again(0);
  const { closing: after } = (await member(0).ask('GET', '/v1/status')).json();
  assert.deepEqual([after.verdict, after.isSafe, after.hereOnly, after.inherited], ['waiting', false, 0, 1]);
  await again(1);
  await until('the hint is delivered', async () => (await verdict()) === 'safe');
});
