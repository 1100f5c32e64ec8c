/** ST-14: after a purge, the tables hold only the current state of a key, so damage cannot revive an older one. */
import assert from 'node:assert/strict';
import { readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { ClassicLevel } from 'classic-level';
import type { Mutation, Store } from '../../../../p2p/ports.ts';
import { StoreUnavailableError } from '../../../../storage/base/errors.ts';
import { openStore, stored } from '../../../contract/tested-store.ts';
import { hintKey, metaKey, objectKey } from '../../../../storage/base/keyspace.ts';
import type { Level } from '../../../../storage/level/level.ts';
import { createLevel } from '../../../../storage/level/level.ts';
import { slicesOf } from '../../../../storage/level/purge.ts';
import { ALL_ROWS, sliceTableBlock, decompressBlock, readEntries } from '../../../../storage/tables/table-format.ts';
import { objectMutation } from '../../../contract/store-samples.ts';
import type { Sample } from '../tables/table-samples.ts';
import { allStates, hashOf, layoutOf, makeSample, noise, put, REFS, spoil, tablesOf } from '../tables/table-samples.ts';

const NUMBER = 5;
const REF = REFS[NUMBER] ?? assert.fail();
const DROP = { kind: 'drop', ref: REF, leafDelta: hashOf(NUMBER), keysDelta: -1 } satisfies Mutation;
const REPLACEMENT = hashOf(NUMBER).map((byte, at) => byte ^ hashOf(1_000)[at]!);
const HINT = { target: 'away', ref: REF, object: new Uint8Array([1, 2, 3]) };

interface Opened {
  readonly store: Store;
  readonly level: Level;
}

async function open({ dir }: Sample): Promise<Opened> {
  let level: Level | undefined;
  const store = await openStore({ dir, createLevel: (folder) => (level = createLevel(folder)) });
  return { store, level: level ?? assert.fail() };
}

const statesOf = (sample: Sample, key: Buffer): readonly number[] =>
  allStates(sample).get(stored(key).toString('latin1')) ?? [];

async function withSample(use: (sample: Sample) => Promise<void>): Promise<void> {
  const sample = await makeSample();
  try {
    await use(sample);
  } finally {
    rmSync(sample.root, { recursive: true, force: true });
  }
}

test('ST-14 tables hold only the newest state of an overwritten key', () =>
  withSample(async (sample) => {
    const { store } = await open(sample);
    for (const turn of [1, 2, 3]) await store.commit([put(REF, 1_000 * turn, 0)]);
    await store.purge();
    assert.equal(statesOf(sample, objectKey(REF)).length, 1);
    assert.match(Buffer.from((await store.read(REF)) ?? assert.fail()).toString(), /^3000 /);
    await store.close();
  }));

for (const isFlushed of [true, false])
  test(`ST-14 states in one ${isFlushed ? 'table of the deepest level' : 'memory table'} become one`, () =>
    withSample(async (sample) => {
      const fresh = { ...sample, dir: join(sample.root, 'fresh') };
      const first = await open(fresh);
      await first.store.commit(REFS.map((ref, index) => put(ref, index)));
      await first.store.commit([put(REF, 1_000, 0)]);
      if (isFlushed) await first.level.compactRange('\0', '\xff', { keyEncoding: 'utf8' });
      if (isFlushed) assert.equal(statesOf(fresh, objectKey(REF)).length, 2, 'LevelDB keeps both');
      await first.store.purge();
      assert.equal(statesOf(fresh, objectKey(REF)).length, 1);
      await first.store.close();
    }));

// @tier ci, portable
test('ST-14 partly overwritten tables end with one state a row', () =>
  withSample(async (sample) => {
    const dir = join(sample.root, 'large');
    const options = {
      keyEncoding: 'buffer',
      valueEncoding: 'buffer',
      writeBufferSize: 256 * 1024,
      maxFileSize: 1024 * 1024,
    } as const;
    const store = await openStore({ dir, createLevel: (folder) => new ClassicLevel(folder, options) });
    for (let turn = 0; turn < 20; turn += 1) {
      const written = REFS.filter((_, index) => turn === 0 || index % 7 === turn % 7);
      await store.commit(
        written.map((ref) => objectMutation(ref, noise(20_000), {}, { keysDelta: Number(turn === 0) })),
      );
    }
    await store.purge();
    const large = { ...sample, dir };
    const states = allStates(large);
    assert.deepEqual(
      [...states].filter(([, bytes]) => bytes.length !== 1),
      [],
    );
    assert.ok(tablesOf(dir).length > 2 && REFS.every((ref) => states.has(stored(objectKey(ref)).toString('latin1'))));
    assert.equal(
      (await store.list({ bucket: 'tables', prefix: '', after: undefined, limit: 1_000, conflictsOnly: false })).length,
      REFS.length,
    );
    await store.close();
  }));

test('ST-14 dropped keys and delivered hints are in no table', () =>
  withSample(async (sample) => {
    const { store } = await open(sample);
    await store.commit([{ kind: 'hint', ...HINT }]);
    await store.commit([DROP, { kind: 'hint-done', ...HINT }]);
    await store.purge();
    assert.deepEqual(statesOf(sample, objectKey(REF)), []);
    assert.deepEqual(statesOf(sample, hintKey(HINT.target, REF.id)), []);
    await store.close();
  }));

/** Damages the block with the key's tombstone, and returns what a read gives after a compaction. */
async function afterDamage(sample: Sample): Promise<Uint8Array | undefined> {
  const end = stored(objectKey(REF));
  const hasEnd = (name: string): boolean => {
    const bytes = readFileSync(join(sample.dir, name));
    const [first] = layoutOf(bytes).data;
    const entries = first && readEntries(decompressBlock(sliceTableBlock(bytes, first)) ?? assert.fail());
    return entries?.some(({ key, value }) => value.length === 0 && key.subarray(0, -8).equals(end)) ?? false;
  };
  const name = tablesOf(sample.dir).find(hasEnd) ?? assert.fail('the deletion is in no table');
  const [block] = layoutOf(readFileSync(join(sample.dir, name))).data;
  const { offset } = block ?? assert.fail();
  spoil(sample.dir, name, [
    [offset + 12, 3],
    [offset + 40, 5],
    [offset + 41, 9],
  ]);
  const { store, level } = await open(sample);
  assert.ok(store.identity.hasLost);
  await level.compactRange('\0', '\xff', { keyEncoding: 'utf8' });
  const found = await store.read(REF);
  await store.close();
  return found;
}

for (const isPurged of [false, true]) {
  const title = isPurged
    ? 'ST-14 a purged key stays away when its end is lost'
    : 'ST-12 an unpurged key returns when its end is lost';
  test(title, () =>
    withSample(async (sample) => {
      const before = await open(sample);
      // The recovery may consult the Merkle leaf, which must therefore match the new state.
      await before.store.commit([{ ...put(REF, 1_000, 0), leafDelta: REPLACEMENT }]);
      if (isPurged) await before.store.purge();
      await before.store.commit([{ ...DROP, leafDelta: hashOf(1_000) }]);
      await before.store.close();
      await (await open(sample)).store.close();
      const found = await afterDamage(sample);
      const text = found && Buffer.from(found).toString();
      // The last state before the purge may reappear; in this test it represents a deletion.
      if (isPurged) assert.ok(text === undefined || text.startsWith('1000 '), text);
      else assert.match(text ?? 'nothing', /^5 /);
    }),
  );
}

test('ST-14 a row alone in its table has one state', () =>
  withSample(async (sample) => {
    const fresh = { ...sample, dir: join(sample.root, 'fresh') };
    const { store, level } = await open(fresh);
    await store.purge();
    await level.compactRange('\0', '\xff', { keyEncoding: 'utf8' });
    for (const byte of [1, 2, 3]) await store.commit([{ kind: 'meta', name: 'alone', bytes: Uint8Array.of(byte) }]);
    await store.purge();
    assert.equal(statesOf(fresh, metaKey('alone')).length, 1);
    await store.close();
  }));

test('ST-14 a purge fails without a table list or enough free space', () =>
  withSample(async (sample) => {
    const { store } = await open(sample);
    renameSync(join(sample.dir, 'CURRENT'), join(sample.root, 'CURRENT'));
    await assert.rejects(store.purge(), StoreUnavailableError);
    renameSync(join(sample.root, 'CURRENT'), join(sample.dir, 'CURRENT'));
    await store.purge();
    await store.close();
    const full = await openStore({ dir: sample.dir, purgeFreeBytes: Number.MAX_VALUE });
    await assert.rejects(full.purge(), StoreUnavailableError);
    await full.commit([put(REF, 1, 0)]);
    await full.close();
  }));

test('ST-14 a purge cut off by a close loses nothing', () =>
  withSample(async (sample) => {
    const { store } = await open(sample);
    const cutOff = assert.rejects(store.purge(), StoreUnavailableError);
    await store.close();
    await cutOff;
    const again = await open(sample);
    assert.ok((await again.store.read(REF)) !== undefined);
    await again.store.close();
  }));

test('ST-14 a purge splits the key range at table boundaries', () => {
  const MIB = 1024 * 1024;
  const table = (number: number, lastKey: string, size = 10 * MIB) => ({
    number,
    size,
    level: 1,
    firstKey: Buffer.of(1),
    lastKey: Buffer.from(lastKey),
  });
  const [b, d] = [Buffer.from('b'), Buffer.from('d')];
  assert.deepEqual(slicesOf(ALL_ROWS, [table(1, 'c'), table(2, 'a'), table(3, 'b'), table(4, 'd')]), [
    { from: ALL_ROWS.from, to: b },
    { from: b, to: d },
    { from: d, to: ALL_ROWS.to },
  ]);
  assert.deepEqual(slicesOf(ALL_ROWS, [table(1, 'a', MIB)]), [ALL_ROWS]);
});
