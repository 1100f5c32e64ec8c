/** An import finds the record that each row means, and reports what it replaces. */
import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import type { Params, SheetReport } from '../../main/contract/index.ts';
import { importSheet, type SheetImport } from '../../main/exchange/sheets/index.ts';
import { TIMEOUT } from '../patience.ts';
import { untar } from '../untar.ts';
import { useInlineWorkers } from './use-inline-workers.ts';
import { type Device, formTeam } from './virtual-team.ts';

await useInlineWorkers();

type Options = Partial<Params<'openSheetImport'>>;
type Values = Readonly<Record<string, unknown>>;

const bucket = 'parts';
const BOLT = 'Bolt ~0123456789ab';
const OTHER = 'Bolt ~ba9876543210';
const FIRST = 'Qty,Part\n1,Fuse\n2,Relay';
const SECOND = 'Qty,Part\n1,Switch\n4,Diode';
const NAME = { field: 'Name', label: 'Name', kind: 'text', role: 'title' } as const;
const WORKBOOK = await readFile(new URL('../fixtures/workbooks/office.xlsx', import.meta.url));

async function start(device: Device, csv: string | Buffer, options: Options = {}): Promise<string> {
  const { id } = await device.call('openSheetImport', {
    name: 'a.csv',
    bucket,
    dryRun: false,
    onConflict: 'overwrite',
    ...options,
  });
  await device.call('uploadSheet', { id, bytes: Buffer.from(csv).toString('base64'), isLast: true });
  return id;
}

async function reportOf(device: Device, id: string): Promise<SheetReport> {
  const job = await device.call('awaitJob', { id });
  assert.ok(job.kind === 'sheet-import' && job.details.report !== undefined, job.error?.message);
  return job.details.report;
}

const take = async (device: Device, csv: string | Buffer, options?: Options) =>
  reportOf(device, await start(device, csv, options));
const undo = async (device: Device, id: string) =>
  device.call('awaitJob', { id: (await device.call('undoJob', { id })).id });
const codesOf = ({ warnings }: SheetReport) => warnings.map(({ code }) => code);
const put = (device: Device, key: string, values: Values, folder = bucket) =>
  device.call('put', {
    bucket: folder,
    key,
    value: JSON.stringify(values),
    encoding: 'utf8',
    contentType: 'application/json',
  });
const idOf = async (device: Device, key: string, folder = bucket) =>
  (await device.call('recordIds', { bucket: folder, keys: [key] })).ids[0];

async function records(device: Device): Promise<Record<string, Values>> {
  const { rows } = await device.call('rows', { bucket });
  return Object.fromEntries(rows.map(({ key, text = '' }) => [key, JSON.parse(text) as Values]));
}

const lines = async (device: Device) =>
  Object.values(await records(device))
    .map((values) => Object.values(values).join())
    .sort();

async function alone(t: TestContext) {
  const { team, ada } = await formTeam(t, ['ada']);
  const asProgram = (csv: string, options: Partial<SheetImport> = {}) =>
    team.run(
      importSheet(ada.member.dispatch.engine(), Buffer.from(csv), {
        bucket,
        contentType: 'text/csv',
        dryRun: false,
        onConflict: 'overwrite',
        ...options,
      }),
    );
  /** Kills the member at its first write, and returns the id of the resumed job. */
  const interrupted = async (csv: string, options?: Options): Promise<string> => {
    const crashed = Promise.withResolvers<void>();
    let crash: Promise<void> | undefined;
    ada.member.dispatch.onEvent((event) => {
      if (event.type === 'put' && event.bucket === bucket) crashed.resolve((crash ??= ada.crash()));
    });
    const id = await start(ada, csv, options);
    await team.run(crashed.promise);
    await ada.start();
    return id;
  };
  const exported = async (): Promise<string> => {
    const { transferId } = await ada.call('startExport', { bucket, format: 'csv' });
    const pieces: Buffer[] = [];
    for (let isDone = false; !isDone;) {
      const part = await ada.call('nextExport', { transferId });
      pieces.push(Buffer.from(part.text, 'base64'));
      ({ isDone } = part);
    }
    return Buffer.concat(pieces).toString();
  };
  return { ada, asProgram, interrupted, exported };
}

