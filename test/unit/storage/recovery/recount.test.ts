/** HH-20 to HH-22: lost counters are treated as unknown, not as zero. */
import assert from 'node:assert/strict';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { ClassicLevel } from 'classic-level';
import type { Mutation, Store } from '../../../../p2p/ports.ts';
import { hintBytesAtMost } from '../../../../p2p/ports.ts';
import { PARTS_BUCKET } from '../../../../p2p/buckets.ts';
import { codec, openStore, stored } from '../../../contract/tested-store.ts';
import { RECOUNT_SLICE_ROWS } from '../../../../storage/recovery/recount.ts';
import { bytesOf, hint, keyRef, objectMutation } from '../../../contract/store-samples.ts';

const COUNTERS = Buffer.from('scounters');
const dirs: string[] = [];
after(() => Promise.all(dirs.map((dir) => rm(dir, { recursive: true, force: true }))));

async function freshDir(): Promise<string> {
  const root = await mkdtemp(join(tmpdir(), 'ringleaf-uncounted-'));
  dirs.push(root);
  return join(root, 'store');
}

/** Overwrites the counters row, or deletes it if `counters` is `undefined`. */
async function setCounters(dir: string, counters: object | undefined): Promise<void> {
  const level = new ClassicLevel<Buffer, Buffer>(dir, { keyEncoding: 'buffer', valueEncoding: 'buffer' });
  if (counters === undefined) await level.del(stored(COUNTERS), { sync: true });
  else
    await level.put(stored(COUNTERS), codec.storedValue(stored(COUNTERS), Buffer.from(JSON.stringify(counters))), {
      sync: true,
    });
  await level.close();
}

async function countersRow(dir: string): Promise<boolean> {
  const level = new ClassicLevel<Buffer, Buffer>(dir, { keyEncoding: 'buffer', valueEncoding: 'buffer' });
  const row = await level.get(stored(COUNTERS));
  await level.close();
  return row !== undefined;
}

const refOf = (index: number) => keyRef('b', `k${String(index).padStart(6, '0')}`);
const done = (target: string, index: number, text: string): Mutation => ({
  kind: 'hint-done',
  target,
  ref: refOf(index),
  object: bytesOf(text),
});

/**
 * Creates a store in which every key has a hint for ben, every fifth has one for cleo, and every third is a conflict.
 */
async function filled(count: number): Promise<string> {
  const dir = await freshDir();
  const store = await openStore({ dir });
  for (let index = 0; index < count; index += 1) {
    const isConflict = index % 3 === 0;
    const mutations = [
      objectMutation(refOf(index), 'x', isConflict ? { siblings: 2 } : {}),
      hint('ben', refOf(index), 'for ben'),
      ...(index % 5 === 0 ? [hint('cleo', refOf(index), 'for cleo!')] : []),
    ];
    void store.commit(mutations);
  }
  await store.close();
  return dir;
}

async function counted(store: Store): Promise<void> {
  for (let times = 0; times < 2_000; times += 1) {
    if (store.counts().isCounted) return;
    await setTimeout(50);
  }
  assert.fail('the recount did not finish');
}

test('HH-20 hints are recounted and delivered after their counters are lost', async () => {
  const dir = await freshDir();
  const before = await openStore({ dir });
  await before.commit([hint('ben', refOf(1), 'old'), hint('cleo', refOf(2), 'other')]);
  await before.close();
  await setCounters(dir, undefined);
  const store = await openStore({ dir });
  assert.deepEqual(
    [await store.isHinted(refOf(1)), await store.isHinted(refOf(3)), await store.hintTargets()],
    [true, false, ['ben', 'cleo']],
  );
  assert.deepEqual(
    [[...store.counts().hints], [...store.counts().hintBytes]],
    [
      [
        ['ben', 1],
        ['cleo', 1],
      ],
      [
        ['ben', 3],
        ['cleo', 5],
      ],
    ],
  );
  await store.commit([done('ben', 1, 'old')]);
  assert.deepEqual(
    [
      await store.hints({ target: 'ben', afterId: undefined, limit: 10, bytesMax: Infinity }),
      await store.isHinted(refOf(1)),
      await store.hintTargets(),
    ],
    [[], false, ['cleo']],
  );
  await store.close();
  assert.equal(await countersRow(dir), true);
});

