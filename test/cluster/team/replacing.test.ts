// @tier full: starts six members; the simulator covers the logic
/** An office replaces a PC: one member leaves, and another joins. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { type RunningMember, soon } from '../harness/member-harness.ts';
import { createStarter, invitedBy, statusOf } from '../harness/named-members.ts';
import { allKept, allSeeAll, answered, writeToAll } from '../harness/team-steps.ts';
import { settled } from './ring-change-steps.ts';

const FOUNDING = ['--create-team', 'Office', '--partitions', '64'];
const KEYS = Array.from({ length: 30 }, (_, index) => `k${index}`);
const NOTES = new Map(KEYS.map((key) => [`/v1/buckets/notes/keys/${key}`, key]));

function untilListed(witness: RunningMember, { memberId }: RunningMember, status: string): Promise<void> {
  return soon(async () => {
    const members: { memberId: string; status: string }[] = (await witness.ask('GET', '/v1/members')).json();
    assert.equal(members.find((one) => one.memberId === memberId)?.status, status);
  });
}

async function leave(member: RunningMember, witness: RunningMember): Promise<void> {
  const { status, text } = await member.ask('POST', '/v1/leave', { body: '{"timeoutMs":1000}' });
  assert.ok(status === 200 || status === 202, text);
  await untilListed(witness, member, 'left');
  await member.stop();
}

test('a join ends beside a dead device, after a leave on a teammate’s day off', TIMEOUT, async (t) => {
  const start = await createStarter(t);
  const ada = await start('ada', FOUNDING);
  const add = async (name: string) => start(name, await invitedBy(ada));
  const [ben, cleo, dan, eve] = [await add('ben'), await add('cleo'), await add('dan'), await add('eve')];
  await allSeeAll([ada, ben, cleo, dan, eve]);
  assert.equal((await ada.ask('PUT', '/v1/buckets/notes', { body: '{"n":"all","w":2}' })).status, 200);
  for (const [path, body] of NOTES) await writeToAll(ada, path, { body });
  await settled([ada, ben, cleo, dan, eve]);

  await eve.kill();
  await cleo.stop();
  await leave(dan, ada);
  const living = [ada, ben, await start('cleo')];
  for (const member of living) await untilListed(member, dan, 'left');
  const fay = await add('fay');
  await untilListed(ada, fay, 'up');
  for (const member of [...living, fay])
    await soon(async () => assert.equal((await statusOf(member)).transfers.owed, 0));

  await allKept(fay, NOTES);
  for (const key of KEYS)
    assert.equal((await answered(() => fay.ask('GET', `/v1/buckets/empty/keys/${key}`))).status, 404);
  const body = JSON.stringify({ dir: `${fay.dataDir}-backups` });
  assert.equal((await fay.ask('PUT', '/v1/backups', { body })).status, 200);
  await soon(async () => {
    const backups = await fay.ask('POST', '/v1/backups/run');
    assert.equal(backups.json().last?.complete, true, backups.text);
  });
});
