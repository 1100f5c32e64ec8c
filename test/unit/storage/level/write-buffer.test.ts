/** When LevelDB's write buffer is flushed, and the space that its log needs. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { Database } from '../../../../storage/level/database.ts';
import { createLevel } from '../../../../storage/level/level.ts';
import { bytesToOpen } from '../../../../storage/level/read-only.ts';
import { LOAD, LOAD_FREE_BYTES, WriteBuffer } from '../../../../storage/level/write-buffer.ts';
import { liveTables } from '../../../../storage/tables/manifest.ts';

const MIB = 1024 * 1024;
const value = Buffer.alloc(MIB);
const rows = (mib: number) => Array.from({ length: mib }, (_, at) => ({ key: Buffer.of(1, at), value }));

test('ST-164 a large buffer is flushed once when the load ends, and a small one stays', async (t) => {
  // The mock timers of Node 24.2 keep an interval that clears itself.
  const intervals = new Map<object, () => void>();
  t.mock.method(globalThis, 'setInterval', (run: () => void, ms: number) => {
    assert.equal(ms, LOAD.intervalMs);
    const timer = { unref: () => timer };
    intervals.set(timer, run);
    return timer;
  });
  t.mock.method(globalThis, 'clearInterval', (timer: object) => intervals.delete(timer));
  const flush = t.mock.fn(() => Promise.resolve());
  const buffer = new WriteBuffer({ flush, freeBytes: () => LOAD_FREE_BYTES });
  const flushes: number[] = [];
  for (const mib of [15, 0, 2, 30, 0, 1, 0]) {
    for (const row of rows(mib)) await buffer.add([row]);
    for (const run of intervals.values()) run();
    flushes.push(flush.mock.callCount());
  }
  assert.deepEqual(flushes, [0, 0, 0, 0, 1, 1, 1]);
});

test('ST-164 with little disk space, a write flushes at 16 MiB and waits only for the previous flush', async (t) => {
  const { promise, reject } = Promise.withResolvers<void>();
  const flush = t.mock.fn(() => promise);
  const buffer = new WriteBuffer({ flush, freeBytes: () => LOAD_FREE_BYTES - 1 });
  await buffer.add(rows(16));
  await buffer.add(rows(15));
  const adding = buffer.add(rows(1));
  assert.equal(await Promise.race([adding, setImmediate('waits')]), 'waits');
  assert.equal(flush.mock.callCount(), 1);
  reject(new Error('the store is not open'));
  await adding;
  assert.equal(flush.mock.callCount(), 2);
});

test('ST-164 the database moves a finished load from its log into a table', async (t) => {
  t.mock.timers.enable({ apis: ['setInterval'] });
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-test-'));
  t.after(() => rmSync(dir, { recursive: true }));
  const level = createLevel(dir);
  await level.open();
  const database = new Database(dir, createLevel, level);
  await database.write(rows(17));
  t.mock.timers.tick(LOAD.intervalMs);
  await setImmediate();
  await database.close();
  assert.equal(liveTables(dir)?.length, 1);
});

test('ST-165 a reopen needs 17 MiB, or space for larger logs', (t) => {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-test-'));
  t.after(() => rmSync(dir, { recursive: true }));
  const needed = ['000003.log', '000004.ldb', '000005.log'].map((name) => {
    writeFileSync(join(dir, name), '');
    truncateSync(join(dir, name), 10 * MIB);
    return bytesToOpen(dir) / MIB;
  });
  assert.deepEqual(needed, [17, 17, 21]);
});
