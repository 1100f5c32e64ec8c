/** Rows stay in the order in which they were added, imported or moved. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import { ORDER_BUCKET } from '../../main/base/formats/internal-buckets.ts';
import type { Params, QueryPage } from '../../main/contract/index.ts';
import type { ExportLine } from '../../main/exchange/backup/backup-line.ts';
import { exportLines } from '../../main/exchange/backup/transfer-export.ts';
import { exportTable, type TableExport } from '../../main/exchange/sheets/export-table.ts';
import { readOrderedRows } from '../../main/data/row-order/ordered-rows.ts';
import type { Side } from '../../main/shared/table/places.ts';
import { dragRow, type OrderApi, readOrder } from './row-order-steps.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const bucket = 'tasks';
const RECORD = { value: '{"n":1}', encoding: 'utf8', contentType: 'application/json' } as const;
const STEPS = ['Measure', 'Draw', 'Order'];

const apiOf = (device: Device): OrderApi => ({
  rows: (params) => device.call('rows', params),
  rowPlaces: (params) => device.call('rowPlaces', params),
  moveRow: (params) => device.call('moveRow', params),
  appendRows: (params) => device.call('appendRows', params),
});
const orderOf = async (device: Device, table = bucket) => (await readOrder(apiOf(device), table)).keys;
const drag = (device: Device, key: string, side: Side, neighbour: string) =>
  dragRow(apiOf(device), bucket, key, side, neighbour);
const rename = (device: Device, from: string, to: string) =>
  device.call('move', { from: { bucket, key: from }, to: { bucket, key: to } });

async function importCsv(device: Device, csv: string, table = bucket): Promise<void> {
  const { id } = await device.call('openSheetImport', {
    name: 'a.csv',
    bucket: table,
    dryRun: false,
    onConflict: 'overwrite',
  });
  await device.call('uploadSheet', { id, bytes: btoa(csv), isLast: true });
  const { state, failed } = await device.call('awaitJob', { id });
  assert.deepEqual([state, failed], ['done', 0]);
}

const csvOf = (keys: readonly string[], n = 1): string => `key,n\n${keys.map((key) => `${key},${n}`).join('\n')}`;

async function putRows(device: Device, keys: readonly string[]): Promise<void> {
  for (const key of keys) await device.call('put', { bucket, key, ...RECORD });
}

async function queried(device: Device, query: Omit<Params<'queryRecords'>, 'bucket'>): Promise<string[]> {
  const keys: string[] = [];
  for (let after: string | undefined = ''; after !== undefined;) {
    const page: QueryPage = await device.call('queryRecords', {
      bucket,
      limit: 2,
      ...query,
      ...(after !== '' && { after }),
    });
    keys.push(...page.records.map(({ key }) => key));
    after = page.next;
  }
  return keys;
}

async function exported(team: VirtualTeam, device: Device, options?: TableExport): Promise<unknown[]> {
  const { rows } = await team.run(exportTable(device.member.dispatch.engine(), bucket, options));
  return Array.from(rows, ([key]) => key).slice(1);
}

const agree = (team: VirtualTeam, expected: readonly string[], devices = team.devices) =>
  team.until(async () => {
    for (const device of devices) assert.deepEqual(await orderOf(device), expected, device.name);
  });

test('an import keeps the file’s order, and places only its new rows', async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  await importCsv(ada, csvOf(STEPS));
  assert.deepEqual(await orderOf(ada), STEPS);
  const before = await readOrder(apiOf(ada), bucket);
  await importCsv(ada, csvOf(['Order', 'Saw', 'Measure', 'Build'], 2));
  const after = await readOrder(apiOf(ada), bucket);
  assert.deepEqual(after.keys, [...STEPS, 'Saw', 'Build']);
  assert.deepEqual([after.pages.length, after.pages.flatMap(({ places }) => places).length], [2, 5]);
  assert.deepEqual(
    after.rows.slice(0, 3).map(({ place }) => place),
    before.rows.map(({ place }) => place),
  );
});

test('existing rows get their places by name, and later ones without a place come last', async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  await ada.call('setViews', { bucket, views: [{ id: 'm', name: 'm', layout: 'table', rowOrder: 'manual' }] });
  await putRows(ada, ['Shelf 10', 'Shelf 2', 'bolt']);
  await importCsv(ada, csvOf(STEPS));
  await putRows(ada, ['A 10', 'A 9']);
  const first = ['bolt', 'Shelf 2', 'Shelf 10', ...STEPS, 'A 9', 'A 10'];
  assert.deepEqual(await queried(ada, { view: 'm' }), first);
  await putRows(ada, ['Paint', 'Glue']);
  await ada.call('appendRows', { bucket, keys: ['Paint', 'Glue'], backfill: true });
  assert.deepEqual(await queried(ada, { view: 'm' }), [...first, 'Paint', 'Glue']);
  const records = ['Z', 'Y'].map((key) => ({ key, create: '{}' }));
  await ada.call('awaitJob', { id: (await ada.call('startTableChange', { bucket, records })).id });
  assert.deepEqual(await orderOf(ada), [...first, 'Paint', 'Glue', 'Z', 'Y']);
});

test('a scan for a backfill stops at its limit', async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await putRows(ada, ['a 10', 'a 9', 'b', 'c']);
  const rows = await team.run(readOrderedRows({ engine: ada.member.dispatch.engine() }, bucket, { limit: 2 }));
  assert.deepEqual(
    rows.map(({ key }) => key),
    ['a 9', 'a 10'],
  );
});

test('only a view with the manual order changes the order of a query', async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await importCsv(ada, 'key,n\nMeasure,2\nDraw,1\nOrder,2\nBuild,1');
  const view = { layout: 'table', rowOrder: 'manual' } as const;
  const views = [
    { id: 'plain', name: 'plain', layout: 'table' },
    { id: 'manual', name: 'manual', ...view },
    { id: 'grouped', name: 'grouped', ...view, groupBy: 'n' },
    { id: 'sorted', name: 'sorted', ...view, sort: { field: '', descending: true } },
  ] as const;
  await ada.call('setViews', { bucket, views });
  const byName = ['Build', 'Draw', 'Measure', 'Order'];
  assert.deepEqual(await queried(ada, {}), byName);
  assert.deepEqual(
    (await ada.call('keys', { bucket })).keys.map(({ key }) => key),
    byName,
  );
  for (const [id, expected] of [
    ['plain', byName],
    ['manual', [...STEPS, 'Build']],
    ['grouped', ['Draw', 'Build', 'Measure', 'Order']],
    ['sorted', byName.toReversed()],
  ] as const) {
    assert.deepEqual(await queried(ada, { view: id }), expected, id);
    assert.deepEqual(await exported(team, ada, { view: id }), expected, id);
  }
});

for (const isFolder of [true, false])
  test(`the order survives edits, renames, the Trash and restarts in a ${isFolder ? 'folder' : 'bucket'}`, async (t) => {
    const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
    if (isFolder) await ada.call('beginBucket', { bucket });
    await putRows(ada, STEPS);
    await ada.call('appendRows', { bucket, keys: STEPS });
    await ben.call('patch', { bucket, key: 'Measure', fields: [{ field: 'n', to: '2' }] });
    await rename(ben, 'Measure', 'Survey');
    await rename(ben, 'Draw', 'Measure');
    await agree(team, ['Survey', 'Measure', 'Order']);
    await ben.call('deleteRecord', { bucket, key: 'Survey' });
    await agree(team, ['Measure', 'Order']);
    await drag(ada, 'Order', 'before', 'Measure');
    await ada.call('undelete', { bucket, key: 'Survey' });
    await ben.stop();
    await ben.start();
    await agree(team, ['Survey', 'Order', 'Measure']);
    await ada.call('move', { from: { bucket, key: '' }, to: { bucket: 'jobs', key: '' }, folder: true });
    assert.deepEqual(await orderOf(ada, 'jobs'), ['Survey', 'Order', 'Measure']);
  });

test('a drag writes one place, and is no edit', async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  await importCsv(ada, csvOf(STEPS));
  const state = async () => [await ada.call('rows', { bucket }), await ada.call('schema', { bucket })];
  const before = await state();
  const written: string[] = [];
  t.after(ada.member.dispatch.engine().onKeyChange(ORDER_BUCKET, (key) => void written.push(key)));
  for (let round = 0; round < 10; round += 1) await drag(ada, round % 2 ? 'Draw' : 'Order', 'after', 'Measure');
  await drag(ada, 'Order', 'before', 'Measure');
  assert.deepEqual(await orderOf(ada), ['Order', 'Measure', 'Draw']);
  assert.deepEqual([written.length, new Set(written).size], [11, 2]);
  assert.deepEqual(await state(), before);
  const place = { bucket, origin: 'a', place: 'no place', seenStamp: 0 };
  await assert.rejects(ada.call('moveRow', place), { code: 'BAD_REQUEST' });
});

test('reordering apart never asks, also in a table that had no places', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('beginBucket', { bucket });
  await putRows(ada, ['a', 'b', 'c', 'd', 'e']);
  await team.separate([ada], [ben]);
  await drag(ada, 'e', 'after', 'a');
  await drag(ada, 'c', 'before', 'a');
  await team.pass(1_000);
  await drag(ben, 'c', 'after', 'd');
  await importCsv(ada, csvOf(['y', 'x']));
  await team.pass(1_000);
  await importCsv(ben, csvOf(['w', 'v']));
  await team.heal();
  await agree(team, ['a', 'e', 'b', 'd', 'c', 'y', 'x', 'w', 'v']);
  for (const device of [ada, ben]) assert.deepEqual((await device.call('conflicts', {})).conflicts, []);
});

test('a device that has not received the places cannot overrule them', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('beginBucket', { bucket });
  await putRows(ada, ['a', 'b', 'c']);
  await team.separate([ada], [ben]);
  await ada.call('appendRows', { bucket, keys: [], backfill: true });
  await team.pass(1_000);
  await rename(ben, 'a', 'z');
  await ben.call('appendRows', { bucket, keys: [], backfill: true });
  await team.heal();
  await agree(team, ['z', 'b', 'c']);
});

test('the order survives exports, duplicates and backups', async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await importCsv(ada, csvOf([...STEPS, 'Build']));
  await rename(ada, 'Draw', 'Sketch');
  await drag(ada, 'Order', 'before', 'Sketch');
  const expected = ['Measure', 'Order', 'Sketch', 'Build'];
  assert.deepEqual(await exported(team, ada, { inManualOrder: true }), expected);
  assert.deepEqual(await exported(team, ada), expected.toSorted());
  await ada.call('awaitJob', { id: (await ada.call('duplicateFolder', { bucket, title: 'copy' })).id });
  assert.deepEqual(await orderOf(ada, 'copy'), expected);

  const newTeam = async (name: string): Promise<Device> => {
    const device = await team.add(name);
    await device.call('createTeam', { name, partitions: 8 });
    return device;
  };
  for (const only of [bucket, undefined]) {
    const lines = Readable.from(exportLines(ada.member.dispatch.engine(), only));
    const body = await team.run(lines.map(({ text }: ExportLine) => Buffer.from(text)).toArray());
    const device = await newTeam(`backup of ${only}`);
    const choice = { name: 'backup', bringBack: false, fallback: true };
    await team.run(device.member.backend.session.backupRestores.restore(choice, false, Readable.from(body)));
    assert.deepEqual(await orderOf(device), expected, device.name);
  }
  const dir = join(team.dir, 'export');
  const exporting = { id: (await ada.call('startFolderExport', { bucket, dir })).id };
  await team.until(async () => assert.equal((await ada.call('awaitFolderExport', exporting)).state, 'done'));
  const device = await newTeam('files');
  const importing = { id: (await device.call('startFileImport', { bucket, paths: [dir] })).id };
  await team.until(async () => assert.equal((await device.call('awaitFileImport', importing)).state, 'done'));
  assert.deepEqual(await orderOf(device), expected);
});

// @tier ci
test('rows move with more members than copies, while most devices are off', async (t) => {
  const { team, ada, ben, cleo, dan, eve } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan', 'eve']);
  await ada.call('setBucket', { bucket, n: 3, merging: 'auto' });
  await importCsv(ada, csvOf(STEPS));
  await agree(team, STEPS);
  const [, draw] = (await readOrder(apiOf(ada), bucket)).rows;
  for (const device of [ben, cleo, dan, eve]) await device.stop();
  await ada.call('moveRow', { bucket, origin: draw!.origin!, place: '000000000V', seenStamp: draw!.stamp });
  assert.deepEqual((await ada.call('unsyncedChanges', {})).changes, [{ kind: 'folder', bucket, key: '' }]);
  for (const device of [ben, cleo, dan, eve]) await device.start();
  await agree(team, ['Draw', 'Measure', 'Order']);
});
