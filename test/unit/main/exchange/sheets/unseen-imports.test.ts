// @tier ci
/** An import asks where it cannot tell what has happened to a field. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { openKeys } from '../../../../../main/base/engine/keys.ts';
import { beginBucket } from '../../../../../main/data/folders/everywhere.ts';
import { moveKey } from '../../../../../main/data/moves/moving/move-key.ts';
import { exportTable, importSheet, type SheetImport } from '../../../../../main/exchange/sheets/index.ts';
import { cellToText } from '../../../../../main/shared/fields/cell.ts';
import { EngineTeam, replaceKey } from '../../../../members/engine-team.ts';
import { openBucket } from './bucket.ts';

let jobs = 0;

/** Returns the number of written rows, and the columns of the conflicts. */
async function take(engine: Engine, csv: string, options: Partial<SheetImport> = {}) {
  const writer = options.dryRun === true ? undefined : { job: String((jobs += 1)) };
  const request = { bucket: 'b', contentType: 'text/csv', dryRun: false, writer };
  const { written, failures, conflicts = [] } = await importSheet(engine, Buffer.from(csv), { ...request, ...options });
  const errors = failures.map(({ code }) => code).filter((code) => code !== 'KEY_EXISTS');
  return [written, ...conflicts.map(({ column, isUnverified }) => (isUnverified ? `${column}?` : column)), ...errors];
}

test('a file without a base fills only a field that never had a value', async () => {
  const bucket = await openBucket([['Saw', '{"Borrower":"Anna"}']]);
  await bucket.put('Saw', '{"Shelf":1}');
  assert.deepEqual(await take(bucket.engine, 'key,Borrower\nSaw,Anna'), [0, 'Borrower']);
  assert.deepEqual(await take(bucket.engine, 'key,Price\nSaw,3'), [1]);
});

test('a rename does not hide that a field was cleared', async () => {
  const { engine, put } = await openBucket([['Axe', '{"Borrower":"Ben"}']]);
  await put('Saw', '{"Borrower":"Anna"}');
  await put('Saw', '{}');
  await moveKey(openKeys(engine), { bucket: 'b', key: 'Saw' }, { bucket: 'b', key: 'Jigsaw' });
  assert.deepEqual(await take(engine, 'key,Borrower\nJigsaw,Anna'), [0, 'Borrower']);
});

test('a nightly list fills a cell that it has left empty', async () => {
  const { engine } = await openBucket();
  for (const csv of ['Part,n\nAxe,1\nSaw,1', 'Part,n,Shelf\nAxe,2,A\nSaw,2,', 'Part,n,Shelf\nAxe,3,A\nSaw,2,B'])
    assert.deepEqual(await take(engine, csv, { keyColumn: 'Part' }), [2]);
});

test('an import asks if too few devices are online to know the earlier ones', async () => {
  const team = await new EngineTeam().start('ada', 'ben', 'cy', 'dan', 'eve');
  const { engine } = team.device('ada');
  await beginBucket(engine, 'b');
  const list = { keyColumn: 'Part', fallback: true };
  await take(engine, 'Part,n\nAxe,1\nSaw,1', list);
  await replaceKey(engine, { bucket: 'b', key: 'Saw' }, ['{"Part":"Saw","n":1,"Shelf":"A"}']);
  const { rows } = await exportTable(engine, 'b', { base: true });
  const copy = Array.from(rows, (cells) => cells.map(cellToText).join().replace(',1,', ',2,')).join('\n');
  const outcomes = async (fallback: boolean) => [
    await take(engine, copy, { fallback, dryRun: true }),
    await take(engine, 'Part,n\nAxe,3\nSaw,3', { ...list, fallback, dryRun: true }),
  ];
  // The first import has set up the bucket of the bases, which every device must copy.
  await team.clock.sleep(60_000);
  await team.only('ada', 'ben', 'cy');
  assert.deepEqual(await outcomes(true), [[2], [2]]);
  await team.only('ada', 'ben');
  const asked = [1, 'n?'];
  for (const fallback of [true, false]) assert.deepEqual(await outcomes(fallback), [asked, asked]);
});
