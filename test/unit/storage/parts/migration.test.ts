// @tier full: starts many processes, waits for real timeouts or searches many inputs
/** The parts of earlier releases move into files, whatever interrupts that. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Mutation } from '../../../../p2p/ports.ts';
import { codec, openStore, stored } from '../../../contract/tested-store.ts';
import { CRC_BYTES } from '../../../../storage/base/envelope.ts';
import { systemKey } from '../../../../storage/base/keyspace.ts';
import { putOperation } from '../../../../storage/level/database.ts';
import { createLevel } from '../../../../storage/level/level.ts';
import { inlineHint } from '../../../../storage/rows/hint-rows.ts';
import { inlineObject } from '../../../../storage/rows/object-rows.ts';
import { soon } from '../../../cluster/harness/member-harness.ts';
import { bytesOf } from '../../../contract/store-samples.ts';
import {
  databaseBytes,
  deletePart,
  hintPart,
  hintsFor,
  PART_BYTES,
  partBytes,
  partFilesOf,
  partRef,
  putPart,
  storeDir,
  watchedDisk,
} from './part-samples.ts';
import { crashing, untilFiles, WRITER } from './crashing.ts';

/** Creates a store of version 1 whose parts are in LevelDB. The first part also has a hint. */
async function earlierStore(dir: string, parts: number, bytes = PART_BYTES): Promise<void> {
  const batch = (length: number): readonly Mutation[] => [
    ...Array.from({ length: parts }, (_, number) => putPart(number, partBytes(number, length))),
    hintPart('ada', 0, partBytes(0, length)),
  ];
  const store = await openStore({ dir });
  await store.commit(batch(1));
  await store.close();
  const level = createLevel(dir);
  for (const mutation of batch(bytes)) {
    const { key, value } =
      mutation.kind === 'hint'
        ? inlineHint(mutation)
        : mutation.kind === 'object'
          ? inlineObject(mutation)
          : assert.fail();
    await level.put(stored(key), codec.storedValue(stored(key), value?.subarray(CRC_BYTES) ?? assert.fail()));
  }
  await level.put(systemKey('schema'), putOperation(systemKey('schema'), Buffer.from('1')).value ?? assert.fail());
  await level.del(stored(systemKey('counters')));
  await level.compactRange(Buffer.of(0), Buffer.of(0xff));
  await level.close();
}

async function finishesMigration(dir: string, parts: number, bytes = PART_BYTES): Promise<void> {
  const store = await openStore({ dir, maintenanceDelayMs: 0 });
  const hasAll = async (): Promise<void> => {
    for (let number = 0; number < parts; number += 1)
      assert.equal(Buffer.compare((await store.read(partRef(number))) ?? assert.fail(), partBytes(number, bytes)), 0);
    assert.deepEqual((await store.hints(hintsFor('ada')))[0]?.object, partBytes(0, bytes));
  };
  try {
    await hasAll();
    await soon(async () =>
      assert.ok(databaseBytes(dir) < PART_BYTES, `the database has ${databaseBytes(dir)} bytes in ${dir}`),
    );
    await untilFiles(store, dir, parts, bytes);
    await hasAll();
    assert.deepEqual([store.counts().corrupt, store.counts().hintBytes.get('ada')], [0, bytes]);
  } finally {
    await store.close();
  }
}

test('ST-161 a migration that crashes at any step is finished by the next start', async (t) => {
  const dir = storeDir(t);
  await earlierStore(dir, 2);
  const copies: string[] = [];
  const store = await openStore({ dir, maintenanceDelayMs: 0, ...crashing(dir, (copy) => copies.push(copy)) });
  await soon(async () => assert.ok(databaseBytes(dir) < PART_BYTES));
  await store.close();
  assert.ok(copies.length >= 30, `only ${copies.length} crash points were tested`);
  for (const copy of copies) await finishesMigration(copy, 2);
});

test('ST-161 a part that is written while it migrates keeps the write', async (t) => {
  const dir = storeDir(t);
  await earlierStore(dir, 2);
  let isWritten = false;
  const partDisk = watchedDisk(async (step) => {
    if (step !== 'sync' || isWritten) return;
    await store.commit([deletePart(0), hintPart('ada', 0, bytesOf('tombstone'))]);
    isWritten = true;
  });
  const store = await openStore({ dir, partDisk, maintenanceDelayMs: 0 });
  await soon(async () => assert.ok(databaseBytes(dir) < PART_BYTES));
  await untilFiles(store, dir, 1);
  assert.deepEqual([await store.read(partRef(0)), await store.read(partRef(1))], [bytesOf('tombstone'), partBytes(1)]);
  await store.close();
});

test('ST-162 a store that is opened as an archive keeps its version and its rows', async (t) => {
  const dir = storeDir(t);
  await earlierStore(dir, 1);
  const store = await openStore({ dir, archive: { partsIn: dir }, maintenanceDelayMs: 0 });
  assert.deepEqual(await store.read(partRef(0)), partBytes(0));
  await store.close();
  const level = createLevel(dir);
  assert.deepEqual(
    [(await level.get(systemKey('schema')))?.toString('utf8', 4), existsSync(join(dir, 'parts'))],
    ['1', false],
  );
  await level.close();
});

test('ST-161 a migration of several slices survives kill -9', async (t) => {
  const [dir, parts, bytes] = [storeDir(t), 90, 512 * 1024];
  await earlierStore(dir, parts, bytes);
  for (const files of [20, 70]) {
    const child = spawn(process.execPath, [WRITER, dir], { stdio: 'inherit' });
    t.after(() => child.kill('SIGKILL'));
    await soon(async () => assert.ok(partFilesOf(dir).length >= files));
    child.kill('SIGKILL');
    await once(child, 'exit');
  }
  await finishesMigration(dir, parts, bytes);
});
