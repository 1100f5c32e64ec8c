// @tier full: runs an earlier release, which needs the git history
// @needs history
/** Runs the real code of release d6e6b334 in one team with this one. */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { test } from 'node:test';
import type { KeyName } from '../../../main/contract/index.ts';
import { provideRelease } from '../../provide/release.ts';
import {
  removeDir,
  type RunningMember,
  samePlace,
  soon,
  startMember,
  temporaryDir,
} from '../harness/member-harness.ts';
import { allSeeAll, answered } from '../harness/team-steps.ts';

const pathOf = (key: string): string => `/v1/buckets/shop/keys/${encodeURIComponent(key)}`;
const levelAt = async (member: RunningMember) => (await member.ask('GET', '/v1/status')).json().level;

async function send(member: RunningMember, method: string, path: string, json?: object, more = {}) {
  const headers = { 'content-type': 'application/json', 'idempotency-key': randomUUID(), ...more };
  const answer = await answered(() => member.ask(method, path, { headers, body: JSON.stringify(json) }));
  assert.ok(answer.status < 300, `${method} ${path}: ${answer.text}`);
  return answer.json();
}

async function move(member: RunningMember, from: string, to: string): Promise<void> {
  const item = { from: { bucket: 'shop', key: from }, to: { bucket: 'shop', key: to }, folder: from.endsWith('/') };
  assert.deepEqual((await send(member, 'POST', '/v1/move', item)).failures, []);
}

async function remove(member: RunningMember, key: string): Promise<void> {
  const { headers } = await answered(() => member.ask('GET', pathOf(key)));
  await send(member, 'DELETE', pathOf(key), undefined, { 'x-causal-context': headers['x-causal-context'] });
}

/** Waits until each member lists keys like these. A conflict ends in `!`. */
function expect(members: readonly RunningMember[], expected: RegExp): Promise<void> {
  return soon(async () => {
    for (const member of members) {
      const found: string[] = [];
      for (const { key } of (await send(member, 'GET', '/v1/buckets/shop/keys')).keys as KeyName[])
        found.push((await member.ask('GET', pathOf(key))).status === 200 ? key : `${key}!`);
      assert.match(found.join(), expected);
    }
  });
}

test('beside 0.4, moves made apart lose nothing, and level 3 waits for its update', async (t) => {
  const released = join(await provideRelease('d6e6b334'), 'main/ringleaf.js');
  const dir = await temporaryDir();
  const started: RunningMember[] = [];
  t.after(async () => {
    await Promise.all(started.map((member) => member.kill()));
    await removeDir(dir);
  });
  async function start(name: string, args: readonly string[], launcher?: string): Promise<RunningMember> {
    started.push(await startMember(join(dir, name), name, args, launcher));
    return started.at(-1)!;
  }
  let ada = await start('ada', ['--create-team', 'Test', '--partitions', '8']);
  let ben = await start('ben', ['--join', (await send(ada, 'POST', '/v1/invites', {})).invite], released);
  await allSeeAll([ada, ben]);
  await send(ada, 'PUT', '/v1/buckets/shop', { merging: 'auto', n: 'all', r: 1, w: 1 });
  await soon(() => send(ada, 'PUT', '/v1/buckets/shop/title', { title: 'The shop' }));
  await soon(async () => assert.match((await ben.ask('GET', '/v1/buckets/shop')).text, /"auto"/));
  await soon(async () => assert.equal((await levelAt(ben)).current, 2));
  for (const key of ['A', 'B', 'a/Filed', 'a/Gone']) await send(ada, 'PUT', `${pathOf(key)}?w=all`, { key });

  await ben.stop();
  await move(ada, 'A', 'X');
  await move(ada, 'a/Filed', 'done/Filed');
  await remove(ada, 'a/Gone');
  await ada.stop();
  ben = await start('ben', samePlace(ben), released);
  await move(ben, 'B', 'X');
  await move(ben, 'a/', 'c/');
  ada = await start('ada', samePlace(ada));
  await allSeeAll([ada, ben]);
  await expect([ada, ben], /^X!,(c|done)\/Filed$/);
  const { current, behind } = await levelAt(ada);
  assert.deepEqual([current, behind], [2, [{ memberId: ben.memberId, name: 'ben', understood: 2 }]]);

  await ben.stop();
  ben = await start('ben', samePlace(ben));
  await expect([ada, ben], /^X,X 2,(c|done)\/Filed$/);
  await soon(async () => assert.equal((await levelAt(ada)).current, 3));
});
