import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LeafComparison } from '../../../../../main/data/search/leaf-comparison.ts';
import { keyRef, LEAVES_PER_PARTITION } from '../../../../../p2p/index.ts';
import { LEAF_BYTES } from '../../../../../p2p/ports.ts';

test('a first comparison ends with a scan although many keys are rewritten in every round', () => {
  const comparison = new LeafComparison(1, true);
  const refs = Array.from({ length: 2_000 }, (_, index) => keyRef('notes', `key-${index}`, 1));
  const scanned = [];
  for (let round = 0; round < 100 && !comparison.isDone; round += 1) {
    comparison.beginRound();
    for (const ref of refs) comparison.noteChange(ref);
    comparison.noteStored(0, [new Uint8Array(LEAVES_PER_PARTITION * LEAF_BYTES).fill(1)]);
    scanned.push(...comparison.endRound(new Map()));
  }
  assert.ok(comparison.isDone);
  assert.deepEqual(scanned, [{ partition: 0, first: 0, last: LEAVES_PER_PARTITION - 1 }]);
});
