// @tier ci, portable
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mergeOrder } from '../../../../../main/shared/merge/array-rows.ts';

test('merging the order of many rows is fast', () => {
  const base = Array.from({ length: 100_000 }, (_, number) => `row ${number}`);
  const [without, longer] = [base.filter((_, index) => index % 10 > 0), [...base, 'last']];
  const start = process.cpuUsage();
  assert.deepEqual(mergeOrder(base, [without, longer, base]), longer);
  // A quadratic algorithm would need minutes. CPU time does not depend on the machine's load.
  const cpuMs = process.cpuUsage(start).user / 1_000;
  assert.ok(cpuMs < 5_000, `the merge took ${cpuMs} ms of CPU time`);
});
