/** The filter that keeps lookups of new keys away from LevelDB during a load. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import { Database, putOperation } from '../../../../storage/level/database.ts';
import { createLevel } from '../../../../storage/level/level.ts';
import { LOAD, LoadFilter } from '../../../../storage/level/load-filter.ts';
import { layoutOf, spoil, tablesOf } from '../tables/table-samples.ts';

/** More rows than one chunk of the scan. */
const STORED = Array.from({ length: 5_000 }, (_, index) => Buffer.from(`o${index}`));
const ABSENT = Buffer.from('o-absent');
const LARGE = putOperation(Buffer.from('v'), Buffer.alloc(LOAD.bytes));
/** An open iterator holds back the second write after it, so a scan of a few chunks ends within these writes. */
const WRITES = 40;

async function open(t: TestContext) {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-load-'));
  let level = createLevel(dir);
  await level.open();
  t.mock.timers.enable({ apis: ['setInterval'] });
  const create = () => (level = Object.assign(createLevel(dir), { approximateSize: () => Promise.resolve(0) }));
  const database = new Database(dir, create, level);
  t.after(async () => {
    await database.close();
    rmSync(dir, { recursive: true });
  });
  await database.write(STORED.map((key) => putOperation(key, randomBytes(100))));
  await database.reopen(() => Promise.resolve());
  const isFiltering = (): boolean => {
    const { mock } = t.mock.method(level, 'getSync');
    database.find(ABSENT);
    mock.restore();
    return mock.callCount() === 0;
  };
  return { dir, database, isFiltering };
}

/** Writes keys that sort before the scan's position, and returns them. */
async function load(database: Database): Promise<readonly Buffer[]> {
  await database.write([LARGE]);
  for (let miss = 0; miss < LOAD.misses; miss += 1) database.find(Buffer.from('z'));
  const keys = Array.from({ length: WRITES }, (_, index) => Buffer.from(`a${index}`));
  for (const key of keys) await database.write([putOperation(key, key)]);
  return keys;
}

test('ST-164 during a load, absent rows are not looked up, and every stored row is found', async (t) => {
  const { database, isFiltering } = await open(t);
  const written = await load(database);
  assert.ok(isFiltering());
  assert.equal([...STORED, ...written].filter((key) => database.get(key) === undefined).length, 0);
  await database.reopen(() => Promise.resolve());
  assert.ok(!isFiltering());
});

for (const part of ['block', 'row'] as const) {
  test(`ST-164 a damaged ${part} disables the filter, and does not read as absent`, async (t) => {
    const { dir, database, isFiltering } = await open(t);
    const [table = ''] = tablesOf(dir);
    const { offset, size } = layoutOf(readFileSync(join(dir, table))).data[1] ?? assert.fail();
    // The byte after a block's content is its type.
    const at = offset + (part === 'block' ? size : 50);
    await database.reopen(() => Promise.resolve(spoil(dir, table, [[at, 0x40]])));
    await load(database);
    assert.ok(!isFiltering());
    assert.ok(STORED.some((key) => database.find(key) === 'damaged'));
  });
}

test('ST-165 only a load of a quarter of the store builds the filter, and its end frees it', async (t) => {
  t.mock.timers.enable({ apis: ['setInterval'] });
  const chunks = t.mock.fn(async function* () {
    yield await Promise.resolve(STORED);
  });
  const filter = new LoadFilter({ bytes: () => Promise.resolve(40 * LOAD.bytes), chunks });
  const write = async (times: number, misses: number): Promise<void> => {
    for (let left = times; left > 0; left -= 1) {
      filter.beforeWrite([LARGE]);
      for (let miss = 0; miss < misses; miss += 1) filter.countMiss();
      await turn();
    }
  };
  await write(9, LOAD.misses);
  assert.equal(chunks.mock.callCount(), 0);
  await write(9, LOAD.misses);
  t.mock.timers.tick(LOAD.intervalMs);
  assert.ok(filter.excludes(ABSENT));
  t.mock.timers.tick(LOAD.intervalMs);
  assert.ok(!filter.excludes(ABSENT));
  // Overwriting existing keys misses nothing.
  await write(20, 0);
  assert.equal(chunks.mock.callCount(), 1);
});
