/** Keys with so many siblings that the store splits them into chunks. */
import assert from 'node:assert/strict';
import { mkdtemp, readdir, rm, stat, truncate } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import * as fc from 'fast-check';
import { ClassicLevel } from 'classic-level';
import { EMPTY_OBJECT } from '../../../../p2p/causality/key-object.ts';
import { encodeObject } from '../../../../p2p/causality/object-codec.ts';
import type { KeyObject } from '../../../../p2p/causality/sibling.ts';
import { CorruptRecordError, type Mutation, type Store } from '../../../../p2p/ports.ts';
import type { KeyRef } from '../../../../p2p/types.ts';
import { codec, openStore, SCHEMA_VERSION, stored } from '../../../contract/tested-store.ts';
import { hintKey, objectKey, chunkKey } from '../../../../storage/base/keyspace.ts';
import { createLevel, type Level } from '../../../../storage/level/level.ts';
import { spoilRow } from '../../../contract/spoil-row.ts';
import { keyRef } from '../../../contract/store-samples.ts';
import { copyStore } from '../copy-store.ts';
import { siblingsMutation, writeTo } from '../sibling-samples.ts';

const roots: string[] = [];
after(() => Promise.all(roots.map((root) => rm(root, { recursive: true, force: true }))));

async function freshDir(): Promise<string> {
  const root = await mkdtemp(join(tmpdir(), 'ringleaf-parted-'));
  roots.push(root);
  return join(root, 'store');
}

const REF = keyRef('siblings', 'k');
const SCHEMA_KEY = Buffer.from('sschema');
const BUFFERS = { keyEncoding: 'buffer', valueEncoding: 'buffer' } as const;

const HINTS = { target: 'ben', afterId: undefined, limit: 9, bytesMax: Infinity };

interface Growth {
  readonly from?: KeyObject;
  readonly ref?: KeyRef;
  readonly hintFor?: string;
}

/** Makes `count` blind writes in sequence. @returns The resulting object. */
async function grow(
  store: Store,
  count: number,
  { from = EMPTY_OBJECT, ref = REF, hintFor }: Growth = {},
): Promise<KeyObject> {
  let object = from;
  for (let left = count; left > 0; left -= 1) {
    const next = writeTo(object, object.siblings.length + 1);
    const mutation = siblingsMutation(ref, object, next);
    await store.commit(
      hintFor === undefined ? [mutation] : [mutation, { kind: 'hint', target: hintFor, ref, object: mutation.object }],
    );
    object = next;
  }
  return object;
}

async function rowsOf(dir: string, family: string): Promise<readonly Buffer[]> {
  const level = new ClassicLevel<Buffer, Buffer>(dir, BUFFERS);
  const keys = await level.keys({ gte: Buffer.from(family), lt: Buffer.from([family.charCodeAt(0) + 1]) }).all();
  await level.close();
  return keys.map((key) => codec.plainKey(key) ?? assert.fail());
}

// @tier ci
test('ST-130 a write to many siblings stores only what is new', async () => {
  let bytes = 0;
  const store = await openStore({
    dir: await freshDir(),
    createLevel: (dir) => counting(createLevel(dir), (more) => (bytes += more)),
  });
  const object = await grow(store, 500, { hintFor: 'ben' });
  const size = encodeObject(object).length;
  assert.deepEqual(await store.read(REF), encodeObject(object));
  assert.deepEqual(
    (await store.hints(HINTS)).map((hint) => hint.object),
    [encodeObject(object)],
  );
  assert.ok(bytes < 2 * 12 * size, `${bytes} bytes were written for two copies of ${size} bytes`);
  await store.close();
});

