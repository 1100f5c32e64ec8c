/** Exports and spreadsheet rows are imported after their records were edited, moved or deleted. */
import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { Registry } from '../../main/data/ids/registry.ts';
import { MANIFEST_NAME } from '../../main/exchange/exports/manifest.ts';
import { BasePages } from '../../main/exchange/import-bases/base-pages.ts';
import { importNow, type SheetState } from '../../main/exchange/sheets/sheet-job.ts';
import { TIMEOUT } from '../patience.ts';
import { folderWith } from '../unit/main/exchange/imports/folders.ts';
import { useInlineWorkers } from './use-inline-workers.ts';
import { formTeam } from './virtual-team.ts';

await useInlineWorkers();

const bucket = 'shop';
const MINUTE_MS = 60_000;

async function setUp(t: TestContext) {
  const { team, ada } = await formTeam(t, ['ada']);
  await ada.call('beginBucket', { bucket });
  const read = async (key: string, folder = bucket) =>
    (await ada.call('get', { bucket: folder, key })).siblings.map(({ value }) => value).join(' | ');
  async function put(key: string, value: string, folder = bucket) {
    const { context } = await ada.call('get', { bucket: folder, key });
    const contentType = key.endsWith('.md') ? 'text/markdown' : 'application/json';
    await ada.call('put', { bucket: folder, key, ...(context && { context }), value, encoding: 'utf8', contentType });
  }
  async function exportFiles(folder = bucket) {
    const dir = join(folderWith(t, {}), 'export');
    const { id } = await ada.call('startFolderExport', { bucket: folder, dir });
    await ada.call('awaitJob', { id });
    return dir;
  }
  async function importFiles(
    dir: string,
    options: { bucket?: string; bringBack?: boolean; onConflict?: 'overwrite' } = {},
  ) {
    const { id } = await ada.call('startFileImport', { bucket, paths: [dir], ...options });
    const job = await ada.call('awaitJob', { id });
    assert.ok(job.kind === 'import' && job.error === undefined);
    assert.deepEqual(job.failures, []);
    return job.details;
  }
  function importCsv(csv: string, options: Partial<SheetState['request']> = {}) {
    const ports = { engine: ada.member.dispatch.engine(), runner: ada.member.backend.session.sheets };
    return team.run(importNow(ports, Buffer.from(csv), '', { bucket, contentType: '', dryRun: false, ...options }));
  }
  const moveBucket = (from = bucket) =>
    ada.call('move', { from: { bucket: from, key: '' }, to: { bucket: 'store', key: '' }, folder: true });
  const idsOf = async (...keys: string[]) => (await ada.call('recordIds', { bucket, keys })).ids.map(String);
  const keysOf = async (ids: string[]) => (await ada.call('resolveIds', { ids })).records.map((one) => one?.key);
  return { team, ada, read, put, exportFiles, importFiles, importCsv, moveBucket, idsOf, keysOf };
}

for (const folder of [bucket, 'plain'])
  // @tier ci
  test(`an untouched export of "${folder}" reverts a stock only on request`, TIMEOUT, async (t) => {
    const { ada, read, put, exportFiles, importFiles, moveBucket } = await setUp(t);
    for (const n of [100, 99]) await put('Bolt', `{"n":${n}}`, folder);
    const dir = await exportFiles(folder);
    for (let times = 0; times < 15; times += 1)
      await ada.call('patch', { bucket: folder, key: 'Bolt', fields: [], add: [{ field: 'n', amount: '-1' }] });
    assert.partialDeepStrictEqual(await importFiles(dir, { bucket: folder }), { written: 0, superseded: 1 });
    await moveBucket(folder);
    assert.equal((await importFiles(dir, { bucket: 'store' })).written, 0);
    const { id } = await importFiles(dir, { bucket: 'store', bringBack: true });
    assert.equal(await read('Bolt', 'store'), '{"n":99}');
    await ada.call('awaitJob', { id: (await ada.call('undoJob', { id })).id });
    await importFiles(dir, { bucket: 'store' });
    assert.equal(await read('Bolt', 'store'), '{"n":84}');
  });

