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

test(
  'MB-19 an early leaver owns nothing in the ring of 0.8, and keeps its weight for a later join',
  TIMEOUT,
  async (t) => {
    const released = await loadRelease('3da84f3d');
    const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
    for (const device of [ada, ben, cleo]) await device.stop();
    ada.release = released;
    await ada.start();
    const dan = await team.add('dan');
    const join = async () => dan.call('join', { invite: (await ada.call('invite', {})).invite });
    const expectDan = (status: string, isOwner: boolean): Promise<void> =>
      team.until(async () => {
        for (const device of [ada, dan]) {
          const seen = (await device.call('members', {})).find(({ name }) => name === 'dan')!;
          assert.deepEqual([seen.status, seen.partitionsOwned > 0], [status, isOwner]);
        }
      });
    await join();
    await expectDan('joining', false);
    const note = { bucket: 'notes', key: 'Plan' };
    await dan.call('put', { ...note, value: 'text', encoding: 'utf8', contentType: 'text/plain', w: 1 });
    await dan.call('leave', { timeoutMs: 5_000 });
    await expectDan('leaving', false);
    await dan.stop();
    await dan.start();
    await expectDan('leaving', false);

    for (const device of [ben, cleo]) await device.start();
    assert.equal((await dan.call('leave', { timeoutMs: 60_000 })).status, 'left');
    assert.equal((await ben.call('get', note)).siblings[0]?.value, 'text');
    await join();
    await expectDan('up', true);
  },
);
