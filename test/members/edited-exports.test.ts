/** An exported table is edited and imported again, after teammates have changed its records. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { Params, SheetReport } from '../../main/contract/index.ts';
import { importNow, type SheetState } from '../../main/exchange/sheets/sheet-job.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

type Options = Partial<Params<'openSheetImport'>>;

const bucket = 'stock';
const DAY_MS = 24 * 3_600_000;
const NAME = { field: 'name', label: 'Part', kind: 'text', role: 'title' } as const;
const COLUMNS = [
  { field: 'n', label: 'Stock', kind: 'count' },
  { field: 'price', label: 'Price', kind: 'number' },
  { field: 'shop', label: 'Shop', kind: 'link', folder: 'shops' },
] as const;

async function create(device: Device, key: string, values: object, folder = bucket): Promise<void> {
  const { context } = await device.call('get', { bucket: folder, key });
  const value = JSON.stringify(values);
  await device.call('put', {
    bucket: folder,
    key,
    ...(context !== '' && { context }),
    value,
    encoding: 'utf8',
    contentType: 'application/json',
  });
}

async function takeOut(device: Device, key: string, times: number): Promise<void> {
  for (let done = 0; done < times; done += 1)
    await device.call('patch', { bucket, key, fields: [], add: [{ field: 'n', amount: '-1' }] });
}

const setField = (device: Device, key: string, field: string, value: unknown) =>
  device.call('patch', { bucket, key, fields: [{ field, to: JSON.stringify(value) }] });

async function exportCsv(device: Device): Promise<string> {
  const { transferId } = await device.call('startExport', { bucket, format: 'csv' });
  const { text, isDone } = await device.call('nextExport', { transferId });
  assert.ok(isDone);
  return Buffer.from(text, 'base64').toString();
}

async function importCsv(device: Device, csv: string, options: Options = {}): Promise<SheetReport & { id: string }> {
  const { id } = await device.call('openSheetImport', { name: 'a.csv', bucket, dryRun: false, ...options });
  await device.call('uploadSheet', { id, bytes: Buffer.from(csv).toString('base64'), isLast: true });
  const job = await device.call('awaitJob', { id });
  assert.ok(job.kind === 'sheet-import' && job.details.report !== undefined, job.error?.message);
  assert.deepEqual(job.details.report.failures, []);
  return { ...job.details.report, id };
}

/** Sets one cell of the row that contains `title`. */
function edited(csv: string, title: string, heading: string, value: string): string {
  const [head = [], ...rows] = csv.split('\r\n').map((line) => line.split(','));
  const changed = rows.map((row) => (row.includes(title) ? row.with(head.indexOf(heading), value) : row));
  return [head, ...changed].join('\r\n');
}

const withoutBase = (csv: string): string => csv.replaceAll(/,(?:base1:.*|Original values.*)/g, '');
const day = (number: number): string => `2027-02-${number}`;
const codesOf = ({ warnings }: SheetReport) => warnings.map(({ code }) => code);
const cellsOf = ({ conflicts = [] }: { conflicts?: SheetReport['conflicts'] }) =>
  conflicts.map(({ title, column, before, after }) => `${title} ${column} ${before} ${after}`);

/** Each record as `key stock price`. */
async function stock(device: Device, folder = bucket): Promise<string[]> {
  return (await device.call('rows', { bucket: folder })).rows.map(({ key, text = '' }) => {
    const { n, price } = JSON.parse(text) as Record<string, unknown>;
    return [key, n, price].join(' ');
  });
}

/** Bolt has fallen from 100 to 85 at the export, and to 70 since. Nut has fallen from 50 to 49. */
async function setUp(t: TestContext, { isTitled = false, hasTeammate = false } = {}) {
  const { team } = await formTeam(t, hasTeammate ? ['ada', 'ben'] : ['ada']);
  const [ada = assert.fail(), ben = ada] = team.devices;
  await ada.call('beginBucket', { bucket });
  await ada.call('setColumns', { bucket, columns: isTitled ? [NAME, ...COLUMNS] : COLUMNS });
  for (const [name, n] of Object.entries({ Bolt: 100, Nut: 50 }))
    await create(ada, name, { ...(isTitled && { name }), n, price: 1 });
  await takeOut(ada, 'Bolt', 15);
  const csv = await exportCsv(ada);
  await takeOut(ben, 'Bolt', 15);
  await takeOut(ben, 'Nut', 1);
  const asProgram = (file: string, options: Partial<SheetState['request']> = {}) => {
    const { dispatch } = ada.member;
    const request = { bucket, contentType: 'text/csv', dryRun: false, ...options };
    const ports = { engine: dispatch.engine(), runner: dispatch.session().sheets };
    return team.run(importNow(ports, Buffer.from(file), '', request));
  };
  return { team, ada, ben, csv, asProgram };
}

