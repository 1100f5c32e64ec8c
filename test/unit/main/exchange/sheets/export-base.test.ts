import assert from 'node:assert/strict';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import { BaseCipher } from '../../../../../main/exchange/sheets/changes/export-base.ts';
import { exportTable, importSheet, writeTable } from '../../../../../main/exchange/sheets/index.ts';
import { cellToText, type Cell } from '../../../../../main/shared/fields/cell.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';
import { changesAfterEdits, officeBucket } from './office-records.ts';
import { type Bucket, openBucket } from './bucket.ts';

await useInlineWorkers();

const LONG = 'A remark that is too long to be kept whole.\nIt has two lines.';

const rowsOf = async (bucket: Bucket) => [...(await exportTable(bucket.engine, 'b', { base: true })).rows];
const take = async (bucket: Bucket, rows: readonly (readonly Cell[])[]) =>
  importSheet(bucket.engine, await buffer(writeTable(rows, 'csv')), {
    bucket: 'b',
    contentType: '',
    dryRun: false,
    onConflict: 'keep',
  });

for (const format of ['csv', 'xlsx'] as const)
  test(`an unedited ${format} file reverts none of the values that spreadsheets respell`, async () => {
    const { rows } = await exportTable((await officeBucket()).engine, 'b', { base: true });
    assert.deepEqual(await changesAfterEdits(await buffer(writeTable(rows, format))), []);
  });

test('a rounded number, a reformatted date or code, and other line breaks are no edits', async () => {
  const bucket = await openBucket([
    ['a', JSON.stringify({ share: 0.3333, due: '2026-03-22', code: '007', note: LONG })],
  ]);
  const [heading = [], row = []] = await rowsOf(bucket);
  const now = { share: 0.5, due: '2026-04-01', code: '008', note: 'Short' };
  await bucket.put('a', JSON.stringify(now));
  const saved = ['a', '33%', '22.03.2026', '7', LONG.replace('\n', '\r\n'), row.at(-1) ?? null];
  assert.equal((await take(bucket, [heading, saved])).conflicts, undefined);
  assert.deepEqual(bucket.json('a'), now);
  assert.equal((await take(bucket, [heading, saved.with(4, `${LONG}!`)])).conflicted, 1);
});

test('a number that a spreadsheet with a decimal comma has misread is a question', async () => {
  const stored = { a: 1249.505, b: 1.249, c: 1.5, d: 1.5 };
  const bucket = await openBucket([['r', JSON.stringify(stored)]]);
  const [heading = [], row = []] = await rowsOf(bucket);
  const { conflicts = [] } = await take(bucket, [heading, ['r', 1249505, 1249, '01. Mai', 15, row.at(-1) ?? null]]);
  assert.deepEqual([conflicts.map(({ column }) => column), bucket.json('r')], [['a', 'b', 'c'], { ...stored, d: 15 }]);
});

test('columns may be moved, deleted and added, and a sort may leave the bases behind', async () => {
  const bucket = await openBucket([
    ['a', '{"x":1,"y":1,"z":1}'],
    ['b', '{"x":2,"y":2,"z":2}'],
  ]);
  const [heading, a, b] = (await rowsOf(bucket)).map((row) => row.at(-1) ?? null);
  await bucket.put('a', '{"x":9,"y":1,"z":1}');
  await take(bucket, [
    ['key', heading ?? null, 'y', 'x', 'w'],
    ['b', a ?? null, 2, 2, 5],
    ['a', b ?? null, 3, 1, null],
  ]);
  assert.deepEqual(
    ['a', 'b'].map((key) => bucket.json(key)),
    [
      { x: 9, y: 3, z: 1 },
      { x: 2, y: 2, z: 2, w: 5 },
    ],
  );
});

test('only the team can read a base, and a damaged one is no base', async () => {
  const [, row = []] = await rowsOf(await openBucket([['a', '{"salary":"secret"}']]));
  const cell = cellToText(row.at(-1));
  assert.doesNotMatch(Buffer.from(cell.slice('base1:'.length), 'base64url').toString('latin1'), /secret/);
  assert.match(new BaseCipher('team').open(cell) ?? '', /"secret"/);
  assert.equal(new BaseCipher('other').open(cell), undefined);
  for (const damaged of [cell.slice(0, -2), 'base1:', cell.replace('base1', 'base2')])
    assert.equal(new BaseCipher('team').open(damaged), undefined);
});

test('a base of format 1 stays readable', async () => {
  const bucket = await openBucket([['a', JSON.stringify({ n: 70, price: 1, note: 'Short' })]]);
  await take(bucket, [
    ['key', 'n', 'price', 'note', 'Original values (Ringleaf)'],
    ['a', 85, 2, LONG, 'base1:Oy3-BEIsxq4B5Pbm7ErWy-HGyAV_HIZIZHMgmZCAci0QcapqS1RnAAphtU56eHlP8Xl2jUd7q0xo'],
  ]);
  assert.deepEqual(bucket.json('a'), { n: 70, price: 2, note: 'Short' });
});

test('a row whose base would not fit into a cell has none', async () => {
  const wide = Object.fromEntries(Array.from({ length: 1000 }, (_, at) => [`f${at}`, 'x'.repeat(40)]));
  const [, row = []] = await rowsOf(await openBucket([['a', JSON.stringify(wide)]]));
  assert.equal(row.at(-1), null);
});
