/** An imported row has one name: a rename also changes the field that gave the row its key. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'tools';
const TOOLS = 'Article,Price\nAxe,12\nSaw,30\nSaw,31\nVice,45\n';

async function importCsv(device: Device, csv: string) {
  const { id } = await device.call('openSheetImport', { name: 'a.csv', bucket, dryRun: false });
  await device.call('uploadSheet', { id, bytes: Buffer.from(csv).toString('base64'), isLast: true });
  const job = await device.call('awaitJob', { id });
  assert.ok(job.kind === 'sheet-import');
  assert.deepEqual(job.details.report?.failures, []);
  return job;
}

async function setUp(t: TestContext, csv?: string) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('beginBucket', { bucket });
  if (csv !== undefined) await importCsv(ada, csv);
  const expect = async (...rows: readonly string[]): Promise<void> => {
    for (const device of [ada, ben]) await team.until(async () => assert.deepEqual(await rowsOn(device), rows));
  };
  return { team, ada, ben, expect };
}

/** Each row as `key: values`, with `|` between the versions of a conflict. */
async function rowsOn(device: Device): Promise<readonly string[]> {
  const valuesOf = (text: string | null = null): string => Object.values(JSON.parse(text ?? '{}') as object).join(' ');
  const { rows } = await device.call('rows', { bucket });
  return rows.map(({ key, text, versions = [text] }) => `${key}: ${versions.map(valuesOf).toSorted().join('|')}`);
}

const rename = (device: Device, from: string, to: string) =>
  device
    .call('startMove', { items: [{ from: { bucket, key: from }, to: { bucket, key: to } }] })
    .then(({ id }) => device.call('awaitJob', { id }));
const put = (device: Device, key: string, row: object) =>
  device.call('put', { bucket, key, value: JSON.stringify(row), encoding: 'utf8', contentType: 'application/json' });
const patch = (device: Device, key: string, field: string, value: unknown) =>
  device.call('patch', { bucket, key, fields: [{ field, to: JSON.stringify(value) }], fallback: true });
const undo = async (device: Device, { id }: { readonly id: string }) =>
  device.call('awaitJob', { id: (await device.call('undoJob', { id })).id });

test('a rename leaves no former name behind, also after an undo, an export and an import', TIMEOUT, async (t) => {
  const { ada, ben, expect } = await setUp(t, TOOLS);
  const imported = ['Axe: Axe 12', 'Saw: Saw 30', 'Saw (2): Saw 31', 'Vice: Vice 45'];
  await expect(...imported);
  const { id } = await rename(ben, 'Saw (2)', 'Hand saw');
  await expect('Axe: Axe 12', 'Hand saw: Hand saw 31', 'Saw: Saw 30', 'Vice: Vice 45');
  await undo(ben, { id });
  await expect(...imported);

  await rename(ben, 'Axe', 'Hatchet');
  const renamed = ['Hatchet: Hatchet 12', ...imported.slice(1)];
  await expect(...renamed);
  await importCsv(ada, TOOLS);
  await expect(...renamed);
  const { transferId } = await ada.call('startExport', { bucket, format: 'csv' });
  const csv = Buffer.from((await ada.call('nextExport', { transferId })).text, 'base64').toString();
  assert.doesNotMatch(csv, /^Axe|,Axe,/m);
  const job = await importCsv(ada, csv.replace(/^Vice,/m, 'Clamp,'));
  await expect('Clamp: Clamp 45', ...renamed.slice(0, -1));
  await undo(ada, job);
  await expect(...renamed);
});

test('a rename keeps edits that were made apart, and every version of a conflict', TIMEOUT, async (t) => {
  const { team, ada, ben, expect } = await setUp(t, 'Article,Price\nAxe,12\nSaw,30\n');
  await expect('Axe: Axe 12', 'Saw: Saw 30');
  await team.separate([ada], [ben]);
  await patch(ada, 'Axe', 'Price', 13);
  await patch(ben, 'Axe', 'Price', 14);
  await rename(ada, 'Saw', 'Hand saw');
  await patch(ben, 'Saw', 'Price', 35);
  await team.heal();
  await expect('Axe: Axe 13|Axe 14', 'Hand saw: Hand saw 35');
  await rename(ben, 'Axe', 'Hatchet');
  await expect('Hand saw: Hand saw 35', 'Hatchet: Hatchet 13|Hatchet 14');
  assert.deepEqual((await ben.call('get', { bucket, key: 'Hatchet', inConflict: true })).disputed, ['Price']);
});

