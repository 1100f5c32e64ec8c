// @tier ci, portable
/** A wrong byte in a table that the start has skipped is corrected before a compaction can make it permanent. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { ClassicLevel } from 'classic-level';
import { CorruptRecordError, type Store } from '../../../../p2p/ports.ts';
import { liveTables } from '../../../../storage/tables/manifest.ts';
import { type ReadAt, readIntoBuffer } from '../../../../storage/tables/read-table.ts';
import { objectMutation } from '../../../contract/store-samples.ts';
import { PATIENCE_MS } from '../../../patience.ts';
import { makeLarge, MIB, openLarge, refAt } from '../large-sample.ts';
import { layoutOf, noise, spoil } from './table-samples.ts';

const TABLES = 6;
const REFS = Array.from({ length: TABLES * 32 }, (_, index) => refAt(index));
const KEYS = { keyEncoding: 'buffer', valueEncoding: 'buffer', maxFileSize: MIB } as const;

/** Changes bytes of a value in the oldest table of records, which the start after a crash skips. */
function damage(dir: string, bytes = 1): { readonly isCompacted: () => boolean } {
  const { number } =
    liveTables(dir)?.find(({ firstKey }) => firstKey.toString('latin1', 0, 1) === 'o') ?? assert.fail();
  const name = `${String(number).padStart(6, '0')}.ldb`;
  const { offset } = layoutOf(readFileSync(join(dir, name))).data[3] ?? assert.fail();
  spoil(
    dir,
    name,
    Array.from({ length: bytes }, (_, index) => [offset + 9_000 + 50 * index, 1] as const),
  );
  writeFileSync(`${dir}.checked`, JSON.stringify({ hasOneState: true, uncleanEnds: 1 }));
  return { isCompacted: () => liveTables(dir)?.some((table) => table.number === number) === false };
}

async function open(t: TestContext, dir: string, readAt: ReadAt = readIntoBuffer): Promise<Store> {
  const store = await openLarge({ dir, checkedBytes: 1, readAt });
  t.after(() => store.close());
  return store;
}

async function countDamaged(store: Store): Promise<number> {
  const results = await Promise.allSettled(REFS.map((ref) => store.read(ref)));
  const failed = results.filter((result) => result.status === 'rejected');
  for (const { reason } of failed) assert.ok(reason instanceof CorruptRecordError, String(reason));
  return failed.length;
}

async function assertCorrected(store: Store): Promise<void> {
  assert.equal(await countDamaged(store), 0);
  assert.match(store.identity.warnings.join(), /put a wrong byte right/);
  await store.close();
}

/** Adds a table directly above the others, which spans all their keys. */
async function addTableAbove(dir: string): Promise<void> {
  const level = new ClassicLevel<Buffer, Buffer>(dir, KEYS);
  await level.batch([Buffer.of(0), Buffer.of(0xfe)].map((key) => ({ type: 'del', key })));
  await level.compactRange(Buffer.of(0xff), Buffer.of(0xff));
  await level.close();
}

test('ST-191 a read that finds a wrong byte has it corrected, and returns the value', async (t) => {
  const dir = await makeLarge(t, TABLES);
  damage(dir);
  await assertCorrected(await open(t, dir));
});

test('ST-191 a read has a table checked again that was intact at its last check', async (t) => {
  const dir = await makeLarge(t, TABLES);
  const store = await openLarge({ dir });
  damage(dir);
  await assertCorrected(store);
});

test('ST-191 further reads of a record that cannot be corrected check no table', async (t) => {
  const dir = await makeLarge(t, TABLES);
  damage(dir, 3);
  let reads = 0;
  const store = await open(t, dir, (...range) => {
    reads += 1;
    return readIntoBuffer(...range);
  });
  assert.equal(await countDamaged(store), 1);
  await store.purge([]);
  assert.equal(await countDamaged(store), 1);
  reads = 0;
  assert.deepEqual([await countDamaged(store), reads], [1, 0]);
  await store.close();
});

test('ST-192 writes have the tables checked before they cause a compaction', async (t) => {
  const dir = await makeLarge(t, TABLES);
  const { isCompacted } = damage(dir);
  const store = await open(t, dir);
  for (let batch = 0; !isCompacted(); batch += 1) {
    assert.ok(batch < 100, 'the table was never compacted');
    const refs = Array.from({ length: 16 }, (_, index) => refAt(1_000 + 16 * batch + index));
    await store.commit(refs.map((ref) => objectMutation(ref, noise(64 * 1024))));
  }
  await assertCorrected(store);
});

test('ST-192 lookups of other keys have the tables checked before they cause a compaction', async (t) => {
  const dir = await makeLarge(t, TABLES);
  await addTableAbove(dir);
  const { isCompacted } = damage(dir);
  const store = await open(t, dir);
  for (const deadline = Date.now() + PATIENCE_MS; !isCompacted(); await setImmediate()) {
    assert.ok(Date.now() < deadline, 'the table was never compacted');
    for (let index = 0; index < 200; index += 1) await store.read(refAt(1_000 + index));
  }
  await assertCorrected(store);
});
