/** Checks an encrypted database against a plain one. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import * as fc from 'fast-check';
import * as keyspace from '../../storage/base/keyspace.ts';
import { Database, deleteOperation, putOperation } from '../../storage/level/database.ts';
import { createLevel } from '../../storage/level/level.ts';
import { groupOf, keyToRowName, PLAIN_ROWS, type RowCodec, rowCodec } from '../../storage/level/row-codec.ts';
import { FileReader } from '../../storage/tables/file-reader.ts';
import { TEST_KEY } from '../contract/store-formats.ts';
import { keyRef } from '../contract/store-samples.ts';

const root = mkdtempSync(join(tmpdir(), 'ringleaf-rows-'));
after(() => rmSync(root, { recursive: true, force: true }));

const text = fc.string({ unit: fc.constantFrom('a', 'b', '/', '😀'), maxLength: 3 });
const place = fc.record({
  partition: fc.constantFrom(0, 1, 255, 65_535),
  leaf: fc.constantFrom(0, 1, 63),
  first: fc.nat(2),
});
/** One key of each family. */
const keys = fc
  .tuple(fc.constantFrom('a', 'ab', 'b'), text, place, fc.constantFrom(0, 255, 256))
  .map(([bucket, key, at, number]) => {
    const ref = keyRef(bucket, key, at);
    const owners = [keyspace.objectKey(ref), keyspace.hintKey(`to${at.first}`, ref.id)];
    return [
      ...owners,
      ...owners.map((owner) => keyspace.chunkKey(owner, at.first)),
      ...[keyspace.indexKey, keyspace.conflictKey, keyspace.liveKey, keyspace.deletionKey, keyspace.marksKey].map(
        (of) => of(ref.id),
      ),
      keyspace.leafRowKey(at.partition, bucket, at.leaf),
      keyspace.versionKey(ref.id, number),
      keyspace.changeKey(number),
      keyspace.keyChangeKey(ref.id, number),
      keyspace.metaKey(key),
      keyspace.fileKey(key),
    ];
  });
const step = fc.record({
  changes: fc.array(fc.tuple(keys, fc.option(text, { nil: undefined, freq: 3 })), { maxLength: 12 }),
  probes: keys,
  prefixBytes: fc.constantFrom(1, 1, 2, 3, 4, 5, 6),
  isAfter: fc.boolean(),
  limit: fc.constantFrom(1, 3, Infinity),
  reopens: fc.nat(9).map((draw) => draw === 5),
});

async function open(codec: RowCodec, dir = mkdtempSync(join(root, 'store-'))): Promise<Database> {
  const level = createLevel(dir);
  await level.open();
  return new Database(dir, createLevel, level, { codec });
}

const rowsOf = (database: Database, range: keyspace.KeyRange, limit = Infinity) =>
  database.collect(range, limit, (key, payload) => [keyToRowName(key), keyToRowName(payload)]);

async function answersOf(database: Database, key: Buffer, range: keyspace.KeyRange, limit: number) {
  const next = await database.nextKey(range);
  const group = next && (groupOf(keyToRowName(next)) ?? next);
  return [database.find(key), database.sizeOf(key), group, await rowsOf(database, range, limit)];
}

// @tier ci, portable
test('ST-180 an encrypted database answers as a plain one does', () =>
  fc.assert(
    fc.property(fc.array(step, { minLength: 8, maxLength: 16 }), async (steps) => {
      const both = [await open(PLAIN_ROWS), await open(rowCodec(TEST_KEY))];
      try {
        for (const { changes, probes, prefixBytes, isAfter, limit, reopens } of steps) {
          const batch = changes.flatMap(([changed, value]) =>
            changed.map((key) => (value === undefined ? deleteOperation(key) : putOperation(key, Buffer.from(value)))),
          );
          await Promise.all(both.map((database) => database.write(batch)));
          if (reopens) await both[1]?.reopen(() => Promise.resolve());
          for (const key of probes) {
            const range = keyspace.startAfter(
              keyspace.prefixRange(key.subarray(0, prefixBytes)),
              isAfter ? key : undefined,
            );
            const [plain, encrypted] = await Promise.all(
              both.map((database) => answersOf(database, key, range, limit)),
            );
            assert.deepEqual(encrypted, plain);
          }
        }
      } finally {
        await Promise.all(both.map((database) => database.close()));
      }
    }),
    { seed: 1, numRuns: 10 },
  ));

// @tier ci, portable
test('ST-180 writes during the first walk of a large group are listed, also without LevelDB', async () => {
  const [dir, codec] = [mkdtempSync(join(root, 'store-')), rowCodec(TEST_KEY)];
  const [plain, encrypted] = [await open(PLAIN_ROWS), await open(codec, dir)];
  const range = keyspace.familyRange('i');
  const some = (from: number, length: number) =>
    Array.from({ length }, (_, at) => keyspace.indexKey(`b\0${from + at}`));
  for (const database of [plain, encrypted]) {
    await database.write(some(1_000, 3_000).map((key) => putOperation(key, key)));
    const walk = rowsOf(database, range);
    for (let from = 1_000; from < 3_500; from += 250)
      await database.write([
        ...some(from, 250).map(deleteOperation),
        ...some(from + 5_000, 20).map((key) => putOperation(key, key)),
      ]);
    const walked = new Set((await walk).map(([name]) => name));
    assert.ok(some(3_500, 500).every((key) => walked.has(keyToRowName(key))));
  }
  const expected = await rowsOf(plain, range);
  assert.deepEqual(await rowsOf(encrypted, range), expected);
  await Promise.all([plain.close(), encrypted.close()]);
  assert.deepEqual(await rowsOf(new Database(dir, createLevel, new FileReader(dir), { codec }), range), expected);
});