test('a rename changes no field that an import did not declare', TIMEOUT, async (t) => {
  const { ada, expect } = await setUp(t);
  for (const id of ['u1', 'u2']) await put(ada, id, { id });
  await rename(ada, 'u1', 'old');
  await expect('old: u1', 'u2: u2');
  await ada.call('changeSchema', { bucket, changes: [{ column: 'id', set: { kind: 'text' } }] });
  await rename(ada, 'old', 'u1');
  await rename(ada, 'u2', 'u3');
  await expect('u1: u1', 'u3: u2');
});

test('a rename changes one column, and only if it holds the name of every row', TIMEOUT, async (t) => {
  const { ada, expect } = await setUp(t, 'Shelf,Stock\n1,1\n2,2\n3,3\n');
  await patch(ada, '1', 'Contact', '1');
  await rename(ada, '1', 'Top');
  await expect('2: 2 2', '3: 3 3', 'Top: Top 1 1');
  await patch(ada, '3', 'Shelf', 'Low');
  await rename(ada, '2', 'Middle');
  await expect('3: Low 3', 'Middle: 2 2', 'Top: Top 1 1');
});

test('an undo reverts only what the rename wrote', TIMEOUT, async (t) => {
  const { ada, expect } = await setUp(t, 'Customer,City\nJones,Oslo\nSmith,Bonn\n');
  await patch(ada, 'Jones', 'Customer', 'Jones Ltd');
  await undo(ada, await rename(ada, 'Jones', 'Jones Ltd'));
  await expect('Jones: Jones Ltd Oslo', 'Smith: Smith Bonn');
  await patch(ada, 'Jones', 'Customer', 'Jones');
  const renamed = await rename(ada, 'Smith', 'Smyth');
  await patch(ada, 'Smyth', 'Customer', 'Smyth & Co');
  await undo(ada, renamed);
  await expect('Jones: Jones Oslo', 'Smith: Smyth & Co Bonn');
});

test('either answer to two renames made apart leaves one name', TIMEOUT, async (t) => {
  const { team, ada, ben, expect } = await setUp(t, 'Article,Price\nAxe,12\nSaw,30\n');
  await expect('Axe: Axe 12', 'Saw: Saw 30');
  for (const keeps of [true, false]) {
    const from = (await ada.call('rows', { bucket })).rows[1]!.key;
    await team.separate([ada], [ben]);
    await rename(ada, from, `${from} A`);
    await rename(ben, from, `${from} B`);
    await team.heal();
    let [key, other] = ['', ''];
    await team.until(async () => {
      const { rows } = await ada.call('rows', { bucket });
      assert.deepEqual([rows.length, rows[1]?.siblings], [2, 2]);
      key = rows[1]!.key;
      other = (await ada.call('get', { bucket, key })).otherTitle?.key ?? assert.fail('no other title yet');
    });
    await (keeps ? ada.call('keepTitle', { bucket, key }) : rename(ada, key, other));
    const name = keeps ? key : other;
    await expect('Axe: Axe 12', `${name}: ${name} 30`);
  }
});

test('a rename reports a name that it could not write, and can be undone', TIMEOUT, async (t) => {
  const { ada } = await setUp(t, 'Article,Price\nAxe,12\nSaw,30\n');
  const empty = JSON.stringify({ Article: 'Saw', text: '' });
  const { context } = await ada.call('get', { bucket, key: 'Saw' });
  const value = JSON.stringify({ Article: 'Saw', text: 'x'.repeat(1024 * 1024 - empty.length) });
  await ada.call('put', { bucket, key: 'Saw', value, encoding: 'utf8', contentType: 'application/json', context });
  const job = await rename(ada, 'Saw', 'Hand saw');
  assert.deepEqual([job.done, job.failed, job.failures[0]?.key], [1, 1, 'Hand saw']);
  assert.match(job.failures[0]?.message ?? '', /“Article” still has the former name/);
  await undo(ada, job);
  assert.equal((await ada.call('get', { bucket, key: 'Saw' })).siblings[0]?.value?.length, value.length);
});

test('a name does not replace a date', TIMEOUT, async (t) => {
  const { ada, expect } = await setUp(t, 'Date,Amount\n2027-01-04,5\n2027-01-05,6\n2027-01-07,7\n');
  await rename(ada, '2027-01-05', '2027-01-06');
  await rename(ada, '2027-01-04', 'Rent');
  await expect('2027-01-06: 2027-01-06 6', '2027-01-07: 2027-01-07 7', 'Rent: 2027-01-04 5');
});
