/** A member serves from its disk before the network has started. */
import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { startMember, type Member } from '../../../../../main/server/member/member.ts';
import { parseStartOptions } from '../../../../../main/base/device/options.ts';
import { realParts } from '../../../../../main/server/member/parts.ts';

let dir = '';
before(async () => {
  dir = await mkdtemp(join(tmpdir(), 'ringleaf-late-'));
  const member = await start();
  await member.dispatch.call('createTeam', { name: 'Lab', partitions: 8 });
  await member.dispatch.call('put', {
    bucket: 'notes',
    key: 'a',
    value: 'there',
    encoding: 'utf8',
    contentType: 'text/plain',
  });
  await member.stop();
});
after(() => rm(dir, { recursive: true }));

function start(startHost = realParts.startHost): Promise<Member> {
  const options = parseStartOptions(
    ['--data-dir', dir, '--no-mdns', '--no-dht', '--listen', '/ip4/127.0.0.1/tcp/0', '--name', 'x', '--machine', 'm'],
    {},
  );
  return startMember(
    options,
    () => undefined,
    { passphrase: () => Promise.reject(new Error('none is needed')), keychain: undefined },
    { ...realParts, startHost },
  );
}

test('records are read before the network runs', async () => {
  const gate = Promise.withResolvers<undefined>();
  const member = await start(async (init) => {
    await gate.promise;
    return realParts.startHost(init);
  });
  const invited = member.dispatch.call('invite', {});
  assert.deepEqual(member.ready.listen, []);
  assert.deepEqual(
    (await member.dispatch.call('keys', { bucket: 'notes' })).keys.map(({ key }) => key),
    ['a'],
  );
  assert.equal((await member.dispatch.call('get', { bucket: 'notes', key: 'a' })).siblings[0]?.value, 'there');
  gate.resolve(undefined);
  await member.online;
  assert.equal(member.ready.listen.length, 1);
  const { invite } = await invited;
  assert.ok(invite.length > 150, 'the invite must include the address that became known later');
  await member.stop();
});

test('a network that cannot start ends the member', async () => {
  const member = await start(() => Promise.reject(new Error('no such address')));
  await assert.rejects(member.online, /no such address/);
  await member.stop();
});
