/** People and their former names among whole members. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { OwnNames } from '../../main/base/device/own-names.ts';
import { DataFiles } from '../../main/base/runtime/data-files.ts';
import { readAliases } from '../../main/data/people/aliases.ts';
import { exportTable } from '../../main/exchange/sheets/index.ts';
import { phoneDispatch } from '../../main/server/api/phone/phone-dispatch.ts';
import { type Device, formTeam } from './virtual-team.ts';

const idOf = (device: Device): string => device.member.backend.memberId;
const dueOn = async (device: Device) => (await device.call('due', {})).items.map(({ person }) => person);
const listedOn = async (device: Device) =>
  (await device.call('people', {})).people.map(({ name, aliases }) => [name, ...aliases].join('='));

async function named(t: TestContext) {
  const formed = await formTeam(t, ['ada', 'ben']);
  const { team, ada, ben } = formed;
  /** Waits until all devices list these people, as `NAME=ALIAS=ALIAS`. */
  const agree = (...expected: string[]) =>
    team.until(async () => {
      for (const device of team.devices) assert.deepEqual(await listedOn(device), expected);
    }, 30_000);
  const isStored = async (key: string) =>
    (await team.run(readAliases(ada.member.backend.activeSession.engine))).has(key);
  await ada.call('rename', { person: 'Ada' });
  await ben.call('rename', { person: 'Ben' });
  await agree('Ada', 'Ben');
  return { ...formed, agree, isStored };
}

async function assign(device: Device, who: string): Promise<void> {
  const columns = [
    { field: 'who', label: 'Who', kind: 'person' },
    { field: 'due', label: 'Due', kind: 'date', reminder: { person: 'who' } },
  ] as const;
  await device.call('setColumns', { bucket: 'tasks', columns });
  const value = JSON.stringify({ who, due: (await device.call('due', {})).today });
  await device.call('put', { bucket: 'tasks', key: who, value, encoding: 'utf8', contentType: 'application/json' });
}

test('reminders follow names that were corrected apart', async (t) => {
  const { team, ada, ben, agree } = await named(t);
  await assign(ada, 'ADA');
  await team.separate([ada]);
  await ada.call('rename', { person: 'Adah' });
  await ben.call('rename', { person: 'Benno' });
  assert.deepEqual(await dueOn(ada), ['Adah']);
  await ada.crash();
  await ada.start();
  await team.heal();
  await agree('Adah=Ada', 'Benno=Ben');
  assert.deepEqual([await dueOn(ada), await dueOn(ben)], [['Adah'], []]);
  await ada.call('rename', { person: 'Ada' });
  await agree('Ada=Adah', 'Benno=Ben');
  await ada.call('rename', { person: 'Cleo', samePerson: false });
  await agree('Ada=Adah', 'Benno=Ben', 'Cleo');
  assert.deepEqual(await dueOn(ben), [null]);
});

test('a shared name makes an alias only on request', async (t) => {
  const { ben, agree } = await named(t);
  await ben.call('rename', { person: 'ada' });
  await agree('Ada');
  await ben.call('rename', { person: 'Adah' });
  await agree('Ada', 'Adah');
});

// @tier ci
test('a correction on one computer holds for the other, but not for a newcomer', async (t) => {
  const { team, ada, ben, agree } = await named(t);
  await ben.call('rename', { person: 'Ada' });
  await assign(ada, 'Ada');
  await agree('Ada');
  await ben.call('rename', { person: 'Adah', samePerson: true });
  await agree('Adah=Ada');
  assert.deepEqual([await dueOn(ada), await dueOn(ben)], [['Adah'], ['Adah']]);
  await ben.call('rename', { person: 'Adele', samePerson: true });
  await agree('Adele=Ada=Adah');
  await ada.call('rename', { person: 'Berg', samePerson: true });
  await agree('Berg=Ada=Adah=Adele');
  await (await team.join('new', ada)).call('rename', { person: 'Adele' });
  await agree('Adele', 'Berg=Ada=Adah');
  assert.equal((await ben.call('people', {})).me, 'Berg');
  await ada.call('separatePerson', { name: 'Adele' });
  await team.until(async () => assert.equal((await ben.call('people', {})).me, 'Adele'), 30_000);
});

// @tier ci
test('a reader reports only free names for its own user, and only while it is a member', async (t) => {
  const { team, ada, ben, agree, isStored } = await named(t);
  await ada.call('rename', { person: 'Adah' });
  await ada.call('enableAccess', { enabled: true });
  const gone = await team.join('gone', ada);
  await gone.call('rename', { person: 'Gone' });
  await ada.call('setMembersAccess', { members: [idOf(ben)], access: 'reader' });
  await agree('Adah=Ada', 'Ben', 'Gone');
  await ada.call('removeMembers', { members: [idOf(gone)] });
  const claims = Object.entries({ Ada: 'Ben', Adah: 'Ben', Gone: 'Ben', X: 'Adah', B: 'Ben', Benny: 'Ben' });
  ben.member.backend.activeSession.reports.publish({
    aliases: claims.map(([name, to]) => ({ name, to, stamp: 2 ** 50, members: [idOf(ada)] })),
  });
  const lists = (...expected: string[]) =>
    team.until(async () => assert.deepEqual(await listedOn(ada), expected), 30_000);
  await lists('Adah=Ada', 'Ben=B=Benny');
  await ada.call('separatePerson', { name: 'B' });
  await lists('Adah=Ada', 'Ben=Benny');
  await ada.call('removeMembers', { members: [idOf(ben)] });
  await lists('Adah=Ada');
  assert.equal(await isStored('benny'), false);
});

