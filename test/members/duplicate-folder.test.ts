/** Duplicating a table, among whole members. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'Stock';

function put(device: Device, key: string, record: object) {
  const value = JSON.stringify(record);
  return device.call('put', { bucket, key, value, encoding: 'utf8', contentType: 'application/json', fallback: true });
}

async function duplicate(device: Device, title?: string) {
  const { id } = await device.call('duplicateFolder', { bucket, ...(title !== undefined && { title }) });
  const job = await device.call('awaitJob', { id });
  assert.ok(job.kind === 'duplicate');
  return job;
}

async function rowsOf(device: Device, folder: string): Promise<unknown[]> {
  const { rows } = await device.call('rows', { bucket: folder });
  return rows.map(({ key, text = '' }) => [key, JSON.parse(text).count]);
}

async function withTable(t: TestContext) {
  const { ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  await ada.call('keepFolder', { bucket, isKept: true });
  await ada.call('changeSchema', {
    bucket,
    changes: [
      { column: 'count', set: { label: 'In stock', kind: 'count' } },
      { view: 'low', set: { name: 'Low', layout: 'table', filters: [] } },
    ],
  });
  return { ada, ben, cleo };
}

test('a duplicate has the rows, columns, views and settings, with a device off, and is undone', TIMEOUT, async (t) => {
  const { ada, ben, cleo } = await withTable(t);
  await ada.call('setBucket', { bucket, historyDays: 12 });
  await put(ada, 'Glue', { count: 3 });
  await put(ada, 'Oak', { count: 7 });
  const { ids } = await ada.call('recordIds', { bucket, keys: ['Glue'] });
  await cleo.crash();

  const job = await duplicate(ada);
  assert.deepEqual([job.state, job.failed, job.details], ['done', 0, { bucket: 'Stock 2', title: 'Stock 2' }]);
  const copy = { bucket: 'Stock 2' };
  assert.deepEqual(await rowsOf(ben, copy.bucket), await rowsOf(ben, bucket));
  assert.deepEqual(await ada.call('schema', copy), await ada.call('schema', { bucket }));
  assert.equal((await ada.call('getBucket', copy)).historyDays, 12);
  assert.notDeepEqual((await ada.call('recordIds', { ...copy, keys: ['Glue'] })).ids, ids);
  assert.deepEqual((await ada.call('fileImports', {})).imports, []);

  await ada.call('awaitJob', { id: (await ada.call('undoJob', { id: job.id })).id });
  assert.deepEqual(await rowsOf(ada, copy.bucket), []);
  assert.deepEqual((await ada.call('madeFolders', {})).folders, [bucket]);
  assert.equal((await rowsOf(ada, bucket)).length, 2);

  const again = await duplicate(ada);
  assert.deepEqual(again.details, { bucket: 'Stock 2~2', title: 'Stock 2' });
  assert.equal((await ada.call('folderTitle', { bucket: 'Stock 2~2' })).title, 'Stock 2');
});

// @tier ci, portable
test('each duplicate of an empty table gets a title of its own, and a taken one is refused', TIMEOUT, async (t) => {
  const { ada } = await withTable(t);
  const jobs = await Promise.all([duplicate(ada), duplicate(ada)]);
  assert.deepEqual(jobs.map(({ details }) => details.title).sort(), ['Stock 2', 'Stock 3']);
  assert.deepEqual((await ada.call('madeFolders', {})).folders.toSorted(), [bucket, 'Stock 2', 'Stock 3']);
  await assert.rejects(duplicate(ada, 'Stock 2'), { code: 'KEY_EXISTS' });
  await assert.rejects(ada.call('duplicateFolder', { bucket: 'absent' }), { code: 'NOT_FOUND' });
});

// @tier ci, portable
test('a row in conflict is reported, and the others are copied', TIMEOUT, async (t) => {
  const { ada } = await withTable(t);
  await put(ada, 'Glue', { count: 3, shelf: 'A' });
  await put(ada, 'Glue', { count: 4, shelf: 'B' });
  await put(ada, 'Oak', { count: 7 });
  const { failed, failures } = await duplicate(ada, 'Archive');
  assert.deepEqual([failed, failures[0]?.key, failures[0]?.code], [1, 'Glue', 'HAS_SIBLINGS']);
  assert.deepEqual(await rowsOf(ada, 'Archive'), [['Oak', 7]]);
});
