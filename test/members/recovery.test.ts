/** Recovery words on whole members. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { newRecoveryWords } from '../../main/team/access/recovery-words.ts';
import type { Access } from '../../main/contract/index.ts';
import { type Device, formTeam } from './virtual-team.ts';

const REFUSED = { code: 'FORBIDDEN', message: /recovery key isn’t valid/ };

/** Ada is the administrator, and has created words. */
async function withWords(t: TestContext, benIs: Access = 'editor', cleoIs: Access = 'editor') {
  const formed = await formTeam(t, ['ada', 'ben', 'cleo']);
  const { team, ada, ben, cleo } = formed;
  const ids = new Map(team.devices.map((device) => [device, device.member.backend.memberId]));
  const grant = (by: Device, to: Device, access: Access) => by.call('setAccess', { memberId: ids.get(to)!, access });
  const remove = (by: Device, gone: Device) => by.call('removeMember', { member: ids.get(gone)!, force: true });
  /** Waits until the devices show these members, by name. */
  const agree = (expected: string, devices = team.devices) =>
    team.until(async () => {
      for (const device of devices) {
        const members = (await device.call('members', {})).toSorted((a, b) => a.name.localeCompare(b.name));
        const shown = members.map(({ status, access }) => (status === 'up' ? access : status));
        assert.equal(shown.join(' '), expected, `${device.name} shows ${shown.join(' ')}`);
      }
    }, 60_000);
  await ada.call('put', { bucket: 'notes', key: 'saw', value: 'Goggles', encoding: 'utf8', contentType: 'text/plain' });
  await ada.call('enableAccess', { enabled: true });
  await grant(ada, ben, benIs);
  await grant(ada, cleo, cleoIs);
  assert.equal((await ada.call('recovery', {})).exists, false);
  const sheet = await ada.call('createRecovery', {});
  await team.pass(5_000);
  await agree(`admin ${benIs} ${cleoIs}`);
  return { ...formed, sheet, grant, remove, agree };
}

test('an editor recovers the team, and the returning administrator is out', async (t) => {
  const { team, ada, ben, cleo, sheet, remove, agree } = await withWords(t);
  await team.separate([ada], [ben], [cleo]);
  assert.equal((await ben.call('useRecovery', sheet)).own, 'admin');
  await ben.crash();
  await ben.start();
  await remove(ben, ada);
  await team.heal();
  await team.join('dan', ben);
  await agree('removed admin editor editor', [ben, cleo]);
  await team.until(async () => assert.equal((await ada.call('status', {})).membership?.status, 'removed'));
  await assert.rejects(cleo.call('useRecovery', sheet), REFUSED);
});

// @tier ci
test('a reader that alone survives recovers, writes and invites', async (t) => {
  const { team, ada, ben, cleo, sheet, remove, agree } = await withWords(t, 'editor', 'reader');
  for (const lost of [ada, ben]) await lost.crash();
  await cleo.call('useRecovery', sheet);
  await remove(cleo, ada);
  await cleo.crash();
  await cleo.start();
  assert.equal((await cleo.call('teamAccess', {})).promoted, true);
  await remove(cleo, ben);
  await agree('removed removed admin', [cleo]);
  assert.equal((await cleo.call('teamAccess', {})).promoted, undefined);
  await cleo.call('put', {
    bucket: 'notes',
    key: 'drill',
    value: 'Gloves',
    encoding: 'utf8',
    contentType: 'text/plain',
  });
  const dan = await team.join('dan', cleo);
  assert.equal((await dan.call('get', { bucket: 'notes', key: 'saw' })).siblings[0]?.value, 'Goggles');
});

// @tier ci
test('wrong and replaced words change nothing', async (t) => {
  const { ada, ben, sheet, agree } = await withWords(t);
  const newer = await ada.call('createRecovery', {});
  for (const device of [ben, ada])
    for (const wrong of [sheet, { words: newRecoveryWords() }])
      await assert.rejects(device.call('useRecovery', wrong), REFUSED);
  await agree('admin editor editor');
  assert.equal(ben.member.backend.activeSession.engine.standing().recoveryKeys.length, 1);
  await ben.call('useRecovery', newer);
  await agree('admin admin editor');
});

