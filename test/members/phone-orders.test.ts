// @tier ci, portable
/** An administrator changes phones that connect through other computers. */
import assert from 'node:assert/strict';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import type { PhoneRef } from '../../main/contract/index.ts';
import { PHONE_ORDERS_MAX, REPORT_STAMP_MAX } from '../../main/shared/people/limits.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const [FIRST, SECOND] = ['1'.repeat(16), '2'.repeat(16)];
const WAIT_MS = 60_000;

const idOf = (device: Device): string => device.member.backend.memberId;
const reportsOn = (device: Device) => device.member.backend.activeSession.reports;
const readOnlyOn = async (device: Device) => (await device.call('phones', {})).phones.map(({ readOnly }) => readOnly);

/** A phone as `ACCESS`, or `ACCESS>PENDING`. */
async function shownOn(device: Device, { memberId, phoneId }: PhoneRef): Promise<string | undefined> {
  const devices = (await device.call('people', {})).people.flatMap((person) => person.devices);
  const phone = devices.find((one) => one.memberId === memberId && one.phoneId === phoneId);
  return phone && [phone.access, phone.pending ?? []].flat().join('>');
}

/** Gives the device two phones of Dana, who has no computer. */
async function addPhones(team: VirtualTeam, device: Device): Promise<void> {
  const teamId = device.member.backend.team()?.teamId;
  const phone = { name: 'Phone', person: 'Dana', madeAt: 0, seenAt: Math.floor(team.clock.wallMs()) };
  const phones = [FIRST, SECOND].map((phoneId) => ({ ...phone, phoneId, keyHash: '0'.repeat(64) }));
  await device.stop();
  writeFileSync(join(device.dataDir, 'phones.json'), JSON.stringify({ teamId, place: null, phones }));
  await device.start();
}

/** Ada is the administrator, and Ben's computer has the phones. */
async function office(t: TestContext) {
  const formed = await formTeam(t, ['ada', 'ben', 'cleo']);
  const { team, ada, ben } = formed;
  await ada.call('enableAccess', { enabled: true });
  await addPhones(team, ben);
  const phone = { memberId: idOf(ben), phoneId: FIRST };
  /** Waits until all running devices show the phone so. */
  const agree = (expected: string | undefined) =>
    team.until(async () => {
      for (const device of team.devices) if (device.isRunning) assert.equal(await shownOn(device, phone), expected);
    }, WAIT_MS);
  const grant = async (device: Device, access: 'admin' | 'editor' | 'reader') => {
    await ada.call('setMembersAccess', { members: [idOf(device)], access });
    await team.until(async () => assert.equal((await device.call('status', {})).teamAccess.own, access));
  };
  await agree('editor');
  return { ...formed, phone, phones: [phone], agree, grant };
}

test('a change reaches a phone whose computer is never on together with the administrator', async (t) => {
  const { team, ada, ben, cleo, phone, phones, agree } = await office(t);
  const adaId = idOf(ada);
  for (const [access, waiting, shown, readOnly] of [
    ['reader', 'editor>reader', 'reader', [true, false]],
    ['admin', 'reader>editor', 'editor', [false, false]],
    ['removed', 'editor>removed', undefined, [false]],
  ] as const) {
    await ben.stop();
    await (access === 'removed'
      ? ada.call('removeMembers', { phones })
      : ada.call('setMembersAccess', { phones, access }));
    assert.equal(await shownOn(ada, phone), waiting);
    await ada.crash();
    await ada.start();
    await agree(waiting);
    await ada.stop();
    await ben.start();
    await agree(shown);
    await ben.crash();
    await ben.start();
    assert.deepEqual(await readOnlyOn(ben), readOnly);
    await ada.start();
    await team.until(() => assert.deepEqual(reportsOn(cleo).of(adaId).phoneOrders, []), WAIT_MS);
  }
  await ada.call('removeMembers', { phones });
  assert.deepEqual(reportsOn(ada).of(adaId).phoneOrders, []);
});

// @tier ci
test('an order applies once, and gives a phone no more than its computer has', async (t) => {
  const { team, ada, ben, phone, phones, agree, grant } = await office(t);
  await ben.stop();
  await ada.call('setMembersAccess', { phones, access: 'reader' });
  await agree('editor>reader');
  await ada.stop();
  await ben.start();
  await agree('reader');
  await ben.call('changePhone', { phoneId: FIRST, readOnly: false });
  await ben.stop();
  await ben.start();
  await agree('editor');
  await ada.start();
  await agree('editor');

  await ada.call('setMembersAccess', { members: [phone.memberId], phones, access: 'reader' });
  await agree('reader');
  await ada.call('setMembersAccess', { phones, access: 'editor' });
  await team.until(async () => assert.deepEqual(await readOnlyOn(ben), [false, false]), WAIT_MS);
  await agree('reader');
  await grant(ben, 'editor');
  await agree('editor');
});