/** Makes a table with a title column and the row Bolt. */
async function titled(t: TestContext) {
  const member = await alone(t);
  // An import gives the bucket the settings of a folder.
  await take(member.ada, `key,Name,Price\n${BOLT},Bolt,1`);
  const links = [
    { field: 'Shop', label: 'Shop', kind: 'link', folder: 'shops' },
    { field: 'Fits', label: 'Fits', kind: 'link', folder: bucket },
  ] as const;
  await member.ada.call('setColumns', {
    bucket,
    columns: [NAME, { field: 'Price', label: 'Price', kind: 'number' }, ...links],
  });
  return member;
}

test('new and changed rows are counted apart, and replaced values are listed', TIMEOUT, async (t) => {
  const { ada, asProgram, interrupted } = await alone(t);
  await take(ada, FIRST);
  const program = await asProgram(SECOND, { dryRun: true });
  const preview = await take(ada, SECOND, { dryRun: true });
  const fuse = { row: 2, key: '1', title: '1', cells: [{ column: 'Part', before: 'Fuse', after: 'Switch' }] };
  for (const { added, changed, replaced } of [program, preview, await reportOf(ada, await interrupted(SECOND))])
    assert.deepEqual([added, changed, replaced], [1, 1, [fuse]]);
});

// @tier ci, portable
test('asNew adds each row once despite a crash, and undo removes only those', TIMEOUT, async (t) => {
  const { ada, interrupted } = await alone(t);
  await take(ada, FIRST);
  const id = await interrupted(SECOND, { asNew: true });
  const { added, changed } = await reportOf(ada, id);
  assert.deepEqual(await lines(ada), ['1,Fuse', '1,Switch', '2,Relay', '4,Diode']);
  assert.deepEqual([added, changed, Object.keys(await records(ada)).sort()], [2, 0, ['1', '1 (2)', '2', '4']]);
  await undo(ada, id);
  assert.deepEqual(await lines(ada), ['1,Fuse', '2,Relay']);
});

test('rows with an empty key are added once, beside their namesakes', TIMEOUT, async (t) => {
  const { ada, asProgram } = await titled(t);
  const csv = `key,Name,Price\n,Bolt,2\n${BOLT},Bolt,1\n,Nut,3\n,Nut,4`;
  assert.deepEqual((await asProgram(csv)).failures, []);
  assert.equal((await take(ada, csv)).unchanged, 4);
  await take(ada, csv.replace('Bolt,2', 'Bolt,5'));
  assert.deepEqual(await lines(ada), ['Bolt,1', 'Bolt,5', 'Nut,3', 'Nut,4']);
});

test('without a title column, an added row spares a namesake that the file lacks', TIMEOUT, async (t) => {
  const { ada } = await alone(t);
  await take(ada, 'Name,Price\nBolt,1\nNut,2');
  const csv = 'key,Name,Price\nNut,Nut,2\n,Bolt,3';
  assert.deepEqual(codesOf(await take(ada, csv)), ['SAME_TITLE']);
  await take(ada, csv.replace('3', '4'));
  assert.deepEqual(await lines(ada), ['Bolt,1', 'Bolt,4', 'Nut,2']);
});

test('a row copied with its key is added, unless the original is unclear', TIMEOUT, async (t) => {
  const { ada } = await titled(t);
  const csv = `key,Name,Price\n${BOLT},Axle,7\n${BOLT},Bolt,2`;
  assert.deepEqual(codesOf(await take(ada, csv)), ['ROW_COPIED']);
  assert.equal((await take(ada, csv)).unchanged, 2);
  assert.equal((await take(ada, `key,Name,Price\n${BOLT},Bolt,8\n${BOLT},Bolt,9`)).failed, 2);
  assert.deepEqual([(await records(ada))[BOLT]?.['Name'], await lines(ada)], ['Bolt', ['Axle,7', 'Bolt,2']]);
});

test('a row changes the only record with its title, and programs are warned', TIMEOUT, async (t) => {
  const { ada, asProgram } = await titled(t);
  assert.deepEqual(codesOf(await asProgram('Name,Price\nBolt,3', { dryRun: true })), ['SAME_TITLE']);
  await take(ada, 'Name,Price\nBolt,3');
  assert.deepEqual(await lines(ada), ['Bolt,3']);
  await take(ada, 'Price,Name\n4,Bolt');
  await put(ada, OTHER, { Name: 'Bolt', Price: 9 });
  const { failures } = await take(ada, 'Name,Price\nBolt,5');
  assert.deepEqual([failures[0]?.phrase?.id, await lines(ada)], ['titleAmbiguous', ['Bolt,4', 'Bolt,9']]);
});

