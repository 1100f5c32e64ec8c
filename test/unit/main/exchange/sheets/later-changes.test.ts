import assert from 'node:assert/strict';
import { test } from 'node:test';
import { importSheet } from '../../../../../main/exchange/sheets/index.ts';
import { openBucket } from './bucket.ts';

test('a record deleted after the file was saved stays deleted', async () => {
  const bucket = await openBucket();
  const saved = 'Item,Count\nLamp,3\nChair,4\nDesk,5\n';
  const take = (file: string, keepsLater: boolean): ReturnType<typeof importSheet> =>
    importSheet(bucket.engine, Buffer.from(file), { bucket: 'b', contentType: 'text/csv', dryRun: false, keepsLater });
  await take(saved, true);
  for (const key of ['Lamp', 'Chair']) await bucket.put(key, undefined);
  const { written, later } = await take(saved.replace('Chair,4', 'Chair,40'), true);
  assert.deepEqual(
    [written, later, bucket.text('Lamp'), bucket.json('Chair')],
    [1, 1, undefined, { Item: 'Chair', Count: 40 }],
  );
  assert.deepEqual(
    [(await take(saved, false)).written, bucket.json('Lamp')],
    [2, { Item: 'Lamp', Count: 3 }],
    'without keepsLater, the file must win',
  );
});
