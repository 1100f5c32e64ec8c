/** AE-6: the cost of an anti-entropy exchange. `npm run sim -- merkle` prints the full table. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LightStore, ManyKeys } from '../disk/light-store.ts';
import { exchangeCost } from './merkle-report.ts';

const PARTITIONS = 64;

// @tier ci, portable
test('AE-6 without differences a comparison costs a few bytes', () => {
  for (const n of [100, 20_000]) {
    const cost = exchangeCost(new ManyKeys(n, PARTITIONS), 0);
    assert.ok(cost.treeBytes <= 40, `the comparison cost ${cost.treeBytes} bytes`);
    assert.deepEqual([cost.objectBytes, cost.roundTrips], [0, 1]);
  }
});

// @tier ci
test('AE-6 traffic grows with the difference and the logarithm of the key count', () => {
  const [few, many] = [new ManyKeys(1_000, PARTITIONS), new ManyKeys(64_000, PARTITIONS)];
  for (const k of [1, 10, 100]) {
    const [a, b] = [exchangeCost(few, k), exchangeCost(many, k)];
    assert.equal(a.repaired, k);
    assert.equal(b.repaired, k);
    assert.ok(a.isSameAfter && b.isSameAfter);
    assert.ok(
      b.treeBytes < a.treeBytes + k * 1_200 + 1_000,
      `with ${k} differences, 64 times as many keys raised the traffic from ${a.treeBytes} to ${b.treeBytes} bytes`,
    );
    assert.ok(b.objectBytes < 1.1 * a.objectBytes, 'only differing objects may be transferred');
  }
});

test('AE-6 rewriting a key changes the bytes in the test store', () => {
  const keys = new ManyKeys(100, PARTITIONS);
  const store = new LightStore(keys);
  const ref = keys.ref(5);
  const before = store.read(ref);
  store.rewrite(5);
  assert.notDeepEqual(store.read(ref), before);
});