// @tier ci
test('demoting a device that has seen the words revokes them', async (t) => {
  const { ada, ben, sheet, grant, agree } = await withWords(t);
  await ben.call('useRecovery', sheet);
  await agree('admin admin editor');
  await grant(ada, ben, 'editor');
  await assert.rejects(ben.call('useRecovery', sheet), REFUSED);
  const newer = await ada.call('createRecovery', {});
  await ben.call('useRecovery', newer);
  await grant(ben, ada, 'editor');
  await assert.rejects(ada.call('useRecovery', newer), REFUSED);
});

// @tier ci
test('a recovery key does not replace the last administrator', async (t) => {
  const { ada, grant } = await withWords(t);
  await assert.rejects(grant(ada, ada, 'editor'), /needs at least one admin/);
  await assert.rejects(ada.call('leave', { force: true }), /needs at least one admin/);
  assert.equal((await ada.call('recovery', {})).exists, true);
});

// @tier ci
test('one of two administrators that step down apart remains', async (t) => {
  const { team, ada, ben, grant, agree } = await withWords(t, 'admin');
  await team.separate([ada], [ben]);
  for (const admin of [ada, ben]) await grant(admin, admin, 'editor');
  await team.heal();
  await agree('editor admin editor');
});

// @tier ci
test('an heir follows two administrators that leave at once', async (t) => {
  const { ada, ben, cleo, agree } = await withWords(t, 'admin');
  await Promise.all([ada, ben].map((admin) => admin.call('leave', { force: true })));
  await agree('left left admin', [cleo]);
});

// @tier ci
test('a recovery that missed a grant is void, and can be repeated', async (t) => {
  const { team, ada, ben, cleo, sheet, grant, agree } = await withWords(t, 'reader');
  await team.separate([ben]);
  await grant(ada, ben, 'editor');
  await ben.call('useRecovery', sheet);
  await team.heal();
  await agree('admin editor editor');
  await ben.call('useRecovery', sheet);
  await agree('admin admin editor', [ben, cleo]);
});

// @tier ci
test('a recovery is void once it meets a concurrent revocation', async (t) => {
  const { team, ada, ben, cleo, sheet, grant, agree } = await withWords(t);
  await team.separate([ben]);
  await ada.call('createRecovery', {});
  await ben.call('useRecovery', sheet);
  await grant(ben, cleo, 'admin');
  await team.heal();
  await agree('admin editor editor');
});

// @tier ci
test('a senior reader withdraws a recovery that the others refuse', async (t) => {
  const { team, ada, ben, cleo, sheet, remove, agree } = await withWords(t, 'reader');
  await ada.crash();
  await team.separate([ben]);
  for (const device of [ben, cleo]) {
    await device.call('useRecovery', sheet);
    await remove(device, ada);
  }
  await team.heal();
  await agree('removed reader admin', [ben, cleo]);
});

// @tier ci
test('revoking used words keeps the recovery for an absent senior', async (t) => {
  const { team, ada, ben, cleo, sheet, remove, agree } = await withWords(t, 'editor', 'reader');
  await team.separate([ada], [ben], [cleo]);
  await cleo.call('useRecovery', sheet);
  await cleo.call('createRecovery', {});
  await remove(cleo, ada);
  await team.heal();
  await agree('removed editor admin', [ben, cleo]);
  await assert.rejects(ben.call('useRecovery', sheet), REFUSED);
  assert.equal((await ben.call('recovery', {})).exists, true);
});

// @tier ci
test('two readers that recovered apart agree after promoting each other', async (t) => {
  const { team, ada, ben, cleo, sheet, grant, remove, agree } = await withWords(t, 'reader', 'reader');
  await ada.crash();
  await team.separate([ben]);
  for (const device of [ben, cleo]) {
    await device.call('useRecovery', sheet);
    await remove(device, ada);
    await team.pass(10_000);
    const { name } = device;
    await device.call('put', { bucket: 'notes', key: name, value: name, encoding: 'utf8', contentType: 'text/plain' });
  }
  await team.heal();
  await team.pass(10_000);
  await grant(cleo, ben, 'admin');
  await team.pass(10_000);
  await grant(ben, cleo, 'admin');
  await agree('removed admin admin', [ben, cleo]);
  assert.equal((await cleo.call('get', { bucket: 'notes', key: ben.name })).siblings[0]?.value, ben.name);
  // The junior was a reader in between.
  const { changes } = await cleo.call('keptChanges', {});
  assert.deepEqual(
    changes.map(({ key }) => key),
    [cleo.name],
  );
});
