// @tier ci, portable
import assert from 'node:assert/strict';
import { test } from 'node:test';
import writeWorkbookFile from 'write-excel-file/node';
import type { SheetReport } from '../../../../../main/contract/index.ts';
import { importSheet, type SheetImport } from '../../../../../main/exchange/sheets/index.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';
import { type Bucket, openBucket } from './bucket.ts';

await useInlineWorkers();

/** String cells get no number format. */
async function take(
  bucket: Bucket,
  rows: readonly (readonly (string | number)[])[],
  options: Partial<SheetImport> = {},
  format = '0000',
): Promise<SheetReport> {
  const data = [['Number', 'Name', 'Postcode'], ...rows].map((row) =>
    row.map((value) => (typeof value === 'number' ? { value, format } : { value })),
  );
  return importSheet(bucket.engine, await writeWorkbookFile(data).toBuffer(), {
    bucket: 'b',
    contentType: '',
    dryRun: false,
    onConflict: 'overwrite',
    ...options,
  });
}

const ROWS = [
  [7, 'Lamp', 123],
  [8, 'Chair', 4567],
] as const;
const plain = (): Promise<Bucket> =>
  openBucket([
    ['7', '{"Number":7,"Name":"Lamp","Postcode":123}'],
    ['8', '{"Number":8,"Name":"Chair","Postcode":4567}'],
  ]);

test("a new record's key has the displayed leading zeros", async () => {
  const bucket = await openBucket();
  await take(bucket, ROWS);
  assert.deepEqual(
    [bucket.keys, bucket.json('0007')],
    [['0007', '0008'], { Number: '0007', Name: 'Lamp', Postcode: '0123' }],
  );
  assert.equal((await take(bucket, ROWS)).written, 0);
});

// @tier ci
test('a record with the unpadded key is matched', async () => {
  for (const keyColumn of [undefined, 'Number']) {
    for (const options of [{}, { keepsLater: true, findsRespelled: true, fallback: true }]) {
      const bucket = await plain();
      const all = { ...options, ...(keyColumn !== undefined && { keyColumn }) };
      assert.equal((await take(bucket, ROWS, all)).written, 0);
      assert.equal(
        (
          await take(
            bucket,
            [
              [7, 'Lamp', 123],
              [8, 'Stool', 4567],
              [9, 'Desk', 1],
            ],
            all,
          )
        ).written,
        2,
      );
      assert.deepEqual(
        [bucket.keys, bucket.json('8')],
        [['7', '8', '0009'], { Number: 8, Name: 'Stool', Postcode: 4567 }],
      );
    }
  }
});

// @tier ci
test('an unpadded key is matched despite literal text in the format', async () => {
  const bucket = await plain();
  await bucket.put('7 (2)', '{"Number":7,"Name":"Torch"}');
  await take(bucket, [...ROWS, [7, 'Torch', 1], [9, 'Desk', 1]], {}, '"D-"0000');
  assert.deepEqual(bucket.keys, ['7', '8', '7 (2)', 'D-0009']);
});

// @tier ci
test('a padded key is preferred, and a text cell keeps its zeros', async () => {
  const both = await plain();
  await both.put('0007', '{"Number":"0007","Name":"Lamp","Postcode":"0123"}');
  await take(both, [[7, 'Torch', 123]]);
  assert.deepEqual(
    [both.json('7'), both.json('0007')],
    [
      { Number: 7, Name: 'Lamp', Postcode: 123 },
      { Number: '0007', Name: 'Torch', Postcode: '0123' },
    ],
  );
  const texts = await plain();
  await take(texts, [
    ['0007', 'Torch', 123],
    ['7', 'Lamp', 123],
    [8, 'Chair', 4567],
    ['8', 'Stool', 4567],
  ]);
  assert.deepEqual(
    texts.keys,
    ['7', '8', '0007', '0008'],
    'a text must keep its zeros even if the unpadded key exists',
  );
});

// @tier ci
test('a record that was deleted under its number stays deleted', async () => {
  const bucket = await plain();
  await bucket.put('7', undefined);
  const { written, later } = await take(bucket, ROWS, { keepsLater: true });
  assert.deepEqual([written, later, bucket.keys], [0, 1, ['7', '8']]);
});
