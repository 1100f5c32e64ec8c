import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mapTasks, runTask, type Task, wait } from '../../../../p2p/kernel/task.ts';

type Done = (result: number) => void;

function* sum(count: number, start: (done: Done) => void): Task<number> {
  let total = 0;
  for (let index = 0; index < count; index += 1) total += yield* wait(start);
  return total;
}

test('synchronous callbacks do not grow the stack', () => {
  const results: number[] = [];
  runTask(
    sum(100_000, (done) => done(1)),
    (total) => results.push(total),
  );
  assert.deepEqual(results, [100_000]);
});

test('a callback resumes its task only once', () => {
  const pending: Done[] = [];
  const results: number[] = [];
  runTask(
    sum(2, (done) => pending.push(done)),
    (total) => results.push(total),
  );
  pending[0]?.(1);
  pending[0]?.(10);
  pending[1]?.(100);
  assert.deepEqual(results, [101]);
});

test('concurrent tasks keep their limit and their order', () => {
  const pending: Done[] = [];
  const results: number[] = [];
  runTask(
    mapTasks([0, 1, 2], 2, () => wait<number>((done) => pending.push(done))),
    (all) => results.push(...all),
  );
  assert.equal(pending.length, 2);
  for (const index of [1, 2, 0]) pending[index]?.(index);
  assert.deepEqual(results, [0, 1, 2]);
});
