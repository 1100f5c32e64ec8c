// @tier ci
// @needs history
/** The records of a leaving member, in a team with an earlier release. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { HANDOVER_MARK } from '../../p2p/membership/listen-addresses.ts';
import { TIMEOUT } from '../patience.ts';
import { loadRelease } from './releases.ts';
import { formTeam } from './virtual-team.ts';

for (const [version, commit] of [
  ['0.7', 'b900e3495'],
  ['0.8', '3da84f3d'],
] as const) {
  test(`MB-18 a member of ${version} stores and relays the record of a completed handoff`, TIMEOUT, async (t) => {
    const released = await loadRelease(commit);
    const { team, ada, ben, cleo, dan, eve } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan', 'eve']);
    for (const device of [ben, eve]) {
      await device.stop();
      device.release = released;
      await device.start();
    }
    await ada.stop();
    assert.equal((await cleo.call('leave', { timeoutMs: 60_000 })).status, 'left');
    assert.equal((await eve.call('leave', { timeoutMs: 60_000 })).status, 'left');
    assert.equal((await dan.call('leave', { force: true })).status, 'left');
    await team.until(async () => assert.equal((await ben.call('status', {})).counts.members, 2));
    for (const { address, relay } of await ben.call('members', {})) assert.ok(address !== HANDOVER_MARK && !relay);

    const expectMarks = async (): Promise<void> => {
      const left = ada.member.backend.activeSession.membership.records().filter(({ said }) => said === 'left');
      const marks = left.map(({ name, addresses }) => [name, addresses.includes(HANDOVER_MARK)]);
      assert.deepEqual(Object.fromEntries(marks), { cleo: true, dan: false, eve: false });
    };
    for (const device of [ben, cleo, dan, eve]) await device.stop();
    for (const device of [ben, ada]) await device.start();
    await team.until(expectMarks);
    for (const device of [ben, ada]) await device.stop();
    await ada.start();
    await expectMarks();
  });
}
