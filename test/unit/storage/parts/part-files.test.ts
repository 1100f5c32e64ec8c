/** Large parts are files with a pointer in LevelDB, and behave like any other row. */
import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { openStore, stored } from '../../../contract/tested-store.ts';
import { fileKey, systemKey } from '../../../../storage/base/keyspace.ts';
import { createLevel } from '../../../../storage/level/level.ts';
import { soon } from '../../../cluster/harness/member-harness.ts';
import { keyRef, objectMutation } from '../../../contract/store-samples.ts';
import {
  databaseBytes,
  deletePart,
  type DiskStep,
  dropPart,
  hintDone,
  hintPart,
  hintsFor,
  IN_LEAF,
  PART_BYTES,
  partBytes,
  partFilesOf,
  partRef,
  putPart,
  storeDir,
  SYNCS_FOLDERS,
  systemError,
  watchedDisk,
} from './part-samples.ts';

const LEAF = { first: 2, last: 2 };
const CORRUPT = { code: 'CORRUPT_RECORD' };

test('ST-150 a large part is a file, and everything else stays in the database', async (t) => {
  const dir = storeDir(t);
  let store = await openStore({ dir });
  await Promise.all([1, 2, 3].map((number) => store.commit([putPart(number)])));
  assert.ok(databaseBytes(dir) < 5_000, `the database has ${databaseBytes(dir)} bytes`);
  await store.commit([putPart(4, partBytes(4, 1_000)), objectMutation(keyRef('notes', 'photo'), partBytes('photo'))]);
  await store.close();
  store = await openStore({ dir });
  assert.deepEqual([partFilesOf(dir).length, store.counts().fileBytes], [3, 3 * PART_BYTES]);
  assert.deepEqual(await store.read(partRef(2)), partBytes(2));
  const page = await store.scanPartition(1, partRef(1), 2);
  assert.deepEqual(
    page.map(({ object }) => object),
    [partBytes(2), partBytes(3)],
  );
  await store.close();
});

test('ST-151 an object and its hints share a file, which goes with the last of them', async (t) => {
  const dir = storeDir(t);
  const store = await openStore({ dir });
  const files = (): readonly number[] => [partFilesOf(dir).length, store.counts().fileBytes / PART_BYTES];
  await store.commit([putPart(1), hintPart('ada', 1)]);
  await store.commit([hintPart('ben', 1)]);
  assert.deepEqual(files(), [1, 1]);
  assert.equal(store.counts().hintBytes.get('ben'), PART_BYTES);
  await store.commit([dropPart(1)]);
  await store.commit([hintDone('ada', 1), hintDone('ben', 1, partBytes('older'))]);
  assert.deepEqual(
    (await store.hints(hintsFor('ben'))).map(({ ref, object }) => [ref, object]),
    [[partRef(1), partBytes(1)]],
  );
  await store.commit([hintDone('ben', 1)]);
  assert.deepEqual(files(), [0, 0]);

  await store.commit([putPart(2)]);
  await Promise.all([store.commit([deletePart(2)]), store.commit([hintPart('ada', 2)])]);
  const [hint] = await store.hints(hintsFor('ada'));
  assert.ok(
    hint !== undefined && Buffer.compare(hint.object, partBytes(2)) === 0,
    'a hint outlives the file that it was about to share',
  );
  await store.close();
});

test('ST-152 the file of a replaced, deleted or dropped part is gone when the commit resolves', async (t) => {
  const dir = storeDir(t);
  const store = await openStore({ dir });
  await store.commit([putPart(1), putPart(2), putPart(3)]);
  await Promise.all(['a', 'b', 'c'].map((seed) => store.commit([putPart(1, partBytes(seed))])));
  await store.commit([deletePart(2)]);
  await store.commit([dropPart(3)]);
  assert.deepEqual([partFilesOf(dir).length, store.counts().fileBytes], [1, PART_BYTES]);
  assert.deepEqual(await store.read(partRef(1)), partBytes('c'));
  await store.close();
});

test('ST-153 a read or a scan that races with a removal reports no damage', async (t) => {
  let race: (() => Promise<void>) | undefined;
  const partDisk = watchedDisk(async (step) => {
    const run = step === 'open' ? race : undefined;
    if (run !== undefined) race = undefined;
    await run?.();
  });
  const store = await openStore({ dir: storeDir(t), partDisk });
  await store.commit([putPart(1), putPart(2)]);
  race = () => store.commit([putPart(1, partBytes('new'))]);
  assert.deepEqual(await store.read(partRef(1)), partBytes('new'));
  race = () => store.commit([dropPart(1)]);
  assert.equal(await store.read(partRef(1)), undefined);
  race = () => store.commit([dropPart(2)]);
  assert.deepEqual([(await store.scan(undefined, 10)).damaged, store.counts().corrupt], [[], 0]);
  await store.close();
});

