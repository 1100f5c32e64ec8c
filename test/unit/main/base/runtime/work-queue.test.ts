import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Progress, repeat, WorkQueue, type WorkQueueInit } from '../../../../../main/base/runtime/work-queue.ts';
import { testScope, VirtualClock } from '../../../../virtual-time.ts';

/** A task's id is its first letter. `runs` lists each task with its time. */
function queueOf(run: WorkQueueInit<string>['run'], init: Partial<WorkQueueInit<string>> = {}) {
  const clock = new VirtualClock();
  const scope = testScope(clock);
  const runs: string[] = [];
  const queue = new WorkQueue<string>(scope, {
    idOf: (task) => task.charAt(0),
    merge: (earlier, later) => earlier + later.slice(1),
    backoff: { firstMs: 100, maxMs: 300 },
    failure: 'failed',
    run: (task, signal) => (runs.push(`${task}@${clock.nowMs()}`), run(task, signal)),
    ...init,
  });
  return { clock, scope, queue, runs };
}

test('a burst runs once, and new changes do not postpone it', async () => {
  const { clock, queue, runs } = queueOf(() => Promise.resolve('done'), { delayMs: 50, waitingMax: 2 });
  queue.add('a1');
  await clock.advance(30);
  for (const task of ['a2', 'b1', 'c1']) queue.add(task);
  await clock.advance(1_000);
  assert.deepEqual([runs, queue.size], [['a12@50', 'b1@80'], 0]);
});

test('a failing task backs off, warns once and does not block others', async () => {
  const { clock, scope, queue, runs } = queueOf((task) =>
    task === 'a' ? Promise.reject(new Error('offline')) : Promise.resolve('done'),
  );
  queue.add('a');
  queue.add('b');
  await clock.advance(950);
  assert.deepEqual(scope.warnings, ['failed']);
  queue.retryNow();
  await clock.advance(100);
  assert.deepEqual(runs, ['a@0', 'b@0', 'a@100', 'a@300', 'a@600', 'a@900', 'a@950', 'a@1050']);
});

test('a task that is added while it runs follows, with what failed', async () => {
  const results: Progress[] = [{ retryMs: 500 }, { retryMs: 70 }, 'done'];
  const { clock, queue, runs } = queueOf(async () => {
    await clock.sleep(10);
    return results.shift() ?? 'done';
  });
  queue.add('a1');
  await clock.advance(5);
  queue.add('a2');
  assert.deepEqual([queue.size, queue.has('a')], [1, true]);
  await clock.advance(1_000);
  assert.deepEqual(runs, ['a1@0', 'a12@10', 'a12@90']);
});

test('stopping interrupts the running task and drops the rest', async () => {
  const { clock, scope, queue, runs } = queueOf((_, signal) => clock.sleep(60_000, signal).then(() => 'retry'));
  queue.add('a');
  queue.add('b');
  queue.add('c', 500);
  await clock.advance(1);
  await scope.stop();
  queue.add('d');
  assert.deepEqual([runs, queue.size, queue.isBusy, clock.pending], [['a@0'], 0, false, 0]);
});

test('a repeated pass rests after a success or a failure, and does not delay the stop', async () => {
  const clock = new VirtualClock();
  const scope = testScope(clock);
  const runs: number[] = [];
  repeat(scope, { firstMs: 10, restMs: 100, failure: 'failed' }, async () => {
    runs.push(clock.nowMs());
    if (runs.length === 2) throw new Error('a bug');
    await clock.sleep(runs.length === 1 ? 5 : Infinity);
  });
  await clock.advance(1_000);
  await scope.stop();
  assert.deepEqual([runs, scope.warnings], [[10, 115, 215], ['failed']]);
});
