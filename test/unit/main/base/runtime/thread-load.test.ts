import assert from 'node:assert/strict';
import { test } from 'node:test';
import { watchThreadLoad } from '../../../../../main/base/runtime/thread-load.ts';

test('the load is the thread’s share of the time since the previous call', (t) => {
  let [nowMs, usage] = [5_000, { user: 900_000, system: 100_000 }];
  t.mock.method(performance, 'now', () => nowMs);
  t.mock.method(process, 'threadCpuUsage', () => usage);
  const readLoad = watchThreadLoad();
  assert.equal(readLoad(), 0, 'no time has passed');
  [nowMs, usage] = [5_100, { user: 930_000, system: 120_000 }];
  assert.equal(readLoad(), 0.5);
  nowMs = 5_200;
  assert.equal(readLoad(), 0);
});