const flip = (at: number) => (path: string) => {
  const bytes = readFileSync(path);
  bytes[at] = (bytes[at] ?? 0) ^ 1;
  writeFileSync(path, bytes);
};
const DAMAGE = {
  missing: rmSync,
  short: (path: string) => truncateSync(path, PART_BYTES),
  flipped: flip(5_000),
  misaddressed: flip(9),
};

for (const [name, damage] of Object.entries(DAMAGE)) {
  // @tier ci
  test(`ST-154 a ${name} file is a damaged record`, async (t) => {
    const dir = storeDir(t);
    let store = await openStore({ dir });
    await store.commit([objectMutation(partRef(1), partBytes(1), {}, IN_LEAF), hintPart('ada', 1)]);
    damage(partFilesOf(dir)[0] ?? '');
    await store.commit([putPart(2, partBytes(2)), hintPart('ada', 2)]);
    await store.commit([dropPart(2)]);
    const { damaged, miscounted } = await store.scan(undefined, 10);
    assert.deepEqual([damaged, miscounted], [[partRef(1)], [{ partition: 1, leaf: 2 }]]);
    await assert.rejects(store.read(partRef(1)), CORRUPT);
    assert.deepEqual([await store.scanPartition(1, undefined, 1), await store.leafEntries(1, LEAF)], [[], []]);
    const hints = await store.hints({ ...hintsFor('ada'), limit: 1 });
    assert.deepEqual(
      [hints.map(({ ref }) => ref), store.counts().hints.get('ada'), store.counts().corrupt],
      [[partRef(2)], 1, 1],
    );

    await store.commit([{ kind: 'recount', partition: 1, leaf: 2 }]);
    await store.close();
    store = await openStore({ dir });
    assert.deepEqual(
      [await store.leaves(1), await store.leafEntries(1, LEAF)],
      [[], []],
      'a damaged record must be excluded from its Merkle leaf',
    );
    await store.commit([putPart(1)]);
    assert.deepEqual(await store.read(partRef(1)), partBytes(1));
    assert.deepEqual([partFilesOf(dir).length, store.counts().fileBytes], [2, 2 * PART_BYTES]);
    await store.close();
  });
}

test('ST-155 a lack of file handles is no damage, and an unreadable sector is', async (t) => {
  let code: string | undefined;
  const partDisk = watchedDisk(() => (code === undefined ? undefined : Promise.reject(systemError(code))));
  const store = await openStore({ dir: storeDir(t), partDisk });
  await store.commit([putPart(1), hintPart('ada', 1)]);
  code = 'EMFILE';
  await assert.rejects(store.read(partRef(1)), { code });
  await assert.rejects(store.scan(undefined, 10), { code });
  await assert.rejects(store.hints(hintsFor('ada')), { code });
  await assert.rejects(store.commit([putPart(2)]), { code });
  assert.deepEqual([store.counts().corrupt, store.counts().readOnly], [0, undefined]);
  code = 'EIO';
  await assert.rejects(store.read(partRef(1)), CORRUPT);
  code = undefined;
  await store.commit([putPart(2)]);
  assert.equal((await store.hints(hintsFor('ada'))).length, 1);
  await store.close();
});

// @tier ci
test('ST-156 a disk that refuses a part at any step makes the store read-only until it has space', async (t) => {
  const dir = storeDir(t);
  let [refused, nowMs]: [DiskStep | undefined, number] = [undefined, 0];
  const partDisk = watchedDisk((step) => (step === refused ? Promise.reject(systemError('ENOSPC')) : undefined));
  const store = await openStore({ dir, partDisk, reopenIntervalMs: 1, nowMs: () => nowMs });
  const steps: DiskStep[] = ['create', 'write', 'sync'];
  if (SYNCS_FOLDERS) steps.push('sync-folder');
  for (const [number, step] of steps.entries()) {
    refused = step;
    await assert.rejects(store.commit([putPart(number)]), { code: 'STORE_READ_ONLY' });
    assert.match(store.counts().readOnly ?? '', /ENOSPC/);
    assert.deepEqual([await store.read(partRef(number)), partFilesOf(dir).length], [undefined, number]);
    [refused, nowMs] = [undefined, nowMs + 1];
    await store.commit([putPart(number)]);
    assert.equal(store.counts().readOnly, undefined);
  }
  await store.close();
});

