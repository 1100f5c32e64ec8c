// @tier ci
/** The status and the doctor report devices that are off, distant or isolated. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const MINUTE_MS = 60_000;
const bucket = 'notes';

const safetyOf = async (device: Device) => (await device.call('status', {})).safety;

function untilSafe(team: VirtualTeam, device: Device): Promise<void> {
  return team.until(async () => assert.equal((await safetyOf(device)).words, 'Safe to close'), MINUTE_MS);
}

test('HH-32 with two of four devices off, added files reach a fallback and are safe', async (t) => {
  const { team, ada, cleo, dan } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan']);
  await untilSafe(team, ada);
  for (const device of [cleo, dan]) await device.stop();
  await team.pass(MINUTE_MS);
  const { uploads } = ada.member.backend.activeSession.files;
  for (let at = 0; at < 8; at += 1) {
    const file = { bucket, key: `${at}.zip`, contentType: 'application/zip', ...(at >= 4 && { w: 'any' as const }) };
    await team.run(uploads.store(file, Readable.from([randomBytes(1_100_000)])));
    await untilSafe(team, ada);
  }
});

test('HH-36 settings and removals are not safe until another machine has them', async (t) => {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  const { memberId } = await cleo.call('status', {});
  const changes = [
    () => ada.call('setBucket', { bucket, historyDays: 9 }),
    () => ada.call('removeMember', { member: memberId }),
  ];
  const restart = async (): Promise<void> => {
    await ada.crash();
    await ada.start();
  };
  await cleo.stop();
  for (const change of changes) {
    await untilSafe(team, ada);
    await team.pass(MINUTE_MS);
    await ben.stop();
    await restart();
    await untilSafe(team, ada);
    for (const step of [change, restart]) {
      await step();
      await team.pass(10_000);
      const { verdict, detail } = await safetyOf(ada);
      assert.match(detail, /settings haven’t synced/);
      assert.equal(verdict, 'waiting');
    }
    await ben.start();
  }
  await untilSafe(team, ada);
});

test('a device that only a teammate reaches is not called offline', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['desk', 'ada', 'ben']);
  const indirect = async () => (await ada.call('members', {})).filter((one) => one.indirect).map(({ name }) => name);
  team.network.bridges.add('desk');
  await team.separate([ada], [ben]);
  await ada.call('put', { bucket, key: 'Plan', contentType: 'text/plain', encoding: 'utf8', value: 'Roof' });
  await team.pass(MINUTE_MS);
  const { safety, closing } = await ada.call('status', {});
  for (const { detail } of [safety, closing]) {
    assert.match(detail, /ben is online but not connected to this device/);
    assert.doesNotMatch(detail, /will sync/);
  }
  assert.deepEqual(await indirect(), ['ben']);

  await ben.crash();
  await team.until(async () => assert.match((await safetyOf(ada)).detail, /ben will sync when it’s back/), MINUTE_MS);
  // After a start, the desk relays the last heartbeat of the stopped device.
  await ada.stop();
  await ada.start();
  for (let look = 0; look < 20; look += 1) {
    await team.pass(1_000);
    assert.deepEqual(await indirect(), []);
  }
});

test('teammates read and write over a round trip that outlasts a probe', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ben.stop();
  team.network.shape('ben', { bytesPerSecond: 1e6, delayMs: 550, queueMs: 100 });
  await ben.start();
  await team.pass(15_000);
  for (const [writer, reader] of [
    [ada, ben],
    [ben, ada],
  ] as const) {
    const name = { bucket, key: writer.name };
    const { acks } = await writer.call('put', { ...name, contentType: 'text/plain', encoding: 'utf8', value: 'Roof' });
    assert.deepEqual([acks, (await reader.call('get', name)).siblings[0]?.value], [2, 'Roof']);
    await untilSafe(team, writer);
  }
});