// @tier ci
test('only an administrator’s order counts, and only on the computer that it names', async (t) => {
  const { team, ada, ben, cleo, phone, phones, agree } = await office(t);
  await assert.rejects(cleo.call('removeMembers', { phones }), { code: 'FORBIDDEN' });
  await assert.rejects(ada.call('removeMembers', { members: [] }), { code: 'BAD_REQUEST' });
  await assert.rejects(ada.call('removeMembers', { phones: [phone, { ...phone, memberId: 'x' }] }), {
    code: 'NOT_FOUND',
  });
  // Cleo's own member would withdraw the order.
  const { membership } = cleo.member.backend.activeSession;
  t.mock.method(reportsOn(cleo), 'publish', () => undefined);
  const twin = { id: FIRST, name: 'Phone', person: 'Dana', isReadOnly: false, stamp: REPORT_STAMP_MAX };
  const phoneOrders = [{ ...phone, access: 'removed', stamp: 1 }];
  membership.reports.publishReport(Buffer.from(JSON.stringify({ phones: [twin], phoneOrders })));
  await team.until(() => {
    for (const device of [ada, ben]) assert.deepEqual(reportsOn(device).of(idOf(cleo)).phoneOrders, phoneOrders);
  }, WAIT_MS);
  await ada.call('removeMembers', { phones: [{ memberId: idOf(cleo), phoneId: FIRST }] });
  await team.until(() => assert.equal(reportsOn(ben).of(idOf(ada)).phoneOrders?.length, 1), WAIT_MS);
  await team.idle();
  assert.deepEqual(await readOnlyOn(ben), [false, false]);
  await ada.call('setMembersAccess', { phones, access: 'reader' });
  await agree('reader');

  const many = Array.from({ length: PHONE_ORDERS_MAX }, (_, i) => ({ ...phone, phoneId: `${i}`.padStart(16, '0') }));
  await assert.rejects(ada.call('removeMembers', { phones: many }), { code: 'OVERLOADED' });
  await ada.call('removeMembers', { members: [idOf(cleo)] });
  await team.until(() => assert.deepEqual(reportsOn(ben).of(idOf(ada)).phoneOrders, []), WAIT_MS);
});

// @tier ci
test('of orders given apart the latest wins, and a removal always', async (t) => {
  const { team, ada, ben, cleo, phones, agree, grant } = await office(t);
  await grant(cleo, 'admin');
  await team.separate([ada], [cleo]);
  await ada.call('setMembersAccess', { phones, access: 'editor' });
  await team.pass(1_000);
  await cleo.call('setMembersAccess', { phones, access: 'reader' });
  await team.separate([ada]);
  await team.until(async () => assert.deepEqual(await readOnlyOn(ben), [true, false]), WAIT_MS);
  await team.heal();
  await agree('reader');
  await team.separate([ben]);
  await ada.call('removeMembers', { phones });
  await team.pass(1_000);
  await cleo.call('setMembersAccess', { phones, access: 'editor' });
  await team.heal();
  await agree(undefined);
});

// @tier ci
test('an administrator steps down only after another has taken its order over', async (t) => {
  const { team, ada, ben, cleo, phones, agree, grant } = await office(t);
  await grant(cleo, 'admin');
  await team.pass(5_000);
  await ben.stop();
  await cleo.stop();
  const change = { members: [idOf(ada)], phones, access: 'reader' } as const;
  await assert.rejects(ada.call('setMembersAccess', change), /is still an admin/);
  await cleo.start();
  await team.until(
    async () => assert.equal((await ada.call('setMembersAccess', change))[0]?.access, 'reader'),
    WAIT_MS,
  );
  await ada.stop();
  await ben.start();
  await agree('reader');
});

// @tier ci
test('an order waits until the phone’s computer has saved it', async (t) => {
  const { team, ada, ben, phones, agree } = await office(t);
  const file = join(ben.dataDir, 'phones.json');
  rmSync(file);
  mkdirSync(file);
  await ada.call('removeMembers', { phones });
  await team.until(async () => assert.deepEqual(await readOnlyOn(ben), [false]), WAIT_MS);
  await team.pass(10_000);
  await agree('editor>removed');
  rmSync(file, { recursive: true });
  await agree(undefined);
  await ben.crash();
  await ben.start();
  assert.deepEqual(await readOnlyOn(ben), [false]);
});