// @tier ci
test('ST-130 objects read as they were committed, in parts or whole', async () => {
  const refs = ['a', 'b', 'ab'].map((key) => keyRef('model', key));
  const step = fc.record({
    key: fc.nat(refs.length - 1),
    kind: fc.constantFrom('write', 'write', 'write', 'merge some', 'merge all', 'drop', 'reopen'),
    length: fc.integer({ min: 1_000, max: 9_000 }),
  });
  await fc.assert(
    fc.property(fc.array(step, { minLength: 20, maxLength: 60 }), async (steps) => {
      const dir = await freshDir();
      let store = await openStore({ dir });
      const model = new Map<KeyRef, KeyObject>();
      let counter = 0;
      let writes: Promise<void>[] = [];
      const commit = (batch: readonly Mutation[]): void => void writes.push(store.commit(batch));
      for (const { key, kind, length } of steps) {
        const ref = refs[key]!;
        const was = model.get(ref) ?? EMPTY_OBJECT;
        if (kind === 'reopen') {
          await Promise.all(writes);
          writes = [];
          await store.close();
          store = await openStore({ dir });
        } else if (kind === 'drop') {
          if (was === EMPTY_OBJECT) continue;
          const { leafDelta } = siblingsMutation(ref, EMPTY_OBJECT, was);
          commit([{ kind: 'drop', ref, leafDelta, keysDelta: -1 }]);
          model.delete(ref);
        } else {
          counter += 1;
          const dots = kind === 'merge some' ? was.siblings.slice(0, 3).map(({ dot }) => dot.counter) : [];
          const upper = Math.max(0, ...dots);
          const seen =
            kind === 'merge all'
              ? was.context
              : { upper: new Map(upper === 0 ? [] : [['AAAAAAAAAAA', upper]]), except: [] };
          const next = writeTo(was, counter, { length, seen });
          // Several writes to one key may share a group commit.
          commit([siblingsMutation(ref, was, next)]);
          model.set(ref, next);
        }
      }
      await Promise.all(writes);
      for (const ref of refs) {
        const expected = model.get(ref);
        assert.deepEqual(await store.read(ref), expected && encodeObject(expected));
      }
      const page = await store.scan(undefined, Infinity);
      assert.deepEqual(page, { records: model.size, damaged: [], unlisted: [], miscounted: [], next: undefined });
      const scanned = await store.scanPartition(1, undefined, 9);
      assert.deepEqual(
        new Map(scanned.map(({ ref, object }) => [ref.key, object])),
        new Map([...model].map(([ref, object]) => [ref.key, encodeObject(object)])),
      );
      assert.equal(store.counts().corrupt, 0);
      await store.close();
      const owners = new Set((await rowsOf(dir, 'p')).map((key) => key.subarray(1, -2).toString('hex')));
      for (const ref of refs)
        if (!model.has(ref))
          assert.equal(owners.has(objectKey(ref).toString('hex')), false, 'chunks must be deleted with their object');
    }),
    { numRuns: 12 },
  );
});

// @tier ci, portable
test('ST-131 a damaged part is reported, never served, and repaired', async () => {
  const dir = await freshDir();
  let store = await openStore({ dir });
  const object = await grow(store, 120);
  await store.close();
  const parts = await rowsOf(dir, 'p');
  assert.ok(parts.length > 1);
  await spoilRow(dir, chunkKey(objectKey(REF), 2));
  store = await openStore({ dir });
  await assert.rejects(store.read(REF), CorruptRecordError);
  assert.equal(store.counts().corrupt, 1);
  assert.deepEqual(
    (await store.scan(undefined, 9)).damaged.map(({ key }) => key),
    ['k'],
  );
  assert.deepEqual(await store.leafEntries(1, { first: 2, last: 2 }), []);
  assert.deepEqual(await store.scanPartition(1, undefined, 9), []);
  // Repair the record as a replica does with its peers' copies.
  const mended = writeTo(object, 121);
  await store.commit([
    { kind: 'recount', partition: 1, leaf: 2, replaced: REF },
    siblingsMutation(REF, EMPTY_OBJECT, mended),
  ]);
  assert.deepEqual(await store.read(REF), encodeObject(mended));
  assert.deepEqual(await store.scan(undefined, 9), {
    records: 1,
    damaged: [],
    unlisted: [],
    miscounted: [],
    next: undefined,
  });
  assert.deepEqual([store.counts().keys, store.counts().conflicts.get('siblings')], [1, 1]);
  await store.close();
});

// @tier ci, portable
test('ST-131 orphaned parts are deleted when the leaf is recounted', async () => {
  const dir = await freshDir();
  let store = await openStore({ dir });
  await grow(store, 120);
  const other = await grow(store, 120, { ref: keyRef('siblings', 'k2') });
  await store.close();
  const level = new ClassicLevel<Buffer, Buffer>(dir, BUFFERS);
  await level.del(stored(objectKey(REF)));
  await level.close();
  store = await openStore({ dir });
  await store.commit([{ kind: 'recount', partition: 1, leaf: 2 }]);
  assert.deepEqual(await store.read(keyRef('siblings', 'k2')), encodeObject(other));
  await store.close();
  assert.deepEqual(
    new Set((await rowsOf(dir, 'p')).map((key) => key.toString('utf8', 21, key.length - 2))),
    new Set(['siblings\0k2']),
  );
});

