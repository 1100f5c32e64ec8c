/** Members that share a machine id, as computers cloned from one image do. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { OWN_MACHINE_FILE } from '../../main/base/device/data-dir.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const IMAGE = ['--machine', 'ada'];
const bucket = 'notes';
const KEYS = Array.from({ length: 20 }, (_, at) => `Note ${at}`);

const verdictOf = async (device: Device) => (await device.call('status', {})).safety.verdict;

async function restart(device: Device, args: readonly string[]): Promise<void> {
  await device.crash();
  await device.start(args);
}

/** Two members with the machine id `ada`, and notes that are each on one of them. */
async function formClones(t: TestContext): Promise<{ team: VirtualTeam; ada: Device; ben: Device }> {
  const { team, ada } = await formTeam(t, ['ada']);
  const ben = await team.add('ben');
  await restart(ben, IMAGE);
  await ben.call('join', { invite: (await ada.call('invite', {})).invite });
  await team.until(async () => assert.equal((await ben.call('status', {})).membership?.status, 'up'));
  await ada.call('beginBucket', { bucket });
  await team.pass(10_000);
  for (const key of KEYS)
    await ada.call('put', { bucket, key, contentType: 'text/markdown', encoding: 'utf8', value: key });
  return { team, ada, ben };
}

async function countHeld(device: Device): Promise<number> {
  const query = { bucket, prefix: '', after: undefined, limit: 100, conflictsOnly: false };
  return (await device.store.list(query)).length;
}

test('HH-35 members with one machine id are not safe to close, and are named', async (t) => {
  const { team, ada, ben } = await formClones(t);
  assert.equal((await countHeld(ada)) + (await countHeld(ben)), KEYS.length);
  await restart(ada, []);
  await team.pass(60_000);
  for (const [device, other] of [
    [ada, 'ben'],
    [ben, 'ada'],
  ] as const) {
    const { safety, closing } = await device.call('status', {});
    assert.deepEqual([safety.verdict, safety.isSafe], ['one-copy', false]);
    assert.match(safety.detail, new RegExp(`${other} have the same machine ID, so they share one copy`));
    assert.deepEqual([closing.verdict, closing.isSafe, closing.words], ['safe', true, 'No second copy']);
    assert.deepEqual(await device.call('machine', {}), { machine: 'ada', own: false });
    const { findings } = await device.call('doctor', {});
    assert.match(findings.find(({ id }) => id === 'same-machine')?.title ?? '', /share one copy/);
  }
});

// @tier ci, portable
test('HH-35 an own machine id gives each member every record, and is safe only then', async (t) => {
  const { team, ada, ben } = await formClones(t);
  await ben.stop();
  const info = await ada.call('setMachine', { own: true });
  assert.deepEqual(await ada.call('setMachine', { own: true }), info);
  await restart(ada, []);
  await team.pass(60_000);
  assert.deepEqual([await ada.call('machine', {}), await verdictOf(ada)], [info, 'waiting']);

  await ben.start(IMAGE);
  await team.until(async () => assert.deepEqual([await verdictOf(ada), await verdictOf(ben)], ['safe', 'safe']));
  assert.deepEqual([await countHeld(ada), await countHeld(ben)], [KEYS.length, KEYS.length]);

  assert.deepEqual(await ada.call('setMachine', { own: false }), { machine: 'ada', own: false });
  assert.equal(await verdictOf(ada), 'one-copy');
  await restart(ada, []);
  assert.equal((await ada.call('machine', {})).own, false);
});

test('an own machine id ends with the id that it replaced, or with its file', async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  await ada.call('setMachine', { own: true });
  await restart(ada, ['--machine', 'attic']);
  assert.deepEqual(await ada.call('machine', {}), { machine: 'attic', own: false });
  writeFileSync(join(ada.dataDir, OWN_MACHINE_FILE), '{"version":');
  await restart(ada, []);
  assert.deepEqual(await ada.call('machine', {}), { machine: 'ada', own: false });
});
