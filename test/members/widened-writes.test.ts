/** Writes whose context the member widens. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Params } from '../../main/contract/index.ts';
import { REPLACED_MAX } from '../../p2p/index.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'carts';
const TEXT = { encoding: 'utf8', contentType: 'text/plain' } as const;
const put = (device: Device, key: string, value: string, options: Partial<Params<'put'>> = {}) =>
  device.call('put', { bucket, key, value, ...TEXT, widen: true, ...options });
const stored = async (device: Device, key: string, r: 'one' | 'quorum' = 'quorum') =>
  (await device.call('get', { bucket, key, r })).siblings.map(({ value }) => value).toSorted();

test('widened writes replace each other in turn, but a repeated one replaces no later write', async (t) => {
  const { ada, ben } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan'], { partitions: 8 });
  // Each member has keys that it does not own.
  for (const key of 'abcdefgh') {
    const [{ context }] = await Promise.all([put(ada, key, '1'), put(ada, key, '2', { writeId: 'second' })]);
    assert.deepEqual(await stored(ben, key), ['2']);
    await Promise.all([put(ada, key, '3', { context }), ada.call('delete', { bucket, key, context, widen: true })]);
    assert.deepEqual(await stored(ben, key), [null]);
    await put(ada, key, '4', { context });
    await put(ada, key, '2', { writeId: 'second' });
    assert.deepEqual(await stored(ben, key), ['4']);
  }

  await put(ben, 'a', 'retried', { writeId: 'retried', failover: 1 });
  assert.deepEqual(await stored(ben, 'a'), ['4', 'retried']);
  for (let count = 0; count <= 2 * REPLACED_MAX; count += 1) await put(ben, 'a', 'later');
  // A hung member wakes, and runs the first attempt.
  await put(ada, 'a', 'retried', { writeId: 'retried' });
  assert.deepEqual(await stored(ben, 'a'), ['later']);

  // A proxy delays a first attempt until its retry at the same member is forgotten.
  const delayed = { context: (await put(ada, 'd', 'read')).context, writeId: 'delayed' };
  let latest = await put(ada, 'd', 'delayed', { ...delayed, widen: false });
  for (let count = 0; count <= REPLACED_MAX; count += 1)
    latest = await put(ada, 'd', 'later', { context: latest.context, writeId: `later${count}` });
  await put(ada, 'd', 'delayed', delayed);
  assert.deepEqual(await stored(ben, 'd'), ['delayed', 'later']);

  const { context } = await put(ada, 'b', '5');
  await assert.rejects(put(ada, 'c', '5', { context }), { code: 'CONTEXT_MISMATCH' });
  await assert.rejects(put(ada, 'c', '5', { ifAbsent: true }), { code: 'PRECONDITION_FAILED' });
});

// @tier ci, portable
test('a write that waits beyond its time limit replaces no later write', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'cleo'], { partitions: 8 });
  const { context } = await put(ada, 'a', 'first', { w: 'all' });
  const delay = (delayMs: number) => team.network.shape('ada', { bytesPerSecond: 1e9, delayMs, queueMs: 100 });
  delay(30_000);
  const options = { bucket, key: 'a', ...TEXT, context, widen: true, timeoutMs: 1_000 };
  const stalled = Promise.allSettled(
    ['1', '2', '3', '4'].map((value) => ada.member.dispatch.call('put', { ...options, value })),
  );
  await team.pass(3_500);
  await put(ben, 'a', 'later', { context });
  await team.pass(1_000);
  delay(1);
  await team.pass(15_000);
  await stalled;
  assert.ok((await stored(ben, 'a')).includes('later'));
});

// @tier ci, portable
test('widening uses the quorums of its call, and never narrows a context', async (t) => {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo'], { partitions: 8 });
  for (const key of 'ab') await put(ada, key, 'first', { w: 'all' });
  await team.separate([ada], [ben, cleo]);
  for (const options of [{ w: 'any' }, { fallback: true }, { r: 'one', w: 'one' }] as const) {
    await Promise.all([put(ada, 'a', '1', options), put(ada, 'a', '2', options)]);
    assert.deepEqual(await stored(ada, 'a', 'one'), ['2']);
  }
  await put(ada, 'a', '3', { r: 'all', w: 'any' });
  assert.deepEqual(await stored(ada, 'a', 'one'), ['2', '3']);

  const { context } = await put(ben, 'b', 'unknown to ada');
  await put(ada, 'b', 'last', { context, w: 'any' });
  await team.heal();
  await team.until(async () => (await stored(ben, 'b')).includes('last'));
  assert.deepEqual(await stored(ben, 'b'), ['last']);
});
