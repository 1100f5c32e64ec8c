// @tier full
/** Files and spreadsheets are imported again, after people have worked on their records. */
import assert from 'node:assert/strict';
import { utimesSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { test, type TestContext } from 'node:test';
import { UNDO_MS } from '../../main/base/runtime/jobs.ts';
import type { Params } from '../../main/contract/index.ts';
import { IMPORTS_BUCKET } from '../../main/base/formats/internal-buckets.ts';
import { exportLines } from '../../main/exchange/backup/transfer-export.ts';
import { TeamSource } from '../../main/exchange/exports/source.ts';
import { importNow } from '../../main/exchange/sheets/sheet-job.ts';
import { TIMEOUT } from '../patience.ts';
import { folderWith } from '../unit/main/exchange/imports/folders.ts';
import { useInlineWorkers } from './use-inline-workers.ts';
import { type Device, formTeam } from './virtual-team.ts';

await useInlineWorkers();

type Rows = Readonly<Record<string, { readonly n: number; readonly place: string }>>;

const bucket = 'shop';
const DRILL = { n: 100, place: 'hall' };
const ROWS: Rows = { 'Drill.json': DRILL, 'Saw.json': { n: 5, place: 'shed' } };

const csvOf = (rows: Rows, heading = 'item') =>
  Buffer.from(
    [`${heading},n,place`, ...Object.entries(rows).map(([key, { n, place }]) => `${key},${n},${place}`)].join('\n'),
  );
const move = (device: Device, from: string, to: string) =>
  device.call('move', { from: { bucket, key: from }, to: { bucket, key: to } });
const take = (device: Device, key: string) =>
  device.call('patch', { bucket, key, fields: [], add: [{ field: 'n', amount: '-1' }] });

async function create(device: Device, key: string): Promise<void> {
  const { context } = await device.call('get', { bucket, key });
  const value = '{"n":1,"place":"van"}';
  await device.call('put', { bucket, key, context, value, encoding: 'utf8', contentType: 'application/json' });
}

async function stock(device: Device, folder = bucket): Promise<string[]> {
  return (await device.call('rows', { bucket: folder })).rows.map(({ key, text = '' }) => {
    const { n, place } = JSON.parse(text) as Rows[string];
    return `${key} ${n} ${place}`;
  });
}

async function ended(device: Device, id: string): Promise<{ written: number; undo(): Promise<unknown> }> {
  const job = await device.call('awaitJob', { id });
  assert.ok(job.kind === 'import' || job.kind === 'sheet-import');
  assert.deepEqual([job.error, job.failures], [undefined, []]);
  const undo = async () => ended(device, (await device.call('undoJob', { id })).id);
  return { written: job.details.written, undo };
}

async function importCsv(device: Device, csv: Buffer, options: Partial<Params<'openSheetImport'>> = {}) {
  const { id } = await device.call('openSheetImport', {
    name: 'a.csv',
    bucket,
    dryRun: false,
    onConflict: 'overwrite',
    ...options,
  });
  await device.call('uploadSheet', { id, bytes: csv.toString('base64'), isLast: true });
  return ended(device, id);
}

async function importFiles(t: TestContext, device: Device, files: Record<string, string>, target: object = {}) {
  const { id } = await device.call('openFileImport', { bucket, paths: [folderWith(t, files)], ...target });
  await device.call('runFileImport', { id });
  return ended(device, id);
}

async function pagesAt(device: Device): Promise<number> {
  return (await device.call('keys', { bucket: IMPORTS_BUCKET })).keys.length;
}

for (const source of ['files', 'rows'] as const) {
  const importer =
    (t: TestContext) =>
    (device: Device, rows: Rows, folder = bucket) => {
      if (source === 'rows') return importCsv(device, csvOf(rows), { bucket: folder });
      const files = Object.entries(rows).map(([key, record]) => [key, JSON.stringify(record)] as const);
      return importFiles(t, device, Object.fromEntries(files), { bucket: folder });
    };

  // @tier ci
  test(`${source} change only what changed in them, wherever their records are`, TIMEOUT, async (t) => {
    const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
    const run = importer(t);
    await run(ada, ROWS);
    await team.until(async () => {
      assert.equal((await ben.call('getBucket', { bucket })).merging, 'auto');
      assert.equal((await ben.call('getBucket', { bucket: IMPORTS_BUCKET })).n, 'all');
    });
    for (let times = 0; times < 15; times += 1) await take(ada, 'Drill.json');
    await move(ada, 'Drill.json', 'Hammer.json');
    await ada.call('deleteRecord', { bucket, key: 'Saw.json' });
    await create(ada, 'Saw.json');
    assert.deepEqual([(await run(ben, ROWS)).written, await pagesAt(ben)], [0, 1]);

    await create(ada, 'Drill.json');
    assert.equal((await run(ben, { ...ROWS, 'Drill.json': { ...DRILL, place: 'roof' } })).written, 1);
    assert.deepEqual(await stock(ada), ['Drill.json 1 van', 'Hammer.json 85 roof', 'Saw.json 1 van']);
  });

  test(`${source} find their records under both names of a moved folder`, TIMEOUT, async (t) => {
    const { ada } = await formTeam(t, ['ada']);
    const run = importer(t);
    await run(ada, ROWS);
    await take(ada, 'Saw.json');
    await move(ada, 'Drill.json', 'Hammer.json');
    await ada.call('move', { from: { bucket, key: '' }, to: { bucket: 'store', key: '' }, folder: true });
    for (const folder of [bucket, 'store']) assert.equal((await run(ada, ROWS, folder)).written, 0);
    await run(ada, { ...ROWS, 'Drill.json': { ...DRILL, n: 7 } });
    assert.deepEqual([await stock(ada), await stock(ada, 'store')], [[], ['Hammer.json 7 hall', 'Saw.json 4 shed']]);
    assert.deepEqual((await ada.call('columns', { bucket })).columns, []);
  });

  test(`undone ${source} can be imported again, and what the undo kept stays`, TIMEOUT, async (t) => {
    const { ada } = await formTeam(t, ['ada']);
    const run = importer(t);
    const first = await run(ada, ROWS);
    await take(ada, 'Saw.json');
    await first.undo();
    assert.equal((await run(ada, ROWS)).written, 1);
    const changed = { ...ROWS, 'Saw.json': { n: 5, place: 'roof' } };
    await (await run(ada, changed)).undo();
    assert.equal((await run(ada, changed)).written, 1);
    assert.deepEqual(await stock(ada), ['Drill.json 100 hall', 'Saw.json 4 roof']);
  });
}

test('a file that was moved is neither doubled, nor replaced by another with its path', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  const run = (size: number) => importFiles(t, ada, { 'plans/roof.bin': 'x'.repeat(size) });
  await run(1_100_000);
  await ada.call('move', { from: { bucket, key: 'plans/' }, to: { bucket, key: 'done/' }, folder: true });
  assert.deepEqual([(await run(1_100_000)).written, (await run(1_100_001)).written], [0, 1]);
  const { keys } = await ada.call('keys', { bucket });
  assert.deepEqual(
    keys.map(({ key, size }) => [key, size]),
    [
      ['done/roof.bin', 1_100_000],
      ['plans/roof.bin', 1_100_001],
    ],
  );
});