test('a retitled row keeps its record, and frees its title', TIMEOUT, async (t) => {
  const { ada } = await titled(t);
  await take(ada, 'Name,Price\nNut,2');
  await take(ada, 'key,Name\nNut,Washer');
  await take(ada, 'Name,Price\nNut,5\nWasher,3');
  assert.deepEqual(
    [(await records(ada))['Nut']?.['Name'], await lines(ada)],
    ['Washer', ['Bolt,1', 'Nut,5', 'Washer,3']],
  );
});

const prices = async (device: Device) =>
  Object.entries(await records(device))
    .map(([key, { Price }]) => [key, Price].join())
    .sort();

for (const heading of ['key', 'Name'])
  // @tier ci, portable
  test(`a changed cell in ${heading} renames the record despite a crash, and undo reverts it`, TIMEOUT, async (t) => {
    const { ada, interrupted, exported } = await alone(t);
    await take(ada, `${heading},Price\nBolt,1\nNut,2`);
    const note = { bucket: 'notes', key: 'a.md' };
    await ada.call('put', { ...note, value: '[[/parts/Bolt]]', encoding: 'utf8', contentType: 'text/markdown' });
    const state = async (key: string) => [
      await prices(ada),
      await idOf(ada, key),
      (await ada.call('get', note)).siblings[0]?.value,
    ];
    const before = await state('Bolt');
    const csv = (await exported()).replace('Bolt,', 'Screw,');
    const bolt = { row: 2, key: 'Bolt', title: 'Bolt', cells: [{ column: 'Name', before: 'Bolt', after: 'Screw' }] };
    const preview = await take(ada, csv, { dryRun: true });
    const id = await interrupted(csv);
    for (const { added, changed, failures, replaced } of [preview, await reportOf(ada, id)])
      assert.deepEqual([added, changed, failures, replaced], [0, 1, [], [bolt]]);
    assert.deepEqual(await state('Screw'), [['Nut,2', 'Screw,1'], before[1], '[[/parts/Screw]]']);
    assert.equal((await take(ada, csv)).unchanged, 2);
    await undo(ada, id);
    assert.deepEqual(await state('Bolt'), before);
  });

// @tier ci, portable
test('an exported row finds its renamed record, and keeps the later title', TIMEOUT, async (t) => {
  const { ada, exported } = await alone(t);
  await take(ada, 'key,Price\n007,2\nBolt,1');
  const csv = await exported();
  for (const title of ['Screw,', 'Pin,', 'Screw,']) await take(ada, csv.replace('Bolt,', title));
  await take(ada, 'key,Price\nBolt,9', { asNew: true });
  await take(ada, csv.replace('Bolt,1', 'Bolt,5').replace('007,', '7,'));
  assert.deepEqual(await prices(ada), ['007,2', 'Bolt (2),9', 'Pin,5']);
});

test('a taken title and a swap are refused, and a retitled copy is added', TIMEOUT, async (t) => {
  const { ada, exported } = await alone(t);
  await take(ada, 'key,Price\nBolt,1\nNut,2');
  const csv = await exported();
  const refusals = async (edited: string) => (await take(ada, edited)).failures.map(({ phrase }) => phrase?.id);
  const taken = csv.replace('Bolt,1', 'Nut,1');
  assert.deepEqual(await refusals(taken), ['rowTitleTaken']);
  assert.deepEqual(await refusals(taken.replace('Nut,2', 'Bolt,2')), ['rowTitleTaken', 'rowTitleTaken']);
  assert.deepEqual(await refusals(`${csv}Bolt,1,`), ['rowTitleTaken']);
  assert.deepEqual(await refusals(csv.replace(/Bolt,1(.*)/, 'Axle,3$1\r\n$&')), []);
  assert.deepEqual(await prices(ada), ['Axle,3', 'Bolt,1', 'Nut,2']);
});

