/** The settings that an import or a change of columns gives a new bucket. */
import assert from 'node:assert/strict';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { FOLDER_SETTINGS } from '../../main/data/folders/everywhere.ts';
import { importNow } from '../../main/exchange/sheets/sheet-job.ts';
import { DEFAULT_SETTINGS } from '../../p2p/index.ts';
import { TIMEOUT } from '../patience.ts';
import { useInlineWorkers } from './use-inline-workers.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

await useInlineWorkers();

const CSV = 'key,qty\nBolt,10\n';
const COUNT = { field: 'qty', label: 'In stock', kind: 'count' } as const;
const RECORD = { value: '{"qty":10}', encoding: 'utf8', contentType: 'application/json' } as const;
const FOLDER = { ...DEFAULT_SETTINGS, ...FOLDER_SETTINGS };

const settingsOf = (device: Device, bucket: string) => device.member.dispatch.engine().bucketSettings(bucket);

function importCsv(team: VirtualTeam, { member }: Device, bucket: string, { csv = CSV, dryRun = false } = {}) {
  const ports = { engine: member.dispatch.engine(), runner: member.backend.session.sheets };
  return team.run(importNow(ports, Buffer.from(csv), '', { bucket, contentType: '', dryRun }));
}

async function importFiles(t: TestContext, device: Device, bucket: string, dryRun = false): Promise<void> {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-new-bucket-'));
  t.after(() => rm(dir, { recursive: true }));
  await writeFile(join(dir, 'a.md'), 'a');
  const { id } = await device.call('startFileImport', { bucket, paths: [dir], dryRun });
  let { state } = await device.call('awaitFileImport', { id });
  while (state === 'reading' || state === 'importing') ({ state } = await device.call('awaitFileImport', { id }));
  assert.equal(state, dryRun ? 'preview' : 'done');
}

test('an import or a change of columns makes a folder only of a new bucket', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada'], { partitions: 8 });
  const ways: Record<string, (bucket: string) => Promise<unknown>> = {
    sheet: (bucket) => importCsv(team, ada, bucket),
    files: (bucket) => importFiles(t, ada, bucket),
    columns: (bucket) => ada.call('setColumns', { bucket, columns: [COUNT] }),
    change: (bucket) =>
      ada.call('changeSchema', { bucket, changes: [{ column: 'qty', set: { label: 'Left', kind: 'count' } }] }),
  };
  for (const [name, fill] of Object.entries(ways)) {
    const [used, configured] = [`${name} used`, `${name} configured`];
    await ada.call('put', { bucket: used, key: 'Nut', ...RECORD });
    await ada.call('setBucket', { bucket: configured, n: 2 });
    for (const bucket of [name, used, configured]) await fill(bucket);
    assert.deepEqual(settingsOf(ada, name), FOLDER, name);
    assert.deepEqual(settingsOf(ada, used), DEFAULT_SETTINGS, used);
    assert.partialDeepStrictEqual(settingsOf(ada, configured), { ...DEFAULT_SETTINGS, n: 2 }, configured);
  }
  assert.deepEqual((await ada.call('madeFolders', {})).folders.toSorted(), ['change', 'columns']);
});

test('a dry run, a refused request and an empty list of columns give a bucket no settings', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada'], { partitions: 8 });
  const bucket = 'parts';
  await importCsv(team, ada, bucket, { dryRun: true });
  await importFiles(t, ada, bucket, true);
  await assert.rejects(importCsv(team, ada, bucket, { csv: '' }), { code: 'BAD_REQUEST' });
  await ada.call('setColumns', { bucket, columns: [] });
  assert.deepEqual(settingsOf(ada, bucket), DEFAULT_SETTINGS);
});

test('concurrent takings from an imported table all count', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan'], { partitions: 8 });
  const name = { bucket: 'parts', key: 'Bolt' };
  await importCsv(team, ada, name.bucket);
  const take = ({ member }: Device) =>
    member.dispatch.call('patch', { ...name, fields: [], add: [{ field: 'qty', amount: '-1' }] });
  await team.run(Promise.all([...team.devices, ...team.devices].map(take)));
  await team.until(async () =>
    assert.deepEqual(
      (await ada.call('get', name)).siblings.map(({ value }) => JSON.parse(value ?? '').qty),
      [2],
    ),
  );
});