// @tier ci
test('HH-20 changes count once while a large store is counted', async () => {
  const count = 2 * RECOUNT_SLICE_ROWS;
  const dir = await filled(count);
  await setCounters(dir, undefined);
  const store = await openStore({ dir });
  const { knowsHints } = store.counts();
  const [last, targets] = [await store.isHinted(refOf(count - 1)), await store.hintTargets()];
  assert.deepEqual([knowsHints, last, targets], [false, true, ['ben', 'cleo']]);
  assert.equal(hintBytesAtMost(store.counts()), Infinity);
  await store.commit([done('cleo', count - (count % 5), 'for cleo!')]);
  assert.deepEqual(
    await store.hints({ target: 'cleo', afterId: refOf(count - 5).id, limit: 10, bytesMax: Infinity }),
    [],
    'delivered hints must be deleted',
  );
  // Some changes fall before the position that the recount has reached, and some after it.
  for (let index = 0; index < count; index += 7) {
    await store.commit([
      done('ben', index, 'for ben'),
      hint('dan', refOf(index), 'd'),
      hint('ben', refOf(count + index), 'new'),
      objectMutation(refOf(count + index), 'y'),
    ]);
    if (index % 5 === 0)
      await store.commit([hint('cleo', refOf(index), 'longer for cleo'), done('cleo', index, 'another')]);
  }
  await counted(store);
  const changed = Math.ceil(count / 7);
  const ofCleo = Math.ceil(count / 5) - 1;
  const longer = Math.ceil(count / 35);
  const { keys, conflicts, hints, hintBytes } = store.counts();
  assert.deepEqual([keys, conflicts], [count + changed, new Map([['b', Math.ceil(count / 3)]])]);
  assert.deepEqual([...hints].sort(), [
    ['ben', count],
    ['cleo', ofCleo],
    ['dan', changed],
  ]);
  assert.deepEqual([...hintBytes].sort(), [
    ['ben', 7 * (count - changed) + 3 * changed],
    ['cleo', 9 * (ofCleo - longer) + 15 * longer],
    ['dan', changed],
  ]);
  await store.close();
});

// @tier ci
test('HH-21 counters that may be old are recounted, also across restarts', async () => {
  const dir = await filled(2 * RECOUNT_SLICE_ROWS);
  await setCounters(dir, { keys: 0, conflicts: 0, hints: [], hintBytes: [] });
  const remembered = JSON.parse(await readFile(`${dir}.checked`, 'utf8')) as object;
  await writeFile(`${dir}.checked`, JSON.stringify({ ...remembered, hasLost: true }));
  const cut = await openStore({ dir });
  assert.equal(await cut.isHinted(refOf(9)), true);
  await cut.commit([hint('dan', refOf(0), 'd')]);
  // Starting a scan clears the `hasLost` flag.
  await cut.scan(undefined, 1);
  await cut.close();
  const store = await openStore({ dir });
  assert.deepEqual([store.identity.hasLost, await store.isHinted(refOf(9))], [false, true]);
  await counted(store);
  assert.deepEqual(Object.fromEntries(store.counts().hints), {
    ben: 2 * RECOUNT_SLICE_ROWS,
    cleo: Math.ceil((2 * RECOUNT_SLICE_ROWS) / 5),
    dan: 1,
  });
  await store.close();
});

