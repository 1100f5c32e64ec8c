import assert from 'node:assert/strict';
import { getEventListeners } from 'node:events';
import { test } from 'node:test';
import { KeyOrder } from '../../../../../main/base/engine/key-order.ts';
import { VirtualClock } from '../../../../virtual-time.ts';

const NAME = { bucket: 'b', key: 'k' };

/** Logs each update's id with the time of its turn. An update reserves the key if it may. */
function openQueue() {
  const [order, clock] = [new KeyOrder(), new VirtualClock()];
  const turns: string[] = [];
  const send = (writeId: string, signal?: AbortSignal): void =>
    void order.runReserving(NAME, { writeId, clock, reserveMs: 500, signal }, async (reserve) => {
      turns.push(`${writeId}@${clock.nowMs()}`);
      reserve?.();
    });
  return { clock, turns, send };
}

test('updates of a key run in turn, also after a failure', async () => {
  const order = new KeyOrder();
  const steps: string[] = [];
  const update = (id: string) =>
    order.run(NAME, async () => {
      steps.push(`${id} reads`);
      await Promise.resolve();
      if (id === 'a') throw new Error('The disk is full.');
      steps.push(`${id} writes`);
    });
  await Promise.allSettled([...'abc'].map(update));
  assert.deepEqual(steps, ['a reads', 'b reads', 'b writes', 'c reads', 'c writes']);
});

test('the repeat of a write takes its reservation, and each waiting write gets one', async () => {
  const { clock, turns, send } = openQueue();
  const { signal } = new AbortController();
  for (const id of 'ab') send(id, signal);
  for (const id of 'ab') {
    await clock.advance(400);
    send(id, signal);
  }
  await clock.advance(0);
  assert.deepEqual(turns, ['a@0', 'a@400', 'b@400', 'b@800']);
  assert.deepEqual([clock.pending, getEventListeners(signal, 'abort')], [0, []]);
});

test('the updates that waited for an unused reservation get none', async () => {
  const { clock, turns, send } = openQueue();
  for (const id of 'abc') send(id);
  await clock.advance(600);
  for (const id of 'de') send(id);
  await clock.advance(5_000);
  assert.deepEqual(turns, ['a@0', 'b@500', 'c@500', 'd@600', 'e@1100']);
});

test('a prompt repeat may reserve the key after one lapse, but not after two', async () => {
  const { clock, turns, send } = openQueue();
  for (const id of 'abcd') send(id);
  await clock.advance(600);
  for (const id of 'abcd') send(id);
  await clock.advance(5_000);
  assert.deepEqual(turns.slice(4), ['a@600', 'b@1100', 'c@1600', 'd@1600']);
  assert.equal(clock.pending, 0);
});

test('a caller that has gone holds no reservation', async () => {
  const { clock, turns, send } = openQueue();
  const caller = new AbortController();
  send('gone', AbortSignal.abort());
  send('leaves', caller.signal);
  send('next');
  await clock.advance(100);
  caller.abort();
  await clock.advance(0);
  assert.deepEqual(turns, ['gone@0', 'leaves@0', 'next@100']);
});
