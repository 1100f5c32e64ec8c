// @tier ci
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startLocalMember } from '../harness/local-members.ts';
import { LAUNCHER, removeDir, soon, temporaryDir } from '../harness/member-harness.ts';
import { connectAssistant } from './assistant.ts';

test('an assistant that starts first gets its tools, errors, and answers once the member runs', async (t) => {
  const dataDir = await temporaryDir();
  let member = await startLocalMember(dataDir, 'shop', ['--create-team', 'Shop', '--partitions', '8']);
  t.after(async () => {
    await member.kill();
    await removeDir(dataDir);
  });
  for (const [path, body] of [
    ['stock/keys/Bell.md', 'rings'],
    ['stock/title', '{"title":"Spare parts"}'],
    ['wages/keys/Ada.md', 'secret'],
  ] as const)
    assert.equal((await member.ask('PUT', `/v1/buckets/${path}`, { body })).status, 200);
  await member.stop();

  const options = ['--data-dir', dataDir, '--team', 'Shop', '--bucket', 'Spare parts', '--write'];
  const assistant = await connectAssistant([process.execPath, LAUNCHER, 'mcp', ...options]);
  t.after(() => assistant.client.close());
  const { tools } = await assistant.client.listTools();
  assert.equal(tools.length, 9);
  assert.doesNotMatch(JSON.stringify(tools), /propertyNames/);
  for (const tool of ['folders', 'list']) {
    const { text, isError } = await assistant.attempt(tool, { bucket: 'Spare parts' });
    assert.equal(isError, true);
    assert.match(text, /no member is running/);
  }

  // Calls during the start must not settle on a wrong team or folder.
  const starting = startLocalMember(dataDir, 'shop', []).then((started) => (member = started));
  await soon(async () => assert.equal((await assistant.use('folders')).folders[0].bucket, 'stock')).finally(
    () => starting,
  );
  for (const bucket of ['stock', 'Spare parts'])
    assert.equal((await assistant.use('read', { bucket, key: 'Bell.md' })).siblings[0].text, 'rings');
  assert.equal((await assistant.attempt('read', { bucket: 'wages', key: 'Ada.md' })).isError, true);
});