// @tier ci, portable
test('ST-130 a hint with many siblings counts as one', async () => {
  const dir = await freshDir();
  let store = await openStore({ dir });
  const object = encodeObject(await grow(store, 120, { hintFor: 'ben' }));
  const smaller = encodeObject(await grow(store, 90, { ref: keyRef('siblings', 'k2') }));
  const hint: Mutation = { kind: 'hint', target: 'ben', ref: REF, object };
  const done: Mutation = { ...hint, kind: 'hint-done' };
  assert.deepEqual([store.counts().hints.get('ben'), store.counts().hintBytes.get('ben')], [1, object.length]);
  await store.commit([{ ...done, object: smaller }]);
  assert.deepEqual(await store.hints(HINTS), [{ target: 'ben', ref: REF, object }], 'a newer hint must be kept');
  await store.commit([done]);
  assert.deepEqual([await store.hints(HINTS), store.counts().hints.size], [[], 0]);
  await store.commit([hint, done]);
  assert.equal(store.counts().hints.size, 0, 'a hint added and deleted in one batch must not count');
  await store.commit([hint]);
  await store.close();
  assert.ok((await rowsOf(dir, 'p')).some((key) => key[1] === 0x68));
  await spoilRow(dir, chunkKey(hintKey('ben', REF.id), 1));
  store = await openStore({ dir });
  assert.deepEqual(await store.hints(HINTS), [], 'a damaged hint must not be delivered');
  assert.equal(store.counts().hints.size, 0);
  assert.deepEqual((await store.read(REF))?.length, object.length);
  await store.close();
  assert.equal(
    (await rowsOf(dir, 'p')).some((key) => key[1] === 0x68),
    false,
  );
});

// @tier ci
test('ST-130 a torn log shows the last whole batch', async () => {
  const dir = await freshDir();
  const store = await openStore({ dir });
  const sizes: number[] = [];
  let object = await grow(store, 60);
  const log = join(dir, (await readdir(dir)).find((name) => name.endsWith('.log')) ?? assert.fail('no log'));
  const states = [object];
  for (let more = 0; more < 20; more += 1) {
    sizes.push((await stat(log)).size);
    object = await grow(store, 1, { from: object });
    states.push(object);
  }
  // Copy the files as a killed process would leave them.
  for (const [index, size] of sizes.entries()) {
    const copy = await freshDir();
    copyStore(dir, copy);
    await truncate(log.replace(dir, copy), size + 100 + index * 13);
    const again = await openStore({ dir: copy });
    assert.deepEqual(await again.read(REF), encodeObject(states[index] ?? EMPTY_OBJECT));
    await again.close();
  }
  await store.close();
});

test('ST-132 a store has its version from its first open', async () => {
  const dir = await freshDir();
  const version = async (): Promise<string | undefined> => {
    const level = new ClassicLevel<Buffer, Buffer>(dir, BUFFERS);
    const row = await level.get(SCHEMA_KEY);
    await level.close();
    return row?.toString('utf8', 4);
  };
  let store = await openStore({ dir });
  await store.close();
  assert.equal(await version(), SCHEMA_VERSION);
  store = await openStore({ dir });
  const many = await grow(store, 60);
  await store.close();
  const level = new ClassicLevel<Buffer, Buffer>(dir, BUFFERS);
  await level.del(SCHEMA_KEY);
  await level.close();
  store = await openStore({ dir });
  assert.deepEqual(await store.read(REF), encodeObject(many));
  await store.close();
  assert.equal(await version(), SCHEMA_VERSION, 'a lost version row must be restored');
});

// @tier ci, portable
test('ST-132 whole objects of earlier releases are read, then split', async () => {
  const dir = await freshDir();
  let store = await openStore({ dir });
  const object = await grow(store, 80);
  const { summary } = siblingsMutation(REF, EMPTY_OBJECT, object);
  await store.close();
  const level = new ClassicLevel<Buffer, Buffer>(dir, BUFFERS);
  const key = objectKey(REF);
  await level.put(
    stored(key),
    codec.storedValue(stored(key), Buffer.concat([Buffer.of(summary.hash.length), summary.hash, encodeObject(object)])),
  );
  for (const part of await level.keys({ gte: Buffer.from('p'), lt: Buffer.from('q') }).all()) await level.del(part);
  await level.close();
  store = await openStore({ dir });
  assert.deepEqual(await store.read(REF), encodeObject(object));
  const more = await grow(store, 2, { from: object });
  assert.deepEqual(await store.read(REF), encodeObject(more));
  await store.close();
  assert.ok((await rowsOf(dir, 'p')).length > 0);
});

/** Wraps LevelDB to count the bytes of every key and value written. */
function counting(level: Level, count: (bytes: number) => void): Level {
  const begin = level.batch.bind(level);
  level.batch = (() => {
    const batch = begin();
    const put = batch.put.bind(batch);
    batch.put = (key: Buffer, value: Buffer) => {
      count(key.length + value.length);
      return put(key, value);
    };
    return batch;
  }) as typeof level.batch;
  return level;
}
