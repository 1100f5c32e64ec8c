/** How a store copes with a disk that rejects writes or reads. */
import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, describe, it, test } from 'node:test';
import type { ClassicLevel } from 'classic-level';
import { Database } from '../../../storage/level/database.ts';
import { openStore } from '../../contract/tested-store.ts';
import { createLevel } from '../../../storage/level/level.ts';
import { keyRef, objectMutation } from '../../contract/store-samples.ts';

const roots: string[] = [];
after(() => Promise.all(roots.map((root) => rm(root, { recursive: true, force: true }))));

async function freshDir(): Promise<string> {
  const root = await mkdtemp(join(tmpdir(), 'ringleaf-refusing-'));
  roots.push(root);
  return join(root, 'store');
}

describe('a disk that refuses', () => {
  it('goes read-only with a reason and recovers by itself', async () => {
    const dir = await freshDir();
    let full = false;
    let nowMs = 0;
    const store = await openStore({
      dir,
      reopenIntervalMs: 1000,
      nowMs: () => nowMs,
      createLevel: (path) => failingLevel(createLevel(path), () => full),
    });
    const [one, two] = [keyRef('full', 'one'), keyRef('full', 'two')];
    const leafDelta = new Uint8Array(8).fill(1);
    await store.commit([objectMutation(one, 'one', {}, { leafDelta })]);
    const leaves = await store.leaves(1);
    full = true;
    const refused = { code: 'STORE_READ_ONLY', message: /No space left/ };
    const two$ = [objectMutation(two, 'two', {}, { leafDelta })];
    await Promise.all([1, 2, 3].map(() => assert.rejects(store.commit(two$), refused)));
    assert.match(store.counts().readOnly ?? '', /No space left/);
    assert.equal(await store.read(two), undefined);
    assert.ok(await store.read(one));
    assert.deepEqual(await store.leaves(1), leaves);
    assert.equal(store.counts().keys, 1);
    full = false;
    await assert.rejects(store.commit(two$), refused, 'the store must stay read-only until the retry interval ends');
    nowMs = 1001;
    await store.commit(two$);
    assert.equal(store.counts().readOnly, undefined);
    assert.equal(store.counts().keys, 2);
    assert.ok(await store.read(two));
    const { actor } = store.identity;
    await store.close();
    const again = await openStore({ dir });
    assert.notEqual(
      again.identity.actor,
      actor,
      'a refused commit must change the actor, because peers may have its dot',
    );
    await again.close();
  });
});

test('ST-111 a conflict counts once if its refused write reached the log and is repeated', async () => {
  let isFailing = false;
  const flushDrive = () => (isFailing ? Promise.reject(new Error('Input/output error')) : Promise.resolve());
  const store = await openStore({ dir: await freshDir(), reopenIntervalMs: 0, flushDrive });
  const batch = [objectMutation(keyRef('full', 'one'), 'a|b', { live: 2, siblings: 2 })];
  isFailing = true;
  await assert.rejects(store.commit(batch), { code: 'STORE_READ_ONLY' });
  isFailing = false;
  await store.commit(batch);
  const { conflicts } = store.counts();
  await store.close();
  assert.deepEqual(conflicts, new Map([['full', 1]]));
});

test('ST-5 a store closes though the disk is full', async () => {
  const dir = await freshDir();
  let isFull = false;
  const store = await openStore({ dir, createLevel: (path) => failingLevel(createLevel(path), () => isFull) });
  const ref = keyRef('full', 'one');
  await store.commit([objectMutation(ref, 'one')]);
  isFull = true;
  await store.close();
  const again = await openStore({ dir });
  assert.deepEqual([again.identity.restoredAt, await again.read(ref)], [0, new TextEncoder().encode('one')]);
  await again.close();
});

describe('a disk that cannot be read for a while', () => {
  it('ST-5 failing reads report no damage, and writes go on', async () => {
    let isFailing = false;
    const store = await openStore({
      dir: await freshDir(),
      createLevel: (path) => unreadable(createLevel(path), () => isFailing),
    });
    const [one, two] = [keyRef('handles', 'one'), keyRef('handles', 'two', { partition: 7 })];
    const failed = { code: 'LEVEL_IO_ERROR' };
    await store.commit([objectMutation(one, 'one')]);
    isFailing = true;
    await assert.rejects(store.read(one), failed);
    await assert.rejects(store.leaves(5), failed);
    await assert.rejects(store.leafEntries(1, { first: 2, last: 2 }), failed);
    await assert.rejects(
      store.list({ bucket: 'handles', prefix: '', after: undefined, limit: 9, conflictsOnly: false }),
      failed,
    );
    await assert.rejects(store.scan(undefined, 9), failed);
    await assert.rejects(
      store.commit([objectMutation(two, 'two')]),
      failed,
      'a commit must fail if its leaves are unreadable',
    );
    assert.deepEqual([store.counts().readOnly, store.counts().corrupt, store.counts().keys], [undefined, 0, 1]);
    isFailing = false;
    await store.commit([objectMutation(two, 'two')]);
    assert.equal(store.counts().keys, 2);
    assert.ok((await store.read(one)) !== undefined && (await store.read(two)) !== undefined);
    await store.close();
  });

  it('ST-2 a damaged row is reported however many there are', async () => {
    const dir = await freshDir();
    const level = createLevel(dir);
    await level.open();
    const database = new Database(dir, createLevel, Object.assign(level, { getSync: () => Buffer.from('rubbish') }));
    let absent = 0;
    for (let index = 0; index < 100_002; index += 1)
      if (database.find(Buffer.from(`o${index}`)) !== 'damaged') absent += 1;
    assert.equal(absent, 0);
    await database.close();
  });
});

type Level = ClassicLevel<Buffer, Buffer>;

function failingLevel(level: Level, full: () => boolean): Level {
  const batch = level.batch.bind(level) as () => object;
  const write = () => Promise.reject(new Error('IO error: No space left on device'));
  const failing = () => (full() ? Object.assign(batch(), { write }) : batch());
  return Object.assign(level, { batch: failing });
}

function unreadable(level: Level, isFailing: () => boolean): Level {
  const error = (): Error => Object.assign(new Error('IO error: Too many open files'), { code: 'LEVEL_IO_ERROR' });
  const getSync = level.getSync.bind(level);
  const iterator = level.iterator.bind(level) as (options: object) => { nextv: (size: number) => Promise<unknown> };
  return Object.assign(level, {
    getSync: (key: Buffer) => {
      if (isFailing()) throw error();
      return getSync(key);
    },
    iterator: (options: object) => {
      const inner = iterator(options);
      const nextv = inner.nextv.bind(inner);
      return Object.assign(inner, { nextv: (size: number) => (isFailing() ? Promise.reject(error()) : nextv(size)) });
    },
  });
}
