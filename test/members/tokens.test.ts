/** Scoped tokens follow their device's access and membership. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { scopedDispatch } from '../../main/server/api/tokens/scoped-dispatch.ts';
import { type Device, formTeam } from './virtual-team.ts';

const SCOPE = { name: 'Script', buckets: ['stock'], write: true };
const bearerOf = (device: Device, token: string) => device.member.dispatch.tokens.authenticate(token);

test('a token can do no more than its device, and ends when the device is removed', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  const { token } = await ben.call('createToken', SCOPE);
  const { grant, signal } = bearerOf(ben, token);
  assert.throws(() => bearerOf(ada, token), { code: 'UNAUTHORIZED' });
  const batch = { bucket: 'stock', puts: [{ key: 'Saw', value: '{}' }] };
  const write = () => team.run(scopedDispatch(ben.member.dispatch, grant).call('batch', batch));
  assert.equal((await write()).puts[0]?.status, 200);

  const { memberId } = ben.member.backend;
  await ada.call('enableAccess', { enabled: true });
  await ada.call('setAccess', { memberId, access: 'reader' });
  await team.until(() => assert.rejects(write(), { code: 'FORBIDDEN' }));
  await assert.rejects(ben.call('createToken', SCOPE), { code: 'FORBIDDEN' });

  await ada.call('removeMember', { member: memberId });
  await team.until(() => assert.ok(signal.aborted));
  await assert.rejects(ben.call('createToken', { ...SCOPE, write: false }), { code: 'NO_TEAM' });
});

test('a token does not return when its device leaves and joins again', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  const { token } = await ben.call('createToken', SCOPE);
  await ben.call('leave', {});
  await team.until(() => assert.throws(() => bearerOf(ben, token), { code: 'UNAUTHORIZED' }));
  await ben.call('join', { invite: (await ada.call('invite', {})).invite });
  await ben.stop();
  await ben.start();
  assert.throws(() => bearerOf(ben, token), { code: 'UNAUTHORIZED' });
  assert.deepEqual(await ben.call('tokens', {}), { tokens: [] });
});
