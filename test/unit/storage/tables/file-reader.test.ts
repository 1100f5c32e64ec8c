/** Checks the read-only file reader against LevelDB. */
import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { ClassicLevel } from 'classic-level';
import { FileReader } from '../../../../storage/tables/file-reader.ts';
import { liveTables } from '../../../../storage/tables/manifest.ts';

test('ST-142 the files read the same without LevelDB', async (t) => {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-reader-'));
  t.after(() => rm(dir, { recursive: true, force: true }));
  const level = new ClassicLevel<Buffer, Buffer>(dir, {
    keyEncoding: 'buffer',
    valueEncoding: 'buffer',
    writeBufferSize: 64 * 1024,
  });
  const keyOf = (step: number): Buffer => Buffer.from(`k${(step * 37) % 401}`);
  for (let step = 0; step < 2_000; step += 1) {
    if (step % 5 === 0) await level.del(keyOf(step));
    else await level.put(keyOf(step), Buffer.alloc(step % 499 === 0 ? 70_000 : 200, `${step}`));
  }
  const range = { gte: Buffer.from('k1'), lt: Buffer.from('k8'), highWaterMarkBytes: 2 ** 30 };
  const keys = Array.from({ length: 401 }, (_, step) => keyOf(step));
  const [rows, values] = [await level.iterator(range).all(), await level.getMany(keys)];
  await level.close();
  assert.ok(liveTables(dir)!.length > 1);
  const reader = new FileReader(dir);
  assert.deepEqual(await reader.iterator(range).nextv(1_000), rows);
  assert.deepEqual(
    keys.map((key) => reader.getSync(key)),
    values,
  );
});