// @tier ci
test('HH-21 a hint outlives a restart during a count of keys or conflicts', async () => {
  const [count, counters] = [
    4 * RECOUNT_SLICE_ROWS,
    { keys: 4 * RECOUNT_SLICE_ROWS, conflicts: 1, hints: [], hintBytes: [] },
  ];
  for (const saved of [counters, { ...counters, withoutInternal: true }]) {
    const dir = await freshDir();
    const before = await openStore({ dir });
    const conflicts = Array.from({ length: count }, (_, index) => objectMutation(refOf(index), 'x', { siblings: 2 }));
    await before.commit([...conflicts, objectMutation(keyRef(PARTS_BUCKET, 'part/a/00000'), 'x')]);
    await before.close();
    await setCounters(dir, saved);
    const cut = await openStore({ dir });
    assert.equal(cut.counts().isCounted, false);
    await cut.commit([hint('dan', refOf(0), 'd')]);
    await cut.close();
    const store = await openStore({ dir });
    assert.deepEqual([await store.hintTargets(), await store.isHinted(refOf(0))], [['dan'], true]);
    await counted(store);
    assert.deepEqual([store.counts().keys, [...store.counts().hints]], [count, [['dan', 1]]]);
    await store.close();
  }
});

test('HH-22 a new store knows that it has no hints', async () => {
  const store = await openStore({ dir: await freshDir() });
  assert.ok(store.counts().isCounted);
  assert.deepEqual(
    [store.counts().knowsHints, hintBytesAtMost(store.counts()), await store.hintTargets()],
    [true, 0, []],
  );
  await store.close();
});

test('ST-110 an opening recounts conflicts, whatever was saved, and nothing else', async () => {
  const count = 12;
  for (const saved of [{ conflicts: 4 }, { conflicts: 9, conflictsIn: [['b', 9]] }, { conflicts: 0 }]) {
    const dir = await filled(count);
    await setCounters(dir, { keys: 7, hints: [['ben', 5]], hintBytes: [['ben', 35]], ...saved });
    const store = await openStore({ dir });
    const { keys, conflicts, knowsHints, hints } = store.counts();
    assert.deepEqual([keys, conflicts.get('b') ?? 0, knowsHints, hints.get('ben')], [7, 4, true, 5]);
    await store.close();
  }
});

test('ST-110 conflicts in many buckets survive a restart', async () => {
  const dir = await freshDir();
  const buckets = Array.from({ length: 150 }, (_, index) => `b${index}`);
  const before = await openStore({ dir });
  await before.commit(buckets.map((bucket) => objectMutation(keyRef(bucket, 'k'), 'x', { siblings: 2 })));
  await before.close();
  const store = await openStore({ dir });
  assert.deepEqual(store.counts().conflicts, new Map(buckets.sort().map((bucket) => [bucket, 1])));
  await store.close();
});

test('file parts do not count as keys', async () => {
  const dir = await freshDir();
  const before = await openStore({ dir });
  await before.commit([
    objectMutation(keyRef(PARTS_BUCKET, 'part/a/00000'), 'x'),
    objectMutation(refOf(1), 'x'),
    hint('ben', refOf(1), 'old'),
  ]);
  assert.equal(before.counts().keys, 1);
  await before.close();
  await setCounters(dir, { keys: 2, conflicts: 0, conflictsIn: [], hints: [['ben', 1]], hintBytes: [['ben', 3]] });
  const store = await openStore({ dir });
  assert.deepEqual([store.counts().keys, [...store.counts().hints]], [1, [['ben', 1]]]);
  await store.close();
});

test('MB-176 keys are recounted once if an earlier release has counted an internal bucket', async () => {
  const dir = await freshDir();
  const before = await openStore({ dir });
  await before.commit([objectMutation(keyRef('.ringleaf-later', 'k'), 'x'), objectMutation(refOf(1), 'x')]);
  await before.close();
  const saved = { keys: 2, conflicts: 0, hints: [], hintBytes: [], withoutParts: true };
  for (const [counters, keys] of [
    [saved, 1],
    [{ ...saved, withoutInternal: true }, 2],
  ] as const) {
    await setCounters(dir, counters);
    const store = await openStore({ dir });
    assert.equal(store.counts().keys, keys);
    await store.close();
  }
});
