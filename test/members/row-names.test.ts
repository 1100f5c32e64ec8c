/** An imported row has one name: a rename also changes the field that gave the row its key. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'tools';
const TOOLS = 'Article,Price\nAxe,12\nSaw,30\nSaw,31\nVice,45\n';

async function importCsv(device: Device, csv: string): Promise<void> {
  const { id } = await device.call('openSheetImport', { name: 'a.csv', bucket, dryRun: false });
  await device.call('uploadSheet', { id, bytes: Buffer.from(csv).toString('base64'), isLast: true });
  const job = await device.call('awaitJob', { id });
  assert.ok(job.kind === 'sheet-import');
  assert.deepEqual(job.details.report?.failures, []);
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
async function rowsOn(device: Device, folder = bucket): Promise<readonly string[]> {
  const valuesOf = (text: string | null = null): string => Object.values(JSON.parse(text ?? '{}') as object).join(' ');
  const { rows } = await device.call('rows', { bucket: folder });
  return rows.map(({ key, text, versions = [text] }) => `${key}: ${versions.map(valuesOf).toSorted().join('|')}`);
}

const rename = (device: Device, from: string, to: string, folder = bucket) =>
  device
    .call('startMove', { items: [{ from: { bucket: folder, key: from }, to: { bucket: folder, key: to } }] })
    .then(({ id }) => device.call('awaitJob', { id }));
const put = (device: Device, key: string, row: object, folder = bucket) =>
  device.call('put', {
    bucket: folder,
    key,
    value: JSON.stringify(row),
    encoding: 'utf8',
    contentType: 'application/json',
  });
const setPrice = (device: Device, key: string, price: number) =>
  device.call('patch', { bucket, key, fields: [{ field: 'Price', to: String(price) }], fallback: true });

test('a rename leaves no former name behind, also after an undo, an export and an import', TIMEOUT, async (t) => {
  const { ada, ben, expect } = await setUp(t, TOOLS);
  const imported = ['Axe: Axe 12', 'Saw: Saw 30', 'Saw (2): Saw 31', 'Vice: Vice 45'];
  await expect(...imported);
  const { id } = await rename(ben, 'Saw (2)', 'Hand saw');
  await expect('Axe: Axe 12', 'Hand saw: Hand saw 31', 'Saw: Saw 30', 'Vice: Vice 45');
  await ben.call('awaitJob', { id: (await ben.call('undoJob', { id })).id });
  await expect(...imported);

  await rename(ben, 'Axe', 'Hatchet');
  const renamed = ['Hatchet: Hatchet 12', ...imported.slice(1)];
  await expect(...renamed);
  await importCsv(ada, TOOLS);
  await expect(...renamed);
  const { transferId } = await ada.call('startExport', { bucket, format: 'csv' });
  const csv = Buffer.from((await ada.call('nextExport', { transferId })).text, 'base64').toString();
  assert.doesNotMatch(csv, /^Axe|,Axe,/m);
  await importCsv(ada, csv.replace(/^Vice,/m, 'Clamp,'));
  await expect('Clamp: Clamp 45', ...renamed.slice(0, -1));
});

test('a rename keeps edits that were made apart, and every version of a conflict', TIMEOUT, async (t) => {
  const { team, ada, ben, expect } = await setUp(t, 'Article,Price\nAxe,12\nSaw,30\n');
  await expect('Axe: Axe 12', 'Saw: Saw 30');
  await team.separate([ada], [ben]);
  await setPrice(ada, 'Axe', 13);
  await setPrice(ben, 'Axe', 14);
  await rename(ada, 'Saw', 'Hand saw');
  await setPrice(ben, 'Saw', 35);
  await team.heal();
  await expect('Axe: Axe 13|Axe 14', 'Hand saw: Hand saw 35');
  await rename(ben, 'Axe', 'Hatchet');
  await expect('Hand saw: Hand saw 35', 'Hatchet: Hatchet 13|Hatchet 14');
  assert.deepEqual((await ben.call('get', { bucket, key: 'Hatchet', inConflict: true })).disputed, ['Price']);
});

test(
  'a table without declared columns follows too, but a value that equals a key by chance stays',
  TIMEOUT,
  async (t) => {
    const { ada, expect } = await setUp(t);
    for (const number of [1, 2, 3]) await put(ada, String(number), { number, stock: 1 });
    await rename(ada, '1', '7');
    await expect('2: 2 1', '3: 3 1', '7: 7 1');

    await put(ada, 'a', { id: 'a' }, 'sessions');
    await rename(ada, 'a', 'b', 'sessions');
    assert.deepEqual(await rowsOn(ada, 'sessions'), ['b: a'], "a program's plain bucket is no table");
  },
);

test('a name does not replace a date', TIMEOUT, async (t) => {
  const { ada, expect } = await setUp(t, 'Date,Amount\n2027-01-04,5\n2027-01-05,6\n2027-01-07,7\n');
  await rename(ada, '2027-01-04', 'Rent');
  await rename(ada, '2027-01-05', '2027-01-06');
  await expect('2027-01-06: 2027-01-06 6', '2027-01-07: 2027-01-07 7', 'Rent: 2027-01-04 5');
});