test('an export names the present records, and leaves the bases of other files alone', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  await importCsv(ada, csvOf({ Drill: DRILL }));
  const edited = csvOf({ Drill: { n: 50, place: 'hall' } }, 'key');
  await (await importCsv(ada, edited)).undo();
  await importCsv(ada, edited);
  await move(ada, 'Drill', 'Hammer');
  await create(ada, 'Drill');
  await importCsv(ada, csvOf({ Drill: { n: 2, place: 'van' } }, 'key'));
  await importCsv(ada, csvOf({ Drill: DRILL }));
  assert.deepEqual(await stock(ada), ['Drill 2 van', 'Hammer 50 hall']);
  await importCsv(ada, csvOf({ Drill: DRILL }), { overwrites: true });
  assert.deepEqual(await stock(ada), ['Drill 2 van', 'Hammer 100 hall']);
});

test('a program’s unchanged file keeps edits, also in a plain bucket', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const ports = { engine: ada.member.dispatch.engine(), runner: ada.member.backend.session.sheets };
  await ada.call('setBucket', { bucket: 'plain', merging: 'people' });
  for (const [folder, written, pages] of [
    ['plain', 0, 1],
    [bucket, 0, 2],
  ] as const) {
    const run = () => team.run(importNow(ports, csvOf(ROWS), '', { bucket: folder, contentType: '', dryRun: false }));
    await run();
    await ada.call('patch', { bucket: folder, key: 'Saw.json', fields: [{ field: 'n', to: '9' }] });
    assert.deepEqual([(await run()).written, await pagesAt(ada)], [written, pages]);
  }
});

test('cells that nobody edited can be read again in another way', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  const csv = Buffer.from('item,n,place\nDrill,1,Hall');
  await importCsv(ada, csv, { columns: [{ name: 'place', kind: 'link', folder: 'rooms' }] });
  await importCsv(ada, Buffer.from('room,size\nHall,3'), { bucket: 'rooms' });
  await importCsv(ada, csv);
  const { ids } = await ada.call('recordIds', { bucket: 'rooms', keys: ['Hall'] });
  assert.deepEqual(await stock(ada), [`Drill 1 ${ids[0]}`]);
});

test('a base is dropped once no undo can bring it back', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const run = (n: number) => importCsv(ada, csvOf({ Drill: { ...DRILL, n } }));
  for (const n of [1, 2, 3]) await run(n);
  assert.equal(await pagesAt(ada), 3);
  await team.skip(UNDO_MS * 1.1);
  await run(4);
  assert.equal(await pagesAt(ada), 2);
});

