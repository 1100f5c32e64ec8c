import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startTicker } from '../../../main/base/runtime/ticker.ts';
import { testScope, VirtualClock } from '../../virtual-time.ts';

function start(idleMs = Infinity) {
  const clock = new VirtualClock();
  const ticks: number[] = [];
  const ticker = startTicker(testScope(clock), { intervalMs: 100, idleMs, tick: () => ticks.push(clock.nowMs()) });
  return { clock, ticks, ticker };
}

test('requests share the tick that a periodic timer would have fired next', async () => {
  const { clock, ticks, ticker } = start();
  await clock.advance(1_030);
  for (const delayMs of [500, 0, 20]) ticker.request(delayMs);
  await clock.advance(1_000);
  for (const delayMs of [250, 700, Infinity]) ticker.request(delayMs);
  await clock.advance(1_000);
  assert.deepEqual([ticks, clock.pending], [[100, 1_100, 2_300], 0]);
});

test('idle ticks continue until the ticker stops', async () => {
  const { clock, ticks, ticker } = start(1_000);
  await clock.advance(2_500);
  ticker.stop();
  ticker.request();
  assert.deepEqual([ticks, clock.pending], [[100, 1_100, 2_100], 0]);
});
