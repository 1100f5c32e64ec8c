import assert from 'node:assert/strict';
import { test } from 'node:test';
import { eachLimit } from '../../../../main/shared/each-limit.ts';

test('each item runs once, within the concurrency limit', async () => {
  const [begun, running]: [number[], Set<number>] = [[], new Set()];
  let most = 0;
  await eachLimit(Array(20).keys(), 3, async (index) => {
    begun.push(index);
    running.add(index);
    most = Math.max(most, running.size);
    for (let turn = index % 4; turn >= 0; turn -= 1) await Promise.resolve();
    running.delete(index);
  });
  assert.deepEqual([begun, most, running.size], [[...Array(20).keys()], 3, 0]);
});

test('no further item starts after a failure', async () => {
  const begun: string[] = [];
  const working = eachLimit(['a', 'b', 'c', 'd'], 2, async (name) => {
    begun.push(name);
    await Promise.resolve();
    if (name === 'a') throw new Error('no room');
  });
  await assert.rejects(working, /no room/);
  assert.deepEqual(begun, ['a', 'b']);
});
