// @tier ci
/** Teams whose members are online in turns. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ReadResult } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { type RunningMember, soon } from '../harness/member-harness.ts';
import { createStarter, invitedBy, statusOf } from '../harness/named-members.ts';
import { allKept, allSeeAll, answered, writeToAll } from '../harness/team-steps.ts';

const KEYS = '/v1/buckets/b/keys';
const FOUNDING = ['--create-team', 'Test', '--partitions', '16'];

async function readAlone(member: RunningMember, key: string): Promise<ReadResult> {
  const headers = { accept: 'application/json' };
  return (await answered(() => member.ask('GET', `${KEYS}/${key}?r=one`, { headers }))).json();
}

/** Replaces what the member has. Without a body, deletes it. */
async function writeAlone(member: RunningMember, key: string, body?: string): Promise<void> {
  const headers = { 'content-type': 'text/plain', 'x-causal-context': (await readAlone(member, key)).context };
  const method = body === undefined ? 'DELETE' : 'PUT';
  const { status, text } = await member.ask(method, `${KEYS}/${key}?w=any`, { headers, body: body ?? '' });
  assert.ok(status === 200 || status === 202, text);
}

test('members that wrote in turns keep both edits, and a deletion unless it was edited', TIMEOUT, async (t) => {
  const start = await createStarter(t);
  let ada = await start('ada', FOUNDING);
  let ben = await start('ben', await invitedBy(ada));
  await allSeeAll([ada, ben]);
  for (const key of ['edited', 'deleted', 'both']) await writeToAll(ada, `${KEYS}/${key}`, { body: 'base' });

  await ben.stop();
  await writeAlone(ada, 'edited', 'ada');
  for (const key of ['deleted', 'both']) await writeAlone(ada, key);
  await ada.kill();
  ben = await start('ben');
  for (const key of ['edited', 'both']) await writeAlone(ben, key, 'ben');
  ada = await start('ada');

  for (const member of [ada, ben]) {
    const valuesOf = async (key: string) => (await readAlone(member, key)).siblings.map(({ value }) => value);
    await soon(async () => {
      assert.deepEqual(new Set(await valuesOf('edited')), new Set(['ada', 'ben']));
      assert.deepEqual(new Set(await valuesOf('both')), new Set([null, 'ben']));
      assert.equal((await member.ask('GET', `${KEYS}/deleted?r=all`)).status, 404);
    });
  }
});

test('TR-42 a member joins across a restart by meeting one teammate at a time', TIMEOUT, async (t) => {
  const start = await createStarter(t);
  const ada = await start('ada', FOUNDING);
  const others = [await start('ben', await invitedBy(ada)), await start('cleo', await invitedBy(ada))];
  await allSeeAll([ada, ...others]);
  const written = new Map(Array.from({ length: 30 }, (_, index) => [`${KEYS}/k${index}`, `value ${index}`]));
  for (const [path, body] of written) await writeToAll(ada, path, { body });
  for (const member of others) await member.stop();

  let eve = await start('eve', await invitedBy(ada));
  await soon(async () =>
    assert.partialDeepStrictEqual(await statusOf(eve), {
      membership: { status: 'joining' },
      transfers: { caughtUp: true },
    }),
  );
  assert.equal((await readAlone(eve, 'k0')).siblings[0]?.value, 'value 0');
  for (const member of [ada, eve]) await member.stop();

  await start('ben');
  eve = await start('eve');
  await soon(async () => assert.equal((await statusOf(eve)).membership.status, 'up'));
  await start('cleo');
  await allKept(eve, written);
});