// @tier ci
test('a newcomer takes a former name, but not the names before it', async (t) => {
  const { team, ada, agree } = await named(t);
  for (const person of ['Anna', 'Berg']) await ada.call('rename', { person });
  await ada.call('mergePeople', { from: 'B.', to: 'Ben' });
  await (await team.join('anna', ada)).call('rename', { person: 'Anna' });
  await agree('Anna', 'Ben=B.', 'Berg=Ada');
});

// @tier ci
test('merges and corrections can be undone, also in a cycle', async (t) => {
  const { team, ada, ben, agree } = await named(t);
  await assert.rejects(ada.call('mergePeople', { from: 'ben', to: 'Ada' }), /still uses the name/);
  await team.separate([ada]);
  await ada.call('mergePeople', { from: 'X', to: 'Y' });
  await team.pass(1_000);
  await ben.call('mergePeople', { from: 'Y', to: 'X' });
  await team.heal();
  await agree('Ada', 'Ben', 'X=Y');
  await ada.call('separatePerson', { name: 'y' });
  await ben.call('rename', { person: 'Cleo' });
  await agree('Ada', 'Cleo=Ben');
  await ada.call('separatePerson', { name: 'Ben' });
  await agree('Ada', 'Cleo');
});

// @tier ci
test('the alias of a reader that started with another --person is stored after a promotion', async (t) => {
  const { team, ada, ben, agree, isStored } = await named(t);
  await ada.call('enableAccess', { enabled: true });
  await ada.call('setMembersAccess', { members: [idOf(ben)], access: 'reader' });
  await team.pass(10_000);
  await ben.stop();
  await OwnNames.open(new DataFiles(ben.dataDir), { name: 'ben', isNamed: true, person: 'Benno' });
  await ben.start();
  await agree('Ada', 'Benno=Ben');
  await assert.rejects(ben.call('mergePeople', { from: 'B.', to: 'Ben' }), { code: 'FORBIDDEN' });
  await ada.call('mergePeople', { from: 'B.', to: 'Ben' });
  await team.join('screen', ada, { access: 'reader' });
  await agree('Ada', 'Benno=B.=Ben');
  await ben.call('rename', { person: 'Bert' });
  await agree('Ada', 'Bert=B.=Ben=Benno');
  assert.equal(await isStored('ben'), false);
  await ada.call('setMembersAccess', { members: [idOf(ben)], access: 'editor' });
  await team.until(async () => assert.ok(await isStored('ben')), 30_000);
});

// @tier ci
test('a phone has its own person, which the whole team sees', async (t) => {
  const { team, ada, ben, agree } = await named(t);
  await assign(ada, 'Cleo');
  await ada.stop();
  const phoneId = '0'.repeat(16);
  const saved = { phoneId, name: 'Phone', madeAt: 0, seenAt: Math.floor(team.clock.wallMs()), keyHash: '0'.repeat(64) };
  const file = { teamId: ben.member.backend.team()?.teamId, place: null, phones: [saved] };
  writeFileSync(join(ada.dataDir, 'phones.json'), JSON.stringify(file));
  await ada.start();
  await team.until(
    async () => assert.equal((await ben.call('people', {})).people[0]?.devices[1]?.phoneId, phoneId),
    30_000,
  );
  await ada.call('rename', { person: 'Adah' });
  for (const person of ['Cleo', 'Clio']) await ada.call('changePhone', { phoneId, person });
  await agree('Adah=Ada', 'Ben', 'Clio=Cleo');
  const phone = phoneDispatch(
    ada.member.dispatch,
    'Phone',
    () => true,
    () => false,
    () => 'Clio',
  );
  assert.equal((await team.run(phone.call('due', {}))).total, 1);
  // The alias may reach Ben before the report that names the phone's user.
  await team.until(async () => assert.deepEqual([await dueOn(ada), await dueOn(ben)], [[], []]), 30_000);
  await ada.call('changePhone', { phoneId, person: 'Ada', samePerson: false });
  await assign(ada, 'Ada');
  await agree('Ada', 'Adah', 'Ben', 'Clio=Cleo');
  const { rows } = await team.run(exportTable(ben.member.backend.activeSession.engine, 'tasks'));
  assert.deepEqual(
    [...rows].map((row) => row[1]),
    ['Who', 'Ada', 'Clio'],
  );
  await ada.call('removePhone', { phoneId });
  await team.until(async () => assert.deepEqual(await dueOn(ben), [null]), 30_000);
  await agree('Adah=Ada', 'Ben', 'Clio=Cleo');
});

// @tier ci
test('a change of several devices affects exactly the given ids', async (t) => {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  for (const device of team.devices) await device.call('rename', { person: 'Ada' });
  await ada.call('enableAccess', { enabled: true });
  await ada.call('setMembersAccess', { members: [ben, cleo].map(idOf), access: 'admin' });
  await assert.rejects(ada.call('removeMembers', { members: [idOf(ben), '0'.repeat(16)] }), { code: 'NOT_FOUND' });
  await assert.rejects(ada.call('removeMembers', { members: [ben, ada].map(idOf) }), { code: 'BAD_REQUEST' });
  const members = [ada, ben].map(idOf);
  const changed = await ada.call('setMembersAccess', { members, access: 'editor' });
  assert.deepEqual(
    changed.map(({ status, access }) => `${status} ${access}`),
    ['up editor', 'up editor'],
  );
  await team.pass(5_000);
  await cleo.call('removeMembers', { members });
  assert.deepEqual(
    (await cleo.call('people', {})).people[0]?.devices.map(({ name }) => name),
    ['cleo'],
  );
});