for (const [edits, hasManifest] of [
  [15, true],
  [1, false],
] as const)
  // @tier ci
  test(`a moved note keeps its edits ${hasManifest ? 'with' : 'without'} the export’s manifest`, TIMEOUT, async (t) => {
    const { read, put, exportFiles, importFiles, moveBucket } = await setUp(t);
    for (const text of ['draft', 'old']) await put('Plan.md', text);
    const dir = await exportFiles();
    if (!hasManifest) rmSync(join(dir, MANIFEST_NAME), { force: true });
    for (let edit = 1; edit <= edits; edit += 1) await put('Plan.md', `edit ${edit}`);
    await moveBucket();
    await importFiles(dir, { bucket: 'store' });
    assert.equal(await read('Plan.md', 'store'), `edit ${edits}`);
  });

// @tier ci
test('an export writes edited files, deleted keys, and the keys of another bucket', TIMEOUT, async (t) => {
  const { ada, read, put, exportFiles, importFiles } = await setUp(t);
  for (const key of ['a.md', 'b.md']) await put(key, 'old');
  const dir = await exportFiles();
  writeFileSync(join(dir, 'a.md'), 'from the file');
  await put('a.md', 'new');
  await ada.call('deleteRecord', { bucket, key: 'b.md' });
  for (const text of ['unrelated', 'edited']) await put('b.md', text, 'other');
  for (const folder of [bucket, 'other']) {
    await importFiles(dir, { bucket: folder, onConflict: 'overwrite' });
    assert.deepEqual([await read('a.md', folder), await read('b.md', folder)], ['from the file', 'old']);
  }
});

test('an exported spreadsheet keeps an edit from before a move', TIMEOUT, async (t) => {
  const { read, put, importCsv, moveBucket } = await setUp(t);
  for (const n of [99, 84]) await put('Bolt', `{"n":${n}}`);
  await moveBucket();
  await importCsv('key,n\nBolt,99', { bucket: 'store', keepsLater: true });
  assert.equal(await read('Bolt', 'store'), '{"n":84}');
});

// @tier ci
test('a row that returns under its key is the deleted record, but not a renamed one', TIMEOUT, async (t) => {
  const { ada, read, put, importCsv, idsOf, keysOf } = await setUp(t);
  for (const key of ['Bolt', 'Nut']) await put(key, '{"n":9}');
  const ids = await idsOf('Bolt', 'Nut');
  await ada.call('patch', { bucket, key: 'Bolt', fields: [], add: [{ field: 'n', amount: '-1' }] });
  await ada.call('move', { from: { bucket, key: 'Nut' }, to: { bucket, key: 'Screw' } });
  for (const n of [2, 3]) {
    await ada.call('deleteRecord', { bucket, key: 'Bolt' });
    await importCsv(`key,n\nBolt,${n}\nNut,${n}`);
    assert.deepEqual([await keysOf(ids), JSON.parse(await read('Bolt'))], [['Bolt', 'Screw'], { n }]);
  }
  assert.ok((await ada.call('history', { bucket, key: 'Bolt' })).versions.every((one) => !one.otherRecord));
});

// @tier ci
test('a row that returns after its deletion was collected gets its links back', TIMEOUT, async (t) => {
  const { team, ada, importCsv, idsOf, keysOf } = await setUp(t);
  await importCsv('key,n\nBolt,1');
  const ids = await idsOf('Bolt');
  await ada.call('deleteRecord', { bucket, key: 'Bolt' });
  const isCollected = async () => (await ada.call('get', { bucket, key: 'Bolt' })).context === '';
  for (let round = 0; round < 20 && !(await isCollected()); round += 1) {
    await team.skip(20 * 24 * 60 * MINUTE_MS);
    await team.pass(MINUTE_MS);
  }
  assert.ok(await isCollected());
  await importCsv('key,n\nBolt,2');
  assert.deepEqual(await keysOf(ids), ['Bolt']);
});

