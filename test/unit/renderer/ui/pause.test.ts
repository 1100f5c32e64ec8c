import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pausableInterval, pausableTimeout, setPaused } from '../../../../renderer/ui/pause.ts';

test('timers that are due during a pause run once at its end, unless they were cancelled', (t) => {
  t.mock.timers.enable({ apis: ['setTimeout', 'setInterval'] });
  const runs: string[] = [];
  t.after(pausableInterval((wasPaused) => void runs.push(wasPaused ? 'late tick' : 'tick'), 10));
  pausableTimeout(() => void runs.push('timeout'), 15);
  const cancels = [pausableInterval, pausableTimeout].map((start) => start(() => void runs.push('cancelled'), 10));
  setPaused(true);
  t.mock.timers.tick(100);
  runs.push('shown');
  for (const cancel of cancels) cancel();
  setPaused(false);
  t.mock.timers.tick(10);
  assert.deepEqual(runs, ['shown', 'late tick', 'timeout', 'tick']);
});