for (const isTitled of [false, true])
  test(`only the edited cell is written, ${isTitled ? 'with' : 'without'} a title column`, TIMEOUT, async (t) => {
    const { ada, csv, asProgram } = await setUp(t, { isTitled });
    const file = edited(csv, 'Nut', 'Price', '2');
    assert.partialDeepStrictEqual(await importCsv(ada, file), { written: 1, later: 2, warned: 0 });
    assert.deepEqual(await stock(ada), ['Bolt 70 1', 'Nut 49 2']);
    await setField(ada, 'Nut', 'price', 3);
    for (const again of [await importCsv(ada, file), await asProgram(file)])
      assert.deepEqual([again.written, again.conflicts], [0, undefined]);
    assert.deepEqual(await stock(ada), ['Bolt 70 1', 'Nut 49 3']);
  });

// @tier ci
test('another device knows the edits a year later, in a sorted and respelled file', TIMEOUT, async (t) => {
  const { team, ben, csv } = await setUp(t, { hasTeammate: true });
  for (let month = 0; month < 12; month += 1) {
    team.clock.jump(31 * DAY_MS);
    await team.pass(10_000);
  }
  await setField(ben, 'Bolt', 'price', 7);
  const [head = '', ...rows] = edited(edited(csv, 'Nut', 'Price', '2.50'), 'Bolt', 'Price', '1.00')
    .trim()
    .split('\r\n');
  const saved = [head, ...rows.toReversed()].join('\n').replaceAll(',', ';').replaceAll('.', ',');
  assert.deepEqual(cellsOf(await importCsv(ben, saved)), []);
  assert.deepEqual(await stock(ben), ['Bolt 70 7', 'Nut 49 2.5']);
});

// @tier ci, portable
test('a cell that changed on both sides fails its row until it is decided', TIMEOUT, async (t) => {
  const { ada, csv, asProgram } = await setUp(t);
  await setField(ada, 'Nut', 'price', 3);
  const file = edited(edited(edited(csv, 'Nut', 'Price', '2'), 'Bolt', 'Stock', '90'), 'Bolt', 'Price', '4');
  const asked = await asProgram(file);
  assert.deepEqual(cellsOf(asked), ['Bolt Stock 70 90', 'Nut Price 3 2']);
  assert.partialDeepStrictEqual(asked.failures, [{ code: 'KEY_EXISTS' }, { code: 'KEY_EXISTS' }]);
  assert.match(asked.failures[0]!.message, /"90".*"70".*--on-conflict/);
  assert.deepEqual(await stock(ada), ['Bolt 70 1', 'Nut 49 3']);
  await importCsv(ada, file, { onConflict: 'keep', exceptCells: [{ row: 3, column: 'Price' }] });
  assert.deepEqual(await stock(ada), ['Bolt 70 4', 'Nut 49 2']);
  assert.deepEqual(cellsOf(await importCsv(ada, file, { onConflict: 'keep' })), ['Bolt Stock 70 90']);
});

