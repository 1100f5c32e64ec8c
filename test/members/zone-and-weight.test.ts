import assert from 'node:assert/strict';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { type Device, formTeam } from './virtual-team.ts';

const ATTIC = ['--zone', 'attic', '--weight', '0'];

async function restart(device: Device, args: readonly string[] = []): Promise<void> {
  await device.stop();
  await device.start(args);
}

async function placeOf(device: Device): Promise<readonly unknown[]> {
  const { zone, weight } = (await device.call('members', {})).find(({ self }) => self)!;
  return [zone, weight];
}

test('zone and weight last until an option changes them', async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const ben = await team.add('ben');
  await restart(ben, ATTIC);
  await restart(ben);
  await ben.call('join', { invite: (await ada.call('invite', {})).invite });
  await restart(ben);
  await team.until(async () => assert.equal((await ben.call('status', {})).membership?.status, 'up'));
  assert.deepEqual(await placeOf(ben), ['attic', 0]);
  assert.equal((await ben.call('status', {})).counts.partitions, 0);

  await restart(ben, ['--weight', '1']);
  assert.deepEqual(await placeOf(ben), ['attic', 1]);
  await restart(ben, ['--zone', '']);
  await restart(ben);
  assert.deepEqual(await placeOf(ben), [null, 1]);
});

test('without a readable file, zone and weight come from the member record', async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  const file = join(ada.dataDir, 'place.json');
  await restart(ada, ATTIC);
  for (const lose of [() => rm(file, { force: true }), () => writeFile(file, '{"zone":')]) {
    await lose();
    await restart(ada);
    assert.deepEqual(await placeOf(ada), ['attic', 0]);
  }
});
