import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { StoreAnswer, StoreQuery } from '../../../../p2p/kernel/events.ts';
import { runTask } from '../../../../p2p/kernel/task.ts';
import { CACHE_ROWS_MAX, LeafCache } from '../../../../p2p/repair/leaf-cache.ts';
import type { Leaf } from '../../../../p2p/repair/leaf-range.ts';
import { readWindow } from '../../../../p2p/repair/leaf-window.ts';
import { testNode } from '../node/test-node.ts';

const LEAF: Leaf = { partition: 0, leaf: 0 };
const LEAVES = Array.from({ length: 64 }, (_, leaf) => ({ partition: 0, leaf }));
const evenOutdated = (): boolean => true;

/** A cache over a store whose queries wait until the test answers them. */
function cacheOf(rowsPerLeaf: number) {
  const { kernel, team } = testNode({ others: [] }).core;
  const queries: { query: StoreQuery; done: (answer: StoreAnswer | undefined) => void }[] = [];
  kernel.query = (query, done) => void queries.push({ query, done });
  const cache = new LeafCache(kernel);
  /** The number of leaves in each finished window. */
  const windows: (number | undefined)[] = [];
  const read = (leaves = [LEAF]): void =>
    runTask(readWindow(kernel, cache, leaves), (window) => windows.push(window?.length));
  /** Returns the number of leaves read. */
  const answer = (): number => {
    let count = 0;
    for (let next = queries.shift(); next?.query.kind === 'leaf-entries'; next = queries.shift()) {
      const leaves = LEAVES.slice(next.query.leaves.first, next.query.leaves.last + 1);
      const rows = leaves.map((leaf) => ({ ref: { ...team.keyRef('notes', 'k'), ...leaf }, hash: new Uint8Array(8) }));
      count += leaves.length;
      next.done({
        kind: 'leaf-entries',
        entries: rows.flatMap((row) => Array.from({ length: rowsPerLeaf }, () => row)),
      });
    }
    return count;
  };
  return { kernel, cache, queries, windows, read, answer };
}

for (const [rows, leaves] of [
  [0, 64],
  [100, 40],
  [3_800, 1],
  [CACHE_ROWS_MAX + 1, 1],
] as const)
  test(`AE-41 at ${rows} rows a leaf, a window reads ${leaves} of 64 leaves, once`, () => {
    const { read, answer, windows } = cacheOf(rows);
    read(LEAVES);
    assert.equal(answer(), leaves);
    read(LEAVES);
    assert.deepEqual(windows, [leaves, leaves]);
  });

test('AE-42 concurrent readers share a query, and a failure is not cached', () => {
  const { read, answer, queries, windows } = cacheOf(10);
  read();
  read();
  queries.shift()?.done(undefined);
  read();
  read();
  assert.equal(answer(), 1);
  assert.deepEqual(windows, [undefined, undefined, 1, 1]);
});

test('AE-42 a write during a query invalidates its hashes, but not its keys', () => {
  const { cache, read, answer } = cacheOf(10);
  read();
  cache.invalidate(LEAF);
  read();
  cache.invalidate(LEAF);
  assert.equal(answer(), 2);
  assert.equal(cache.get(LEAF), undefined);
  assert.equal(cache.get(LEAF, evenOutdated)?.size, 10);
});

test('AE-42 a query that began before a loss is not cached', () => {
  const { cache, read, answer } = cacheOf(10);
  read();
  cache.clear();
  answer();
  assert.equal(cache.get(LEAF, evenOutdated), undefined);
});

test('AE-42 with more rows than the cache holds, the least recently used leaves go', () => {
  const { cache, read, answer } = cacheOf(8_000);
  for (const leaf of LEAVES.slice(0, 12)) {
    read([leaf]);
    read([LEAF]);
    assert.equal(answer(), 1);
  }
  assert.deepEqual(
    LEAVES.filter((leaf) => cache.get(leaf)).map(({ leaf }) => leaf),
    [0, 5, 6, 7, 8, 9, 10, 11],
  );
});

test('AE-42 an unused cache frees its leaves and its timer', (t) => {
  const { kernel, cache, read, answer } = cacheOf(10);
  const { mock } = t.mock.method(kernel, 'after');
  read();
  answer();
  const [delayMs, sweep] = mock.calls[0]!.arguments;
  kernel.now = { ...kernel.now, nowMs: kernel.now.nowMs + delayMs };
  sweep();
  assert.equal(cache.get(LEAF, evenOutdated), undefined);
  assert.equal(mock.callCount(), 1);
});