// @tier ci, portable
test('an edited end is a conflict if the start has since moved past it', TIMEOUT, async (t) => {
  const { ada, asProgram } = await setUp(t);
  const calendar = { name: 'Calendar', layout: 'calendar', by: 'start', until: 'end' } as const;
  await ada.call('changeSchema', { bucket, changes: [{ view: 'calendar', set: calendar }] });
  const ends = { Hall: 15, Kitchen: 22, Yard: 10 };
  for (const key of Object.keys(ends)) await create(ada, key, { start: day(13), end: day(25) });
  let file = await exportCsv(ada);
  for (const [key, end] of Object.entries(ends)) {
    await setField(ada, key, 'start', day(20));
    file = edited(file, key, 'end', day(end));
  }
  const periods = async () =>
    (await ada.call('rows', { bucket })).rows.flatMap(({ text }) => text?.match(/(?<=-02-)\d\d/g)?.join('-') ?? []);

  // The file itself reverses the Yard's period.
  const conflicts = [`Hall end ${day(25)} ${day(15)}`];
  const withoutStart = file
    .replace(',start', '')
    .replaceAll(`,${day(13)}`, '')
    .replaceAll(/^.*\b(?:Bolt|Nut),.*\r\n/gm, '');
  for (const csv of [file, withoutStart])
    assert.deepEqual(cellsOf(await importCsv(ada, csv, { dryRun: true, onConflict: 'keep' })), conflicts);
  const bothEdited = edited(file, 'Hall', 'start', day(14));
  assert.equal((await importCsv(ada, bothEdited, { dryRun: true, onConflict: 'keep' })).conflicted, 2);

  const report = await asProgram(file);
  assert.deepEqual([report.failed, cellsOf(report)], [1, conflicts]);
  assert.deepEqual(await periods(), ['20-25', '20-22', '20-10']);
  await importCsv(ada, file, { onConflict: 'overwrite' });
  assert.deepEqual(await periods(), ['20-15', '20-22', '20-10']);
});

// @tier ci, portable
test('a second edit of an imported cell is a conflict, from any export', TIMEOUT, async (t) => {
  const { ada, csv } = await setUp(t);
  const other = await exportCsv(ada);
  await importCsv(ada, edited(csv, 'Nut', 'Price', '2'));
  const again = await importCsv(ada, edited(csv, 'Nut', 'Price', '5'), { onConflict: 'overwrite' });
  assert.deepEqual(cellsOf(again), ['Nut Price 2 5']);
  assert.equal((await importCsv(ada, other)).written, 0);
  const { id, ...report } = await importCsv(ada, edited(other, 'Nut', 'Price', '6'), { onConflict: 'overwrite' });
  assert.deepEqual([cellsOf(report), await stock(ada)], [['Nut Price 5 6'], ['Bolt 70 1', 'Nut 49 6']]);
  await ada.call('awaitJob', { id: (await ada.call('undoJob', { id })).id });
  assert.deepEqual(await stock(ada), ['Bolt 70 1', 'Nut 49 5']);
});

// @tier ci, portable
test('copies of one export keep each other’s cells, through renames, the Trash and an undo', TIMEOUT, async (t) => {
  const { ada, csv, asProgram } = await setUp(t);
  const [bens, annas] = [edited(csv, 'Nut', 'Price', '2'), edited(csv, 'Nut', 'Shop', 'Acme')];
  const keptOf = ({ keptCells: conflicts }: SheetReport) => cellsOf({ conflicts });
  const first = await importCsv(ada, bens);
  await ada.call('awaitJob', { id: (await ada.call('undoJob', { id: first.id })).id });
  assert.deepEqual(keptOf(await importCsv(ada, csv)), []);
  assert.equal((await importCsv(ada, bens)).written, 1);

  await ada.call('move', { from: { bucket, key: 'Nut' }, to: { bucket, key: 'Hex nut' } });
  await ada.call('setColumns', { bucket, columns: COLUMNS.with(1, { ...COLUMNS[1], label: 'Cost' } as never) });
  for (const call of ['deleteRecord', 'undelete'] as const) await ada.call(call, { bucket, key: 'Hex nut' });
  assert.deepEqual(keptOf(await asProgram(annas)), ['Hex nut Price 2 1']);
  const { keptCells: [cell = assert.fail()] = [] } = await importCsv(ada, annas, { overwrites: true });
  assert.deepEqual(await stock(ada), ['Bolt 85 1', 'Hex nut 50 2']);

  const tickedCells = [{ row: cell.row, column: cell.column, fingerprint: cell.fingerprint! }];
  await importCsv(ada, annas, { tickedCells });
  assert.deepEqual(keptOf(await importCsv(ada, bens)), ['Hex nut Price 1 2', 'Hex nut Shop Acme ']);
  assert.deepEqual(await stock(ada), ['Bolt 85 1', 'Hex nut 50 1']);
});