test('a team that was restored from a backup knows what was imported', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await importCsv(ada, csvOf(ROWS));
  await take(ada, 'Saw.json');
  await move(ada, 'Drill.json', 'Hammer.json');
  await ada.call('move', { from: { bucket, key: '' }, to: { bucket: 'store', key: '' }, folder: true });
  const lines = Readable.from(exportLines(ada.member.dispatch.engine(), undefined, { isReachable: true }));
  const backup = (await team.run(lines.map(({ text }: { text: string }) => text).toArray())).join('');
  const ben = await team.add('ben');
  await ben.call('createTeam', { name: 'New', partitions: 16 });
  const { id } = await ben.call('openBackupRestore', { name: 'backup.jsonl' });
  await ben.call('uploadBackup', { id, bytes: Buffer.from(backup).toString('base64') });
  await ben.call('previewBackupRestore', { id, bringBack: false });
  await ben.call('awaitJob', { id });
  await ben.call('runBackupRestore', { id });
  await ben.call('awaitJob', { id });
  assert.equal((await importCsv(ben, csvOf(ROWS), { bucket: 'store' })).written, 0);
  assert.equal((await importCsv(ben, csvOf({ ...ROWS, 'Drill.json': { ...DRILL, n: 7 } }))).written, 1);
  assert.deepEqual(await stock(ben, 'store'), ['Hammer.json 7 hall', 'Saw.json 4 shed']);
});

test('the export of a team brings the titles of its folders', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  const folder = { bucket: 'notes', title: 'Plans', formerTitles: ['Drafts'] };
  const manifest = { version: 1, scope: 'team', buckets: [{ ...folder, path: 'Plans' }], files: [] };
  await importFiles(t, ada, { 'Plans/a.md': 'text', '.ringleaf-export.json': JSON.stringify(manifest) });
  assert.deepEqual((await ada.call('folderTitles', {})).folders, [folder]);
});

test('a killed import stores the bases of the rows that it had written', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const crashed = Promise.withResolvers<void>();
  ada.member.dispatch.onEvent((event) => {
    if (event.type === 'put' && event.key === 'Drill.json') crashed.resolve(ada.crash());
  });
  const { id } = await ada.call('openSheetImport', { name: 'a.csv', bucket, dryRun: false });
  await ada.call('uploadSheet', { id, bytes: csvOf(ROWS).toString('base64'), isLast: true });
  await team.run(crashed.promise);
  await ada.start();
  await ended(ada, id);
  await move(ada, 'Drill.json', 'Hammer.json');
  await importCsv(ada, csvOf({ 'Drill.json': { ...DRILL, n: 7 } }));
  assert.deepEqual(await stock(ada), ['Hammer.json 7 hall', 'Saw.json 5 shed']);
});

test('a row that names a renamed record takes it over, unless titles were swapped', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  const rows = { A: DRILL, B: { n: 5, place: 'shed' } };
  await importCsv(ada, csvOf(rows));
  await move(ada, 'A', 'C');
  await move(ada, 'B', 'A');
  assert.equal((await importCsv(ada, csvOf(rows))).written, 0);
  await move(ada, 'A', 'B');
  await importCsv(ada, csvOf({ C: DRILL, A: { n: 2, place: 'van' } }));
  assert.deepEqual(await stock(ada), ['A 2 van', 'B 5 shed', 'C 100 hall']);
  await ada.call('move', { from: { bucket, key: '' }, to: { bucket: 'store', key: '' }, folder: true });
  await importCsv(ada, csvOf({ C: DRILL, D: DRILL }));
  assert.equal((await stock(ada, 'store')).at(-1), 'D 100 hall', 'a new row joins the others');
});

test('lists and exports show a file’s own date, and a restore goes by the time of its import', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const date = new Date('2019-05-06T07:08:09Z');
  const folder = folderWith(t, { 'new.md': 'new', 'taken.json': '{}' });
  for (const name of ['new.md', 'taken.json']) utimesSync(join(folder, name), date, date);
  await ada.call('put', { bucket, key: 'taken.json', value: '1', encoding: 'utf8', contentType: 'application/json' });
  const times = async () => (await ada.call('keys', { bucket })).keys.map(({ writtenAt }) => writtenAt);
  const [at = ''] = await times();
  await team.pass(5_000);
  await ended(ada, (await ada.call('startFileImport', { bucket, paths: [folder], onConflict: 'overwrite' })).id);
  const [added, replaced = ''] = await times();
  assert.equal(added, date.toISOString());
  assert.ok(replaced > at);
  const ports = { engine: ada.member.dispatch.engine(), files: ada.member.backend.session.files };
  const source = new TeamSource(ports, false, t.signal);
  assert.equal((await team.run(source.versions({ bucket, key: 'new.md' })))?.[0]?.writtenAt, date.getTime());
  assert.partialDeepStrictEqual(await ada.call('restoreBucket', { bucket, at }), { restored: 2, unchanged: 0 });
});
