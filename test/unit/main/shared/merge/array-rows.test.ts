import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mergeOrder } from '../../../../../main/shared/merge/array-rows.ts';

test('merging the order of many rows is fast', () => {
  const base = Array.from({ length: 100_000 }, (_, number) => `row ${number}`);
  const [without, longer] = [base.filter((_, index) => index % 10 > 0), [...base, 'last']];
  const startMs = performance.now();
  assert.deepEqual(mergeOrder(base, [without, longer, base]), longer);
  const tookMs = performance.now() - startMs;
  assert.ok(tookMs < 2_000, `${tookMs} ms`);
});
