import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SerialQueue } from '../../../../main/shared/serial-queue.ts';

test('a task starts when the previous one has ended, also after a failure', async () => {
  const queue = new SerialQueue();
  const gate = Promise.withResolvers<void>();
  const started: string[] = [];
  const first = queue.run(() => (started.push('first'), gate.promise));
  const second = queue.run(() => Promise.resolve(started.push('second')));
  await new Promise(setImmediate);
  assert.deepEqual(started, ['first']);
  gate.reject(new Error('expected'));
  await assert.rejects(first, /expected/);
  await queue.settled();
  assert.deepEqual(started, ['first', 'second']);
  assert.equal(await second, 2);
});