test('ST-156 a refused batch that reached the log keeps its file', async (t) => {
  let isFailing = false;
  const flushDrive = () => (isFailing ? Promise.reject(systemError('EIO')) : Promise.resolve());
  const store = await openStore({ dir: storeDir(t), flushDrive, reopenIntervalMs: 0 });
  isFailing = true;
  await assert.rejects(store.commit([putPart(1)]), { code: 'STORE_READ_ONLY' });
  isFailing = false;
  await store.commit([putPart(2)]);
  assert.deepEqual(await store.read(partRef(1)), partBytes(1));
  await store.close();
});

test('ST-157 an ordinary write does not wait for a part, and parts share the sync of their folder', async (t) => {
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  let folderSyncs = 0;
  const partDisk = watchedDisk((step, path) => {
    if (step === 'sync-folder' && dirname(path).endsWith('parts')) folderSyncs += 1;
    return step === 'sync' ? released : undefined;
  });
  const store = await openStore({ dir: storeDir(t), partDisk });
  const parts = Array.from({ length: 8 }, (_, number) => store.commit([putPart(number)]));
  await store.commit([objectMutation(keyRef('notes', 'plan'), 'text')]);
  release();
  await Promise.all(parts);
  assert.ok(folderSyncs < parts.length, `the folder was synced ${folderSyncs} times`);
  await store.close();
});

// @tier ci
test('ST-158 the sweep removes orphans, keeps files in use, and reports missing ones', async (t) => {
  const [dir, copy] = [storeDir(t), storeDir(t)];
  const before = await openStore({ dir });
  await before.commit([putPart(1)]);
  const [unlisted = ''] = partFilesOf(dir);
  await before.commit([putPart(2)]);
  const [missing = ''] = partFilesOf(dir).filter((path) => path !== unlisted);
  await before.close();
  const level = createLevel(dir);
  await level.batch(
    [fileKey(unlisted.slice(-24)), systemKey('counters')].map((key) => ({ type: 'del', key: stored(key) })),
  );
  await level.close();
  rmSync(missing);
  mkdirSync(join(dir, 'parts', 'ff'), { recursive: true });
  cpSync(unlisted, join(dir, 'parts', 'ff', 'f'.repeat(24)));
  writeFileSync(join(dir, 'parts', 'ff', `${'f'.repeat(23)}0`), '');
  writeFileSync(join(dir, 'parts', 'ff', '.DS_Store'), '');
  cpSync(dir, copy, { recursive: true });

  const store = await openStore({ dir: copy, maintenanceDelayMs: 0 });
  await new Promise<void>((resolve) => {
    const keepAlive = setInterval(() => undefined, 1_000);
    t.after(() => clearInterval(keepAlive));
    store.onLoss(resolve);
  });
  assert.deepEqual([partFilesOf(copy).length, existsSync(join(copy, 'parts', 'ff', '.DS_Store'))], [2, true]);
  assert.deepEqual([await store.read(partRef(1)), store.counts().fileBytes], [partBytes(1), 2 * PART_BYTES]);
  await store.close();
});

// @tier ci
test('ST-158 a file that cannot be removed at once is swept', async (t) => {
  const dir = storeDir(t);
  let refusals = 3;
  const partDisk = watchedDisk((step) =>
    step === 'unlink' && (refusals -= 1) >= 0 ? Promise.reject(systemError('EBUSY')) : undefined,
  );
  const store = await openStore({ dir, partDisk, maintenanceDelayMs: 0 });
  await store.commit([putPart(1)]);
  await store.commit([deletePart(1)]);
  await soon(async () => assert.deepEqual(partFilesOf(dir), []));
  await store.close();
});

test('ST-159 a rebuilt store and its archive both have the parts', async (t) => {
  const dir = storeDir(t);
  let store = await openStore({ dir });
  await store.commit([putPart(1), putPart(2)]);
  await store.close();
  rmSync(join(dir, 'CURRENT'));
  store = await openStore({ dir });
  assert.deepEqual([await store.read(partRef(1)), store.counts().fileBytes], [partBytes(1), 2 * PART_BYTES]);
  await store.commit([deletePart(2)]);
  assert.deepEqual([partFilesOf(dir).length, partFilesOf(`${dir}.damaged-1`).length], [1, 2]);
  await store.close();
});
