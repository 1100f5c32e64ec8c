/** Counts the seeks that walk over deletion markers, and compares the answers with a set of the stored rows. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { Database, deleteOperation, putOperation } from '../../../../storage/level/database.ts';
import { createLevel } from '../../../../storage/level/level.ts';
import { SeededRandom } from '../../../sim/world/random.ts';

const rowsOf = (bucket: string, from: number, count: number): Buffer[] =>
  Array.from({ length: count }, (_, at) => Buffer.from(`i${bucket}\0${10_000 + from + at}`));
const DROPPED = rowsOf('old', 0, 2_000);

/** The bucket `old` has only deletion markers, and no row precedes it. */
async function afterCollection(t: TestContext) {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-seeks-'));
  const level = createLevel(dir);
  await level.open();
  const database = new Database(dir, createLevel, level);
  t.after(() => database.close().then(() => rmSync(dir, { recursive: true })));
  const put = (keys: readonly Buffer[]) => database.write(keys.map((key) => putOperation(key, Buffer.of(1))));
  await put([...DROPPED, Buffer.from('slast')]);
  await database.write(DROPPED.map(deleteOperation));
  const [hasMany, iterator] = [t.mock.method(level, 'hasMany'), t.mock.method(level, 'iterator')];
  const seeks = (): number =>
    hasMany.mock.calls.reduce((sum, call) => sum + call.arguments[0].length, iterator.mock.callCount());
  return { level, database, put, seeks };
}

for (const [place, bucket] of Object.entries({ before: 'new', among: 'old' }))
  for (const [size, seeksMax] of [
    [1_000, 2],
    [1, 70],
  ] as const)
    test(`ST-190 new keys ${place} deleted rows share a seek, ${size} at a time`, async (t) => {
      const { database, put, seeks } = await afterCollection(t);
      for (let from = 0; from < Math.max(2 * size, 200); from += size) {
        const keys = rowsOf(bucket, from, size);
        assert.ok(!(await database.hasMany(keys)).includes(true));
        await put(keys);
      }
      assert.ok(seeks() <= seeksMax, `${seeks()} seeks`);
    });

for (const slow of ['_hasMany', '_nextv'])
  test(`ST-190 no write waits for a seek (${slow})`, async (t) => {
    const { level, database, put } = await afterCollection(t);
    const [begun, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const sample = level.iterator();
    const owner: object = slow === '_hasMany' ? level : Reflect.getPrototypeOf(sample)!;
    await sample.close();
    const real: (...args: unknown[]) => Promise<unknown> = Reflect.get(owner, slow);
    t.mock.method(owner as Record<string, typeof real>, slow, function (this: unknown, ...args: unknown[]) {
      begun.resolve();
      return real.apply(this, args).finally(() => released.promise);
    });
    const keys = rowsOf('new', 0, 100);
    const sought = database.hasMany(keys);
    await begun.promise;
    for (const key of keys.slice(0, 3)) await put([key]);
    released.resolve();
    await sought;
    assert.deepEqual(
      await database.hasMany(keys),
      keys.map((_, at) => at < 3),
    );
  });

test('ST-190 a row is never absent once its write has ended', async (t) => {
  const { database, put } = await afterCollection(t);
  const random = new SeededRandom(1, 'seeks');
  const all = [...rowsOf('new', 0, 2_000), ...DROPPED];
  const stored = new Set<Buffer>();
  const some = (count: number): Buffer[] =>
    Array.from({ length: count }, () => all[Math.floor(random.unit() * all.length)]!);
  for (let round = 0; round < 100; round += 1) {
    const [added, deleted] = [some(20), some(20)];
    await Promise.all([database.hasMany(some(200)), put(added), database.hasMany(some(3))]);
    await database.write(deleted.map(deleteOperation));
    for (const key of added) stored.add(key);
    for (const key of deleted) stored.delete(key);
    const asked = [...added, ...deleted, ...some(200)];
    assert.deepEqual(
      await database.hasMany(asked),
      asked.map((key) => stored.has(key)),
    );
  }
});

for (const event of ['has met damage', 'overlaps a correction of a table'])
  test(`ST-190 a probe that ${event} is not remembered`, async (t) => {
    const { level, database } = await afterCollection(t);
    const keys = rowsOf('new', 0, 100);
    const failing = t.mock.method(level, 'hasMany', async () => {
      if (event === 'has met damage') throw new Error('unreadable block');
      database.reloadKeys();
      return [false];
    });
    await database.hasMany(keys).catch(() => undefined);
    failing.mock.restore();
    await level.put(keys[50]!, Buffer.of(1));
    assert.equal((await database.hasMany(keys)).indexOf(true), 50);
  });