test('the window heads the keys as the grid does, and an import stores no such field', TIMEOUT, async (t) => {
  const { ada, exported } = await alone(t);
  await take(ada, 'key,Price\nBolt,1');
  assert.match(await exported(), /^\W?Name,Price,Name \(/);
  await put(ada, 'Nut', { Name: 'M4', key: 'k' });
  await take(ada, `${(await exported()).replace('Nut,', 'Pin,')}Axle,3`);
  const { Bolt, Pin, Axle } = await records(ada);
  assert.deepEqual([Bolt, Pin, Axle?.['Price']], [{ Price: 1 }, { Name: 'M4', key: 'k' }, 3]);
});

for (const [table, make] of Object.entries({ plain: alone, titled }))
  // @tier ci, portable
  test(`a row that has left a ${table} table since the export is reported`, TIMEOUT, async (t) => {
    const { ada, exported } = await make(t);
    await take(ada, 'key,Name,Price\nPin,M5,3');
    await put(ada, 'Nut', { Name: 'M4', Price: 2 });
    const csv = (await exported()).replace('M4,2', 'M4,5');
    const items = [{ from: { bucket, key: 'Nut' }, to: { bucket: 'old', key: 'Nut' }, folder: false }];
    await ada.call('awaitJob', { id: (await ada.call('startMove', { items })).id });
    const { added, failures } = await take(ada, csv);
    assert.deepEqual([added, failures.map(({ phrase }) => phrase?.id)], [0, ['rowMoved']]);
    assert.deepEqual((await take(ada, csv, { bucket: 'copy' })).failures, []);
  });

test('a rename warns of a link that it cannot rewrite', TIMEOUT, async (t) => {
  const { ada, exported } = await alone(t);
  await take(ada, 'key,Price\nBolt,1');
  const contentType = 'text/markdown; charset=iso-8859-1';
  await ada.call('put', { bucket: 'notes', key: 'a.md', value: '[[/parts/Bolt]]', encoding: 'utf8', contentType });
  assert.deepEqual(codesOf(await take(ada, (await exported()).replace('Bolt,', 'Öse,'))), ['LINKS_INCOMPLETE']);
});

test('a job is saved in a format that 0.8 leaves alone, and format 1 is still read', TIMEOUT, async (t) => {
  const { ada } = await alone(t);
  const id = await start(ada, FIRST);
  await reportOf(ada, id);
  await ada.crash();
  const path = join(ada.dataDir, 'jobs', 'sheet-import', id, 'job.json');
  const saved = JSON.parse(await readFile(path, 'utf8')) as Values;
  assert.equal(saved['format'], 7);
  await writeFile(path, JSON.stringify({ ...saved, format: 1 }));
  await ada.start();
  await undo(ada, id);
  assert.deepEqual(await lines(ada), []);
});

test('an emptied checkbox of an export is empty, even if its whole column is', TIMEOUT, async (t) => {
  const { ada } = await alone(t);
  await take(ada, 'key,Done\nBolt,true\nNut,false');
  await take(ada, 'key,Done\nBolt,\nNut,');
  assert.deepEqual(await lines(ada), ['', '']);
});

test('a link cell is a title, and an ambiguous one makes no link', TIMEOUT, async (t) => {
  const { ada, asProgram } = await titled(t);
  await ada.call('setColumns', { bucket: 'shops', columns: [NAME] });
  await put(ada, 'a', { Name: 'Acme' }, 'shops');
  assert.deepEqual(codesOf(await asProgram('Name,Shop\nNut,Acme')), []);
  await put(ada, 'b', { Name: 'Acme' }, 'shops');
  assert.deepEqual(codesOf(await take(ada, 'Name,Shop\nNut,Acme\nAxle,Acme')), ['LINK_AMBIGUOUS']);
  const { Nut, Axle } = await records(ada);
  assert.deepEqual([Nut?.['Shop'], Axle?.['Shop']], [await idOf(ada, 'a', 'shops'), 'Acme']);
});

// @tier ci, portable
test('rows link to added and retitled rows of the same file, also in a cycle', TIMEOUT, async (t) => {
  const { ada, interrupted } = await titled(t);
  const csv = `key,Name,Fits\n,Axle,Screw\n${BOLT},Screw,Nut\n,Nut,Cap\n,Cap,Nut`;
  assert.deepEqual(codesOf(await take(ada, csv, { dryRun: true })), []);
  const id = await interrupted(csv);
  const report = await reportOf(ada, id);
  const rows = await records(ada);
  const titles = new Map<unknown, unknown>();
  for (const [key, { Name }] of Object.entries(rows)) titles.set(await idOf(ada, key), Name);
  const links = Object.fromEntries(Object.values(rows).map(({ Name, Fits }) => [String(Name), titles.get(Fits)]));
  assert.deepEqual(links, { Axle: 'Screw', Screw: 'Nut', Nut: 'Cap', Cap: 'Nut' });
  assert.deepEqual([report.added, report.changed, codesOf(report), (await take(ada, csv)).written], [3, 1, [], 0]);
  await undo(ada, id);
  assert.deepEqual(await lines(ada), ['Bolt,1']);
});

test('article numbers identify rows before titles do, and asNew ignores both', TIMEOUT, async (t) => {
  const { ada, interrupted } = await alone(t);
  await take(ada, 'No,Name\nA1,Bolt\nA2,Nut');
  await ada.call('setColumns', { bucket, columns: [NAME] });
  await take(ada, 'No,Name\nA1,Screw\nA3,Nut');
  await reportOf(ada, await interrupted('No,Name\nA1,Screw', { asNew: true }));
  assert.deepEqual(await lines(ada), ['A1,Screw', 'A1,Screw', 'A2,Nut', 'A3,Nut']);
});

test('the slash of a new title makes no folder, as when it is typed', TIMEOUT, async (t) => {
  const { ada, asProgram } = await alone(t);
  await asProgram('Name,Qty\nshelf/1,1');
  await take(ada, 'Name,Qty\nDMEM/F-12,1\nshelf/1,2');
  assert.equal((await take(ada, 'Name,Qty\nDMEM/F-12,2')).changed, 1);
  await take(ada, 'Name,Qty\nDMEM/F-12,3', { asNew: true });
  assert.deepEqual(Object.keys(await records(ada)), ['DMEM\u2215F-12', 'DMEM\u2215F-12 (2)', 'shelf/1']);
});

/** Restarts the device with a job that a release had journaled when it was killed. Returns the job's workbook. */
async function resume(device: Device, release: string, id: string): Promise<Buffer> {
  const team = device.member.dispatch.engine().teamId;
  await device.stop();
  await untar(join(import.meta.dirname, `../fixtures/sheet-job-${release}.tar.gz`), device.dataDir);
  const folder = join(device.dataDir, 'jobs', 'sheet-import', id);
  const path = join(folder, 'job.json');
  await writeFile(path, JSON.stringify({ ...(JSON.parse(await readFile(path, 'utf8')) as Values), team }));
  const workbook = await readFile(join(folder, 'scratch', 'sheet'));
  await device.start();
  return workbook;
}

// @tier ci
test('a job of 0.8 resumes with the filtered block, and a new job reads both blocks', TIMEOUT, async (t) => {
  const { ada } = await alone(t);
  const id = 'f0fd1b8ecb33bb2f';
  const workbook = await resume(ada, '3da84f3d', id);
  assert.partialDeepStrictEqual(await reportOf(ada, id), { headerRow: 6, added: 2, failed: 0 });
  assert.deepEqual(await lines(ada), ['Ink,5', 'Pen,4']);
  assert.equal((await take(ada, workbook)).headerRow, 1);
  assert.deepEqual(await lines(ada), ['Fan,3', 'Ink,5', 'Item,Count', 'Lamp,1', 'Pen,4', 'Saw,2']);
});

// @tier ci
test('a job of 0.7 resumes with the heading row that it began with', TIMEOUT, async (t) => {
  const { ada } = await alone(t);
  const id = '3dfa8fae74e5f449';
  await resume(ada, 'b900e349', id);
  assert.partialDeepStrictEqual(await reportOf(ada, id), { headerRow: 1, rows: 3, added: 3, failed: 0 });
  assert.deepEqual(await records(ada), {
    Name: { 'Department:': 'Name', Sales: 'Role', 'Updated by:': 'Room', Ana: 'Mail' },
    Ben: { 'Department:': 'Ben', Sales: 'Lead', 'Updated by:': 'A1', Ana: 'ben@example.com' },
    Cy: { 'Department:': 'Cy', Sales: 'Rep', 'Updated by:': 'A2', Ana: 'cy@example.com' },
  });
  assert.equal((await take(ada, WORKBOOK, { sheet: 'Table', dryRun: true })).headerRow, 3);
});
