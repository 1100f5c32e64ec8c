// @tier ci, portable
/**
 * In the fixture, ben runs 0.10. He has set an expiry rule, deleted the folder `plans` and saved a view of `shelf`. Then
 * ada has joined with 0.11, ordered the rows of `tasks` and given `jobs` cells of several values. Ben has edited,
 * renamed and restored those rows, changed their views and columns, made `backup.jsonl`, and written a note after ada
 * had stopped.
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { unpackTeam } from './released-devices.ts';
import type { Device } from './virtual-team.ts';

const PAST_S = Date.parse('2025-06-01') / 1_000;
/** The job that has deleted `plans`. */
const DELETION = '69b68bfccec8bfd7';
const IN_ORDER = ['Survey', 'Order', 'Draw', 'Build', 'Added'];

async function keysInView(device: Device, bucket: string, view: string): Promise<string[]> {
  return (await device.call('queryRecords', { bucket, view })).records.map(({ key }) => key);
}

test('ST-129 what 0.10 has stored beside 0.11 stays readable, and its unsynced write arrives', TIMEOUT, async (t) => {
  const team = await unpackTeam(t, 'mixed-e0e8b487', ['ada', 'ben']);
  const [ada, ben] = [await team.open('ada'), await team.open('ben')];
  const value = JSON.stringify({ until: PAST_S });
  await team.until(async () => assert.equal((await ada.call('keys', { bucket: 'notes', here: true })).keys.length, 1));
  await ada.call('put', { bucket: 'passes', key: 's', value, encoding: 'utf8', contentType: 'application/json' });

  for (const device of [ada, ben]) {
    await team.until(async () => assert.deepEqual(await keysInView(device, 'tasks', 'Steps'), IN_ORDER));
    assert.deepEqual(await keysInView(device, 'tasks', 'Top'), ['Draw', 'Build', 'Order', 'Survey', 'Added']);
    assert.deepEqual(await keysInView(device, 'shelf', 'Stock'), ['Bolts', 'Nails']);

    assert.deepEqual((await device.call('columns', { bucket: 'jobs' })).columns, [
      { field: 'who', label: 'WHO', kind: 'person', multiple: true },
      { field: 'photos', label: 'PHOTOS', kind: 'file', multiple: true },
    ]);
    const { siblings } = await device.call('get', { bucket: 'jobs', key: 'Roof' });
    assert.deepEqual(
      siblings.map((sibling) => JSON.parse(sibling.value ?? '')),
      [{ who: ['Anna', 'Ben'], photos: '![a](a.png) ![b](z.png)' }],
    );

    // The rule reads only seconds.
    await team.until(async () => {
      const { keys } = await device.call('keys', { bucket: 'passes' });
      assert.deepEqual(
        keys.map(({ key }) => key),
        ['ms'],
      );
    });
    assert.partialDeepStrictEqual((await device.call('trashItems', { bucket: 'plans' })).items, [{ key: 'Roof.md' }]);
  }

  const { id } = await ben.call('undoJob', { id: DELETION });
  assert.partialDeepStrictEqual(await ben.call('awaitJob', { id }), { state: 'done', failed: 0 });
  assert.equal((await ada.call('get', { bucket: 'plans', key: 'Roof.md' })).siblings[0]?.value, 'Roof');
  assert.deepEqual([...ada.errors, ...ben.errors], []);
});

test('a backup by 0.10 restores the order of rows', TIMEOUT, async (t) => {
  const team = await unpackTeam(t, 'mixed-e0e8b487', []);
  const cleo = await team.add('cleo');
  await cleo.call('createTeam', { name: 'Other', partitions: 8 });
  assert.deepEqual((await cleo.call('restoreBackup', { file: join(team.dir, 'backup.jsonl') })).failed, []);
  assert.deepEqual(await keysInView(cleo, 'tasks', 'Steps'), IN_ORDER);
});

test('MB-200 a device that 0.11 knew to run 0.10 is named while it stays off', TIMEOUT, async (t) => {
  const team = await unpackTeam(t, 'mixed-e0e8b487', ['ada', 'ben']);
  const ada = await team.open('ada');
  const behind = async () => (await ada.call('status', {})).level?.behind.map(({ name }) => name);
  await team.pass(60_000);
  assert.deepEqual(await behind(), ['ben']);
  const { findings } = await ada.call('doctor', {});
  assert.deepEqual(
    findings.filter(({ severity }) => severity !== 'note').map(({ id }) => id),
    ['too-old'],
  );

  const ben = await team.open('ben');
  await team.until(async () => assert.deepEqual(await behind(), []));
  await ben.stop();
  await team.pass(60_000);
  assert.deepEqual([await behind(), await team.run(ada.store.meta('self/older-release/'))], [[], []]);
});
