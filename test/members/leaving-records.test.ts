// @tier ci
/** The records of a leaving member, as its teammates keep them. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { HANDOVER_MARK } from '../../p2p/membership/listen-addresses.ts';
import { TIMEOUT } from '../patience.ts';
import { formTeam } from './virtual-team.ts';

test('MB-18 a member stores and relays the record of a completed handoff', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo, dan } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan']);
  await ada.stop();
  assert.equal((await cleo.call('leave', { timeoutMs: 60_000 })).status, 'left');
  assert.equal((await dan.call('leave', { force: true })).status, 'left');
  await team.until(async () => assert.equal((await ben.call('status', {})).counts.members, 2));
  for (const { address, relay } of await ben.call('members', {})) assert.ok(address !== HANDOVER_MARK && !relay);

  const expectMarks = async (): Promise<void> => {
    const left = ada.member.backend.activeSession.membership.records().filter(({ said }) => said === 'left');
    const marks = left.map(({ name, addresses }) => [name, addresses.includes(HANDOVER_MARK)]);
    assert.deepEqual(Object.fromEntries(marks), { cleo: true, dan: false });
  };
  for (const device of [ben, cleo, dan]) await device.stop();
  for (const device of [ben, ada]) await device.start();
  await team.until(expectMarks);
  for (const device of [ben, ada]) await device.stop();
  await ada.start();
  await expectMarks();
});
