import assert from 'node:assert/strict';
import { test } from 'node:test';
import { within } from '../../../../../main/base/runtime/clock.ts';
import { testScope, VirtualClock } from '../../../../virtual-time.ts';

test('a scope stops in reverse order, once, despite a failure', async () => {
  const scope = testScope();
  const order: string[] = [];
  scope.onStop(() => void order.push('first'));
  scope.child().onStop(() => void order.push('child'));
  scope.onStop(() => Promise.reject(new Error('stuck')));
  scope.onStop(() => void order.push(`last ${scope.signal.aborted}`));
  await Promise.all([scope.stop(), scope.stop()]);
  scope.onStop(() => void order.push('late'));
  assert.deepEqual([order, scope.warnings.length], [['last true', 'child', 'first', 'late'], 1]);
});

test('a failed start stops what has started', async () => {
  let isStopped = false;
  const started = testScope().start((scope) => {
    scope.onStop(() => void (isStopped = true));
    throw new Error('no port');
  });
  await assert.rejects(started, /no port/);
  assert.ok(isStopped);
});

test('timers end with their scope', async () => {
  const clock = new VirtualClock();
  const scope = testScope(clock);
  const fired: number[] = [];
  scope.every(100, () => fired.push(clock.nowMs()), 10);
  scope.after(50, () => fired.push(clock.nowMs()));
  scope.after(500, () => fired.push(clock.nowMs()));
  await clock.advance(250);
  await scope.stop();
  assert.deepEqual([fired, clock.pending], [[10, 50, 110, 210], 0]);
});

test('a bounded wait gives the result or nothing, and leaves no timer', async () => {
  const clock = new VirtualClock();
  assert.deepEqual([await within(clock, 100, Promise.resolve(7)), clock.pending], [7, 0]);
  const late = within(clock, 100, new Promise(() => undefined));
  await clock.advance(100);
  assert.equal(await late, undefined);
});
