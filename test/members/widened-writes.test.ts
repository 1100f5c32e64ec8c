/** Writes for which the member offers a wider context. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ApiError } from '../../main/contract/api-error.ts';
import type { Params } from '../../main/contract/index.ts';
import { REPLACED_MAX } from '../../p2p/index.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'carts';
const TEXT = { encoding: 'utf8', contentType: 'text/plain' } as const;
const REFUSED = { code: 'PRECONDITION_FAILED' };
type Options = Partial<Params<'put'>>;

const put = (device: Device, key: string, value: string, options: Options = {}) =>
  device.call('put', { bucket, key, value, ...TEXT, widen: true, ...options });
function offeredContext(error: unknown): string {
  assert.ok(error instanceof ApiError && error.facts.context !== undefined, String(error));
  return error.facts.context;
}
/** Sends a refused write once more, with the offered context. */
const overwrite = (device: Device, key: string, value: string, options: Options = {}) =>
  put(device, key, value, options).catch((error: unknown) =>
    put(device, key, value, { ...options, context: offeredContext(error) }),
  );
const stored = async (device: Device, key: string, r: 'one' | 'quorum' = 'quorum') =>
  (await device.call('get', { bucket, key, r })).siblings.map(({ value }) => value).toSorted();

test('widened writes replace each other in turn, but a repeated one replaces no later write', async (t) => {
  const { ada, ben } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan'], { partitions: 8 });
  // Each member has keys that it does not own.
  for (const key of 'abcdefgh') {
    const [{ context }] = await Promise.all([put(ada, key, '1'), overwrite(ada, key, '2', { writeId: 'second' })]);
    assert.deepEqual(await stored(ben, key), ['2']);
    await overwrite(ada, key, '3', { context });
    await put(ada, key, '2', { writeId: 'second' });
    assert.deepEqual(await stored(ben, key), ['3']);
  }

  const { context } = await overwrite(ada, 'b', '5');
  await assert.rejects(put(ada, 'c', '5', { context }), { code: 'CONTEXT_MISMATCH' });
  await assert.rejects(put(ada, 'c', '5', { ifAbsent: true }), REFUSED);
});

test('a refused write reserves its key for a while, so a faster client cannot starve it', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'cleo'], { partitions: 8 });
  const offeredTo = (writeId: string) =>
    put(ada, 'a', writeId, { writeId }).then(() => assert.fail('the write must be refused'), offeredContext);
  await put(ada, 'a', 'first');

  const context = await offeredTo('slow');
  const fast = { bucket, key: 'a', value: 'fast', ...TEXT, context, widen: true };
  const overtaking = assert.rejects(ada.member.dispatch.call('put', fast), REFUSED);
  await team.pass(100);
  await put(ada, 'a', 'slow', { context, writeId: 'slow' });
  await team.run(overtaking);
  assert.deepEqual(await stored(ben, 'a'), ['slow']);

  await put(ada, 'a', 'next', { context: await offeredTo('abandoned') });
  assert.deepEqual(await stored(ben, 'a'), ['next']);
});

test('refused writes that are never repeated delay an update once, and not at all if their callers have gone', async (t) => {
  const { team, ada } = await formTeam(t, ['ada', 'ben', 'cleo'], { partitions: 8 });
  await put(ada, 'a', 'first');
  const waitBehindEight = async (signalOf: () => AbortSignal | undefined): Promise<number> => {
    const startMs = team.clock.nowMs();
    const refusals = [...'12345678'].map((value) => {
      const params = { bucket, key: 'a', value, ...TEXT, widen: true, writeId: value };
      return assert.rejects(ada.member.dispatch.call('put', params, undefined, undefined, signalOf()), REFUSED);
    });
    await put(ada, 'a', 'conditional', { ifMatch: '*' });
    await Promise.all(refusals);
    return team.clock.nowMs() - startMs;
  };
  assert.ok((await waitBehindEight(() => undefined)) < 1_000);
  assert.ok((await waitBehindEight(() => AbortSignal.abort())) < 500);
});

test('a client that is too slow for its reservations does not cost the others theirs', async (t) => {
  const { team, ada } = await formTeam(t, ['ada', 'ben', 'cleo'], { partitions: 8 });
  await put(ada, 'a', 'first');
  const ended = new AbortController();
  /** Returns the number of requests that the overwrite took. */
  const overwriteFrom = async (writeId: string, roundTripMs: number): Promise<number> => {
    let context: string | undefined;
    for (let round = 1; round < 32; round += 1) {
      await team.clock.sleep(roundTripMs, ended.signal);
      const params = { bucket, key: 'a', value: writeId, ...TEXT, widen: true, writeId, ...(context && { context }) };
      context = await ada.member.dispatch.call('put', params).then(() => undefined, offeredContext);
      if (context === undefined) return round;
    }
    return 32;
  };
  const others = [0, 600].map(async (roundTripMs) => {
    for (let count = 0; count < 1_000 && !ended.signal.aborted; count += 1) {
      await overwriteFrom(`other-${roundTripMs}-${count}`, roundTripMs);
      await team.clock.sleep(50, ended.signal);
    }
  });
  await team.pass(500);
  const rounds = await team.run(overwriteFrom('near', 200));
  ended.abort();
  await team.run(Promise.all(others));
  assert.ok(rounds <= 3, `${rounds} rounds`);
});

test('a delayed attempt whose client has given up, or has retried, replaces no later write', async (t) => {
  const { ada, ben } = await formTeam(t, ['ada', 'ben', 'cleo'], { partitions: 8 });
  const { context } = await put(ada, 'a', 'read');
  await put(ada, 'a', 'later', { context });
  await assert.rejects(put(ada, 'a', 'abandoned', { context, writeId: 'abandoned' }), REFUSED);
  await assert.rejects(ada.call('delete', { bucket, key: 'a', context, widen: true }), REFUSED);
  assert.deepEqual(await stored(ben, 'a'), ['later']);

  await put(ben, 'a', 'retried', { context, writeId: 'retried', widen: false });
  for (let count = 0; count <= REPLACED_MAX; count += 1) await overwrite(ada, 'a', 'last', { writeId: `last${count}` });
  await assert.rejects(put(ada, 'a', 'retried', { context, writeId: 'retried' }), REFUSED);
  assert.deepEqual(await stored(ben, 'a'), ['last']);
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
  await overwrite(ben, 'a', 'later', { context });
  await team.pass(1_000);
  delay(1);
  await team.pass(15_000);
  await team.run(stalled);
  assert.ok((await stored(ben, 'a')).includes('later'));
});

// @tier ci, portable
test('widening uses the quorums of its call, and never narrows a context', async (t) => {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo'], { partitions: 8 });
  for (const key of 'ab') await put(ada, key, 'first', { w: 'all' });
  await team.separate([ada], [ben, cleo]);
  for (const options of [{ w: 'any' }, { fallback: true }, { r: 'one', w: 'one' }] as const) {
    for (const value of '12') await overwrite(ada, 'a', value, options);
    assert.deepEqual(await stored(ada, 'a', 'one'), ['2']);
  }
  await put(ada, 'a', '3', { r: 'all', w: 'any' });
  assert.deepEqual(await stored(ada, 'a', 'one'), ['2', '3']);

  const { context } = await overwrite(ben, 'b', 'unknown to ada');
  await put(ada, 'b', 'last', { context, w: 'any' });
  await team.heal();
  await team.until(async () => (await stored(ben, 'b')).includes('last'));
  assert.deepEqual(await stored(ben, 'b'), ['last']);
});
