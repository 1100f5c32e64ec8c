// @tier ci
// @needs history
/** Starts release 0.4 on a data folder that is or was encrypted. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { provideRelease } from '../../provide/release.ts';
import { protectKey, setEncryption, UNLOCKING_NODE } from '../harness/encryption-steps.ts';
import { LAUNCHER, removeDir, type RunningMember, soon, startMember, temporaryDir } from '../harness/member-harness.ts';

const NOTES = '/v1/buckets/notes/keys';
const VALUES = [
  { key: 'note', type: 'text/plain', body: Buffer.from('quetzalcoatl') },
  { key: 'file', type: 'application/octet-stream', body: randomBytes(1_100_000) },
];
const REFUSED = /exited with [1-9]\d* before it was ready/;

test('0.4 refuses an encrypted folder without harming it, and opens it after decryption', TIMEOUT, async (t) => {
  const root = await temporaryDir();
  const dir = join(root, 'member');
  const released = join(await provideRelease('d6e6b334'), 'main/ringleaf.js');
  const started: RunningMember[] = [];
  t.after(async () => {
    await Promise.all(started.map((member) => member.kill()));
    await removeDir(root);
  });
  const start = async (launcher: string, ...args: string[]): Promise<RunningMember> => {
    const member = await startMember(dir, 'm1', args, launcher, UNLOCKING_NODE);
    started.push(member);
    return member;
  };
  const first = await start(LAUNCHER, '--create-team', 'Test', '--partitions', '8');
  const assertWhole = async (member: RunningMember): Promise<void> => {
    assert.deepEqual([member.memberId, member.teamId], [first.memberId, first.teamId]);
    for (const { key, body } of VALUES) assert.ok((await member.ask('GET', `${NOTES}/${key}`)).bytes.equals(body), key);
    await soon(async () => assert.equal((await member.ask('GET', '/v1/search?q=quetzalcoatl')).json().hits.length, 1));
  };
  await protectKey(first);
  await setEncryption(first, true);
  for (const { key, type, body } of VALUES)
    assert.equal((await first.ask('PUT', `${NOTES}/${key}`, { body, headers: { 'content-type': type } })).status, 200);
  await assertWhole(first);
  await first.stop();

  await assert.rejects(start(released), REFUSED);
  const [keyFile, renamed] = [join(dir, 'identity.key'), join(root, 'identity.key')];
  await rename(keyFile, renamed);
  await assert.rejects(start(released), REFUSED);
  await rename(renamed, keyFile);

  const second = await start(LAUNCHER);
  await assertWhole(second);
  await setEncryption(second, false);
  await second.stop();
  await assertWhole(await start(released));
});