// @tier ci, portable
test('a new title is a conflict if a teammate has renamed the record', TIMEOUT, async (t) => {
  const { ada, csv, asProgram } = await setUp(t);
  await ada.call('move', { from: { bucket, key: 'Nut' }, to: { bucket, key: 'Hex nut' } });
  const file = edited(csv, 'Nut', 'Price', '2').replace(/^Nut,/m, 'Wing nut,');
  const refused = await asProgram(file);
  assert.deepEqual([refused.failed, cellsOf(refused)], [1, ['Hex nut Name Hex nut Wing nut']]);
  await importCsv(ada, file, { onConflict: 'keep' });
  assert.deepEqual(await stock(ada), ['Bolt 70 1', 'Hex nut 49 2']);
  await importCsv(ada, file, { onConflict: 'overwrite' });
  assert.deepEqual(await stock(ada), ['Bolt 70 1', 'Wing nut 49 2']);
});

// @tier ci, portable
test('an answer covers only the values that the preview has shown', TIMEOUT, async (t) => {
  const { ada, csv, asProgram } = await setUp(t);
  const file = edited(edited(csv, 'Bolt', 'Stock', '90'), 'Nut', 'Price', '2');
  const { fingerprints: answered = assert.fail() } = await importCsv(ada, file, { dryRun: true, onConflict: 'keep' });
  await takeOut(ada, 'Bolt', 1);
  await setField(ada, 'Nut', 'price', 3);
  for (const onConflict of ['keep', 'overwrite'] as const) {
    const { failures } = await asProgram(file, { onConflict, answered, withPhrases: true });
    assert.partialDeepStrictEqual(failures, [{ row: 2 }, { row: 3, phrase: { id: 'changedInPreview' } }]);
  }
  assert.deepEqual(await stock(ada), ['Bolt 69 1', 'Nut 49 3']);
});

// @tier ci
test('no import of an export is forgotten', TIMEOUT, async (t) => {
  const { team, ada, csv } = await setUp(t);
  const bens = edited(csv, 'Nut', 'Price', '2');
  await importCsv(ada, bens);
  await setField(ada, 'Nut', 'price', 1);
  const run = (n: number) => importCsv(ada, edited(csv, 'Nut', 'Stock', `${n}`), { onConflict: 'overwrite' });
  for (let n = 1; n < 13; n += 1) await run(n);
  team.clock.jump(8 * DAY_MS);
  await team.pass(10_000);
  await run(13);
  await importCsv(ada, bens);
  assert.deepEqual(await stock(ada), ['Bolt 70 1', 'Nut 13 1']);
});

// @tier ci
test('copies keep each other’s cells with another key column, and in another folder', TIMEOUT, async (t) => {
  const { ada, csv, asProgram } = await setUp(t);
  await asProgram(edited(csv, 'Nut', 'Price', '2'));
  assert.equal((await asProgram(csv.replace(/^[^,]*/, 'Part'), { keyColumn: 'Part', dryRun: true })).kept, 1);
  await ada.call('beginBucket', { bucket: 'store' });
  await ada.call('setColumns', { bucket: 'store', columns: COLUMNS });
  for (const key of ['Bolt', 'Nut']) await ada.call('move', { from: { bucket, key }, to: { bucket: 'store', key } });
  await importCsv(ada, csv, { bucket: 'store', overwrites: true });
  assert.deepEqual(await stock(ada, 'store'), ['Bolt 85 1', 'Nut 50 2']);
});

for (const isTitled of [false, true])
  // @tier ci, portable
  test(`an unedited row ${isTitled ? 'with' : 'without'} a title does not revive its record`, TIMEOUT, async (t) => {
    const { ada, csv, asProgram } = await setUp(t, { isTitled });
    await ada.call('deleteRecord', { bucket, key: 'Bolt' });
    assert.deepEqual(codesOf(await asProgram(csv)), ['EDIT_KEPT', 'EDIT_KEPT']);
    assert.partialDeepStrictEqual(await importCsv(ada, csv), { written: 0, later: 2 });
    await importCsv(ada, csv, { overwrites: true });
    assert.deepEqual(await stock(ada), ['Bolt 85 1', 'Nut 50 1']);
  });

// @tier ci, portable
test('a base follows a renamed record, and does not apply to a copy', TIMEOUT, async (t) => {
  const { ada, csv } = await setUp(t);
  await ada.call('move', { from: { bucket, key: 'Nut' }, to: { bucket, key: 'Hex nut' } });
  await importCsv(ada, edited(csv, 'Nut', 'Price', '2'));
  assert.deepEqual(await stock(ada), ['Bolt 70 1', 'Hex nut 49 2']);
  const copied = await importCsv(ada, csv, { asNew: true, bucket: 'copy' });
  assert.deepEqual([copied.written, copied.columns.map(({ name }) => name)], [2, ['Stock', 'Price', 'Shop']]);
});

