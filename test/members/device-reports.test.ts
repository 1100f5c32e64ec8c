/** Tests how the reports of disk encryption reach teammates. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { EncryptionState } from '../../main/contract/index.ts';
import { observingMessages } from '../bench/office/messages.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const HOUR_MS = 3_600_000;

async function office(t: TestContext) {
  const disks: Record<string, EncryptionState> = { ada: 'on', ben: 'off', rita: 'off' };
  const sent: string[] = [];
  const formed = await formTeam(t, ['ada', 'ben'], {
    adapt: (parts, name) => ({
      ...observingMessages(parts, (kind) => kind.startsWith('report') && sent.push(kind)),
      probeEncryption: async () => ({ state: disks[name] ?? 'unknown', system: 'windows' }),
    }),
  });
  const sees = (device: Device, name: string, state: EncryptionState) =>
    formed.team.until(async () => assert.equal((await reportAt(device, name))?.state, state), 60_000);
  await sees(formed.ada, 'ben', 'off');
  return { ...formed, disks, sent, sees };
}

async function reportAt(device: Device, name: string) {
  return (await device.call('members', {})).find((member) => member.name === name)?.encryption;
}

test("a lost reader's report survives removal and restart, and reaches a newcomer", TIMEOUT, async (t) => {
  const { team, ada, ben, sees } = await office(t);
  await ada.call('enableAccess', { enabled: true });
  const rita = await team.join('rita', ada, { access: 'reader' });
  await sees(ada, 'rita', 'off');
  await sees(rita, 'ada', 'on');
  const { memberId, disk } = await rita.call('status', {});
  await rita.crash();
  await ada.call('removeMember', { member: memberId });
  await ben.stop();
  await ada.crash();
  await ada.start();
  assert.deepEqual(await reportAt(ada, 'rita'), disk.encryption);
  await ben.start();
  await sees(await team.join('cleo', ada), 'rita', 'off');
});

// @tier ci, portable
test('a change made apart arrives, and an idle team sends no reports', TIMEOUT, async (t) => {
  const { team, ada, ben, disks, sent, sees } = await office(t);
  await team.separate([ben]);
  disks['ben'] = 'on';
  await team.skip(HOUR_MS);
  await sees(ben, 'ben', 'on');
  await sees(ada, 'ben', 'off');
  await team.heal();
  await sees(ada, 'ben', 'on');
  await team.pass(5_000);
  sent.length = 0;
  await team.skip(2 * HOUR_MS);
  assert.deepEqual(sent, []);
});

test('an unreadable field of a report counts as absent, and the others stay', TIMEOUT, async (t) => {
  const { ada, ben, sees } = await office(t);
  const phones = [{ id: 'a'.repeat(16), name: 'Phone', person: 'Ben', isReadOnly: false }];
  const body = Buffer.from(JSON.stringify({ encryption: { state: 'on', at: 'soon' }, phones, later: 1 }));
  // Ben's member would replace a report that lists a phone that it lacks.
  t.mock.method(ben.member.backend.activeSession.reports, 'publish', () => undefined);
  ben.member.backend.activeSession.membership.reports.publishReport(body);
  await sees(ada, 'ben', 'unknown');
  assert.deepEqual(ada.member.backend.activeSession.reports.of(ben.member.backend.memberId).phones, phones);
});

// @tier ci, portable
test('a conversion is reported without a probe, and the report outlives the device', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben'], {
    adapt: (parts) => ({
      ...parts,
      probeEncryption: async (_dir, signal) => {
        await parts.clock.sleep(HOUR_MS, signal).catch(() => undefined);
        return { state: 'off', system: 'linux' };
      },
    }),
  });
  const sees = (device: Device, state: EncryptionState) =>
    team.until(async () => assert.equal((await reportAt(device, 'ben'))?.dataFolder, state), 60_000);
  await sees(ada, 'unknown');
  for (const state of ['on', 'off', 'on'] as const) {
    await ben.setEncryption(state === 'on');
    assert.equal((await ben.call('status', {})).disk.encryption?.dataFolder, state);
    await sees(ada, state);
  }
  const { memberId } = await ben.call('status', {});
  await ben.crash();
  await ada.call('removeMember', { member: memberId });
  await sees(await team.join('cleo', ada), 'on');
});
