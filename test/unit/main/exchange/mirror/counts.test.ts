/** Records with counts, edited on disk while a teammate adds to them. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { prepareAddition } from '../../../../../main/data/counts/add.ts';
import { isCopyName } from '../../../../../main/exchange/mirror/names.ts';
import { BUCKET } from '../../../../sim/moves/team.ts';
import { lockOf } from './memory-disk.ts';
import { Mirrored } from './mirrored.ts';

const NAME = { bucket: BUCKET, key: 'r.json' };
const record = (name: string, n: number): string => JSON.stringify({ name, n });

async function withRecord(): Promise<Mirrored> {
  const mirrored = await Mirrored.start();
  mirrored.disk.write(NAME.key, record('base', 10));
  await mirrored.run();
  return mirrored;
}

async function benTakesOne({ team }: Mirrored): Promise<void> {
  const ben = team.portsOf('ben');
  const addition = { additions: [{ field: 'n', amount: { units: -1n, scale: 0 } }], writeId: 'take' };
  const put = await team.finish(prepareAddition(ben, NAME, await team.finish(ben.read(NAME)), addition));
  await team.finish(ben.write({ ...put, context: '' }));
}

// @tier ci, portable
test('a saved number that equals the result of a concurrent addition still gets that addition', async () => {
  const mirrored = await withRecord();
  mirrored.disk.write(NAME.key, record('base', 9));
  await benTakesOne(mirrored);
  await mirrored.run(12_000);
  assert.deepEqual(mirrored.disk.texts, { [NAME.key]: record('base', 8) });
});

test('each file of a conflict shows all additions, so deleting one loses none', async () => {
  const mirrored = await withRecord();
  const { disk } = mirrored;
  disk.write(NAME.key, record('mine', 10));
  await benTakesOne(mirrored);
  await mirrored.benWrites(NAME.key, record('theirs', 9), 'application/json');
  await mirrored.run(12_000);
  const copy = Object.keys(disk.texts).find(isCopyName) ?? assert.fail('no copy');
  assert.deepEqual(disk.texts, { [NAME.key]: record('mine', 9), [copy]: record('theirs', 9) });
  disk.write(NAME.key, record('edited', 9));
  await mirrored.run(12_000);
  assert.deepEqual(disk.texts, { [NAME.key]: record('edited', 9), [copy]: record('theirs', 9) });
  disk.remove(copy);
  await mirrored.run(12_000);
  assert.deepEqual(await mirrored.keys(), { [NAME.key]: [record('edited', 9)] });
});

const SHEET = 'stock.csv';
const sheet = (cell: number | string): string => `item,n\ndrill,${cell}\n`;

/** Ada has the file open while Ben saves it, and then saves the same bytes. */
async function withEqualSaves(text: string): Promise<Mirrored> {
  const mirrored = await Mirrored.start();
  for (const path of [SHEET, lockOf(SHEET)]) mirrored.disk.write(path, sheet(10));
  await mirrored.run();
  await mirrored.benWrites(SHEET, text, 'text/csv; charset=utf-8');
  await mirrored.run();
  mirrored.disk.replace(SHEET, text);
  await mirrored.run();
  mirrored.disk.remove(lockOf(SHEET));
  await mirrored.run(12_000);
  return mirrored;
}

test('equal takings from a CSV file stay in conflict, also after a further save', async () => {
  const mirrored = await withEqualSaves(sheet(9));
  assert.deepEqual(await mirrored.keys(), { [SHEET]: [sheet(9), sheet(9)] });
  assert.deepEqual(mirrored.disk.texts, { [SHEET]: sheet(9) });
  mirrored.disk.replace(SHEET, sheet(8));
  await mirrored.run(12_000);
  assert.deepEqual(await mirrored.keys(), { [SHEET]: [sheet(8), sheet(9)] });
  mirrored.disk.replace(SHEET, sheet(9));
  await mirrored.run(12_000);
  assert.deepEqual(await mirrored.keys(), { [SHEET]: [sheet(9)] }, 'the content of a conflict copy chooses that copy');
});

test('deleting the file of equal takings deletes both', async () => {
  const mirrored = await withEqualSaves(sheet(9));
  mirrored.disk.remove(SHEET);
  await mirrored.run(70_000);
  assert.deepEqual(await mirrored.keys(), {});
});

test('equal saves of a CSV file that change no number are one', async () => {
  const mirrored = await withEqualSaves(sheet('none'));
  assert.deepEqual(await mirrored.keys(), { [SHEET]: [sheet('none')] });
});