// @tier ci, portable
test('an unedited link keeps its record, although another has taken the title', TIMEOUT, async (t) => {
  const { ada } = await setUp(t);
  await ada.call('beginBucket', { bucket: 'shops' });
  await create(ada, 'Acme', {}, 'shops');
  const [id] = (await ada.call('recordIds', { bucket: 'shops', keys: ['Acme'] })).ids;
  await setField(ada, 'Nut', 'shop', id);
  const csv = await exportCsv(ada);
  await ada.call('move', { from: { bucket: 'shops', key: 'Acme' }, to: { bucket: 'shops', key: 'Old Acme' } });
  await create(ada, 'Acme', {}, 'shops');
  assert.partialDeepStrictEqual(await importCsv(ada, csv), { written: 0, warned: 0 });
});

// @tier ci, portable
test('without a base, the window has to ask, and a program’s rows fail', TIMEOUT, async (t) => {
  const { ada, csv, asProgram } = await setUp(t);
  const file = withoutBase(edited(csv, 'Nut', 'Price', '2'));
  const asked = await importCsv(ada, file, { dryRun: true, onConflict: 'keep' });
  assert.deepEqual(cellsOf(asked), ['Bolt Stock 70 85', 'Nut Stock 49 50', 'Nut Price 1 2']);
  assert.deepEqual([asked.written, asked.conflicts?.map(({ hasNoBase }) => hasNoBase)], [0, [true, true, true]]);
  assert.match((await asProgram(file)).failures[1]!.message, /--on-conflict.*--key.*--as-new.*--base/);
  assert.deepEqual(await stock(ada), ['Bolt 70 1', 'Nut 49 1']);
});

// @tier ci, portable
test('a copy of a row under another title is added, although no other cell was edited', TIMEOUT, async (t) => {
  const { ada, csv } = await setUp(t);
  await importCsv(ada, csv.replace(/^Nut(,.*)/m, '$&\r\nWasher$1'));
  assert.deepEqual(await stock(ada), ['Bolt 70 1', 'Nut 49 1', 'Washer 50 1']);
});

// @tier ci, portable
test('a record that has replaced the exported one gets only the edited cells', TIMEOUT, async (t) => {
  const { ada, csv, asProgram } = await setUp(t, { isTitled: true });
  await ada.call('deleteRecord', { bucket, key: 'Nut' });
  await create(ada, 'Nut', { name: 'Nut', n: 500, price: 1 });
  await asProgram(edited(csv, 'Nut', 'Price', '2'));
  assert.deepEqual(await stock(ada), ['Bolt 70 1', 'Nut 500 2']);
});

test('a text whose line breaks a spreadsheet has changed is neither an edit nor outdated', TIMEOUT, async (t) => {
  const { ada } = await setUp(t);
  await setField(ada, 'Nut', 'note', `${'long '.repeat(10)}\r\ntext`);
  const report = await importCsv(ada, (await exportCsv(ada)).replaceAll('\r\n', '\n'));
  assert.deepEqual([report.written, report.later], [0, undefined]);
});

// @tier ci, portable
test('a heading means the exported column, although that has another label now', TIMEOUT, async (t) => {
  const { ada, csv } = await setUp(t);
  const [count, ...others] = COLUMNS;
  const columns = [{ ...count, label: 'On hand' }, ...others, { field: 'm', label: 'Stock', kind: 'number' } as const];
  await ada.call('setColumns', { bucket, columns });
  const report = await importCsv(ada, edited(csv, 'Nut', 'Stock', '60'), { onConflict: 'overwrite' });
  assert.deepEqual([report.written, cellsOf(report)], [1, ['Nut Stock 49 60']]);
  assert.deepEqual(await stock(ada), ['Bolt 70 1', 'Nut 60 1']);
});

// @tier ci
test('a reader’s export has a base', TIMEOUT, async (t) => {
  const { ada, team } = await formTeam(t, ['ada']);
  await create(ada, 'Bolt', { n: 1 });
  await ada.call('enableAccess', { enabled: true });
  await exportCsv(ada);
  const reader = await team.join('dee', ada, { access: 'reader' });
  await team.until(async () => assert.match(await exportCsv(reader), /base1:/));
});