// @tier ci
test('links find a row that an import of release 0.4 made a new record, but no reused title', TIMEOUT, async (t) => {
  const { team, ada, put, importCsv, idsOf, keysOf } = await setUp(t);
  await importCsv('key,n\nBolt,1\nNut,1\nPin,1');
  const ids = await idsOf('Bolt', 'Nut', 'Pin');
  for (const key of ['Bolt', 'Nut', 'Pin']) await ada.call('deleteRecord', { bucket, key });
  await put('Nut', '{"n":2}');
  await team.skip(5 * MINUTE_MS);
  // Release 0.4 made a plain write, and then stored the row's base.
  for (const key of ['Bolt', 'Pin']) await put(key, '{"n":2}');
  await importCsv('key,n\nBolt,2\nNut,2\nPin,2');
  const pages = new BasePages(ada.member.dispatch.engine());
  for (const page of (await team.run(pages.ofGroup({ bucket, source: 'exported-sheet' }))).pages) {
    const { revives: _, ...value } = page.value;
    await team.run(pages.write({ ...page, value }));
  }
  for (let n = 3; n < 20; n += 1) await put('Pin', `{"n":${n}}`);
  await ada.call('move', { from: { bucket, key: 'Pin' }, to: { bucket, key: 'Peg' } });
  assert.deepEqual(await keysOf(ids), [undefined, undefined, undefined]);
  await ada.crash();
  await ada.start();
  await team.pass(MINUTE_MS);
  await team.until(async () => assert.deepEqual(await keysOf(ids), ['Bolt', undefined, 'Peg']));

  const lookups = t.mock.method(Registry.prototype, 'idsAt');
  await ada.stop();
  await ada.start();
  await team.pass(MINUTE_MS);
  assert.ok(!lookups.mock.calls.some((call) => call.arguments[0].key === 'Nut'), 'a row is checked once');
});

test('a program is warned of each row that keeps later work, with the option', TIMEOUT, async (t) => {
  const { ada, put, importCsv } = await setUp(t);
  const csv = 'key,n\nBolt,1\nNut,1\nPin,1';
  await importCsv(csv);
  await ada.call('deleteRecord', { bucket, key: 'Nut' });
  for (const key of ['Bolt', 'Nut']) await put(key, '{"n":5}');
  const { warnings } = await importCsv(csv);
  assert.deepEqual(
    warnings.map(({ row, code }) => `${row} ${code}`),
    ['2 EDIT_KEPT', '3 EDIT_KEPT'],
  );
  for (const { message } of warnings) assert.match(message, /bringBack=true or --bring-back/);
  assert.partialDeepStrictEqual(await importCsv(csv, { keepsLater: false }), { written: 2, warned: 0 });
});

// @tier ci
test('a program is warned that 1.0 is read as a number, and can keep it as text', TIMEOUT, async (t) => {
  const { read, importCsv } = await setUp(t);
  for (const other of ['2.25', '2.0']) {
    const csv = `key,release,n\nA,1.0,1.5\nB,${other},2`;
    const { warnings } = await importCsv(csv, { bucket: other, keepsText: false });
    assert.deepEqual(
      warnings.map(({ row, column, code }) => `${row} ${column} ${code}`),
      ['2 release READ_AS_NUMBER'],
    );
    assert.match(warnings[0]?.message ?? '', /keepText=true or --keep-text/);
    for (const folder of [other, `new ${other}`]) {
      assert.equal((await importCsv(csv.replace('A', 'C'), { bucket: folder, keepsText: true })).warned, 0);
      assert.deepEqual(JSON.parse(await read('C', folder)), { release: '1.0', n: 1.5 });
    }
  }
});
