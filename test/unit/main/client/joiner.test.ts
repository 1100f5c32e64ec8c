/** Concurrent calls of the client, against the member's routes and a dispatcher that answers when the test says so. */
import assert from 'node:assert/strict';
import type { IncomingMessage } from 'node:http';
import { test, type TestContext } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { connect } from '../../../../main/client/index.ts';
import { Joiner } from '../../../../main/client/joiner.ts';
import { ApiError } from '../../../../main/contract/api-error.ts';
import { startHttp } from '../../../../main/server/api/http/http-server.ts';
import { soon } from '../../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../../patience.ts';
import { VirtualClock } from '../../../virtual-time.ts';

interface Held {
  readonly key: string;
  readonly writeId: string;
  /** Succeeds with the key as its context, or fails. */
  end(error?: Error): void;
}

async function setUp(t: TestContext, read?: () => Promise<unknown>) {
  const held: Held[] = [];
  const requests: IncomingMessage[] = [];
  const logged: unknown[] = [];
  const write = (params: Held) =>
    new Promise((resolve, reject) => {
      held.push({ ...params, end: (error) => (error ? reject(error) : resolve({ context: params.key })) });
    });
  const server = await startHttp({
    dispatch: {
      read,
      write,
      call: async () => ({}),
      require: () => undefined,
      onEvent: () => () => undefined,
    } as never,
    backend: {} as never,
    serveFile: () => undefined as never,
    listen: { host: '127.0.0.1', port: 0 },
    guard: () => ({ checkSource: (one: IncomingMessage) => requests.push(one), checkToken: () => undefined }) as never,
    onUnexpected: (error) => logged.push(error),
  });
  const client = await connect({ url: server.address, token: 'token' });
  t.after(() => {
    client.close();
    return server.stop();
  });
  requests.length = 0;
  const arrived = (count: number) => soon(async () => assert.equal(held.length, count));
  return { client, bucket: client.bucket('b'), held, requests, logged, arrived };
}

test('a lone call is sent singly, before the event loop continues', async () => {
  let hasTurned = false;
  setImmediate(() => (hasTurned = true));
  const joiner = new Joiner({ json: async () => hasTurned, acquireSocket: () => undefined } as never);
  assert.equal(await joiner.json({ path: ['buckets', 'b', 'keys', 'k'] }, new AbortController().signal), false);
});

test('a request declines the base if none of its callers can see it', TIMEOUT, async (t) => {
  const { bucket, held, requests, arrived } = await setUp(t, () => Promise.reject(new ApiError('NOT_FOUND', 'none')));
  const urlsOf = async (...calls: readonly Promise<unknown>[]) => {
    await Promise.allSettled(calls);
    return requests.splice(0).map(({ url }) => url?.replace('/v1/buckets/b/', ''));
  };
  const resolve = (): undefined => undefined;
  assert.deepEqual(await urlsOf(bucket.get('a')), ['keys/a?base=false']);
  assert.deepEqual(await urlsOf(bucket.update('a', resolve)), ['keys/a?base=false']);
  assert.deepEqual(await urlsOf(bucket.batch({ gets: ['a'] })), ['batch?base=false']);
  assert.deepEqual(await urlsOf(bucket.get('a', { resolve })), ['keys/a']);
  assert.deepEqual(await urlsOf(bucket.get('a'), bucket.read('b')), ['joined']);
  const calls = [bucket.put('c', 1), bucket.get('a'), bucket.read('b', { base: false })];
  await arrived(1);
  held[0]!.end();
  assert.deepEqual(await urlsOf(...calls), ['joined?base=false']);
});

test('a slow, failed or aborted call does not affect the others in its request', TIMEOUT, async (t) => {
  const { bucket, held, requests, logged, arrived } = await setUp(t);
  const stop = new AbortController();
  const [slow, fast, bug, busy] = ['slow', 'fast', 'bug', 'busy'].map((key) => bucket.put(key, 1, { retryForMs: 0 }));
  const aborted = bucket.put('aborted', 1, { signal: stop.signal });
  await arrived(5);
  assert.equal(requests.length, 1);
  stop.abort(new Error('enough'));
  await assert.rejects(aborted, /enough/);
  held[2]!.end(new Error('a bug'));
  await assert.rejects(bug!, { code: 'INTERNAL', status: 500, writeId: held[2]!.writeId });
  held[3]!.end(new ApiError('OVERLOADED', 'Busy.'));
  await assert.rejects(busy!, { status: 429, retryAfterMs: 1_000, writeId: held[3]!.writeId });
  held[1]!.end();
  assert.equal((await fast!).context, 'fast');
  held[0]!.end();
  assert.equal((await slow!).context, 'slow');
  await soon(async () => assert.ok(requests[0]!.socket.destroyed));
  held[4]!.end();
  await soon(async () => assert.match(String(logged), /a bug/));
});

test('after a lost connection, each unanswered call follows its own retry limit', TIMEOUT, async (t) => {
  const { bucket, held, requests, arrived } = await setUp(t);
  const [done, retried, once] = [bucket.put('a', 1), bucket.put('b', 1), bucket.put('c', 1, { retryForMs: 0 })];
  await arrived(3);
  held[0]!.end();
  await done;
  requests[0]!.socket.destroy();
  await assert.rejects(once, { code: 'NO_CONNECTION' });
  await arrived(4);
  assert.equal(held[3]!.writeId, held[1]!.writeId);
  held[3]!.end();
  await retried;
});

test('64 calls run at a time, and a call aborted while it waits is never sent', TIMEOUT, async (t) => {
  const { client, bucket, held, requests, arrived } = await setUp(t);
  const stop = new AbortController();
  const calls = Array.from({ length: 67 }, (_, at) =>
    bucket.put(`${at}`, 1, { signal: at === 64 ? stop.signal : undefined }).catch((error: unknown) => error),
  );
  await arrived(64);
  assert.equal(requests.length, 1);
  stop.abort();
  held[0]!.end();
  await arrived(65);
  assert.equal(held[64]!.key, '65');
  client.close();
  for (const at of [1, 65, 66]) assert.match(String(await calls[at]), /closed/);
});

test('writes of one key wait for each other, but their timeouts do not add up', TIMEOUT, async (t) => {
  const { bucket, held, arrived } = await setUp(t);
  const stop = new AbortController();
  const put = (key: string, writeId: string, signal?: AbortSignal) =>
    bucket.put(key, 1, { context: '', writeId, signal, retryForMs: 0 }).catch(() => undefined);
  const calls = [put('é', 'a'), put('é', 'b', stop.signal), put('e\u0301', 'c'), put('é', 'd'), put('é', 'e')];
  stop.abort();
  await calls[1];
  void put('other', 'x');
  await arrived(2);
  held[0]!.end(new ApiError('BAD_REQUEST', 'Bad.'));
  await arrived(3);
  held[2]!.end(new ApiError('QUORUM_UNREACHABLE', 'Late.'));
  await arrived(5);
  assert.equal(held.map(({ writeId }) => writeId).join(''), 'axcde');
});

test('writes of one key keep their order through retries', TIMEOUT, async (t) => {
  const { bucket, held, requests, arrived } = await setUp(t);
  const ids = [...'abcde'];
  const calls = Promise.all(ids.map((writeId) => bucket.put('key', 1, { context: '', writeId })));
  calls.catch(() => undefined);
  const reached = (count: number) => soon(async () => assert.ok(held.length >= count));
  await arrived(1);
  requests[0]!.socket.destroy();
  await reached(2);
  held[1]!.end();
  await reached(3);
  held[2]!.end(new ApiError('QUORUM_UNREACHABLE', 'Late.'));
  for (let at = 3; at < 7; at += 1) {
    await reached(at + 1);
    held[at]!.end();
  }
  assert.equal(held.map(({ writeId }) => writeId).join(''), 'aabbcde');
  await calls;
});

test('behind a failing write, a read starts at once, and a write when its retries are over', TIMEOUT, async (t) => {
  const found = { context: 'c', siblings: [] };
  const { bucket, held, arrived } = await setUp(t, async () => ({ outcome: found, result: async () => found }));
  void bucket.put('key', 1, { context: '', writeId: 'a', retryForMs: Infinity }).catch(() => undefined);
  const second = bucket.put('key', 1, { context: '', writeId: 'b', retryForMs: 200 });
  const read = bucket.read('key');
  await arrived(1);
  held[0]!.end(new ApiError('QUORUM_UNREACHABLE', 'Late.'));
  await read;
  await arrived(3);
  held.find(({ writeId }) => writeId === 'b')!.end(new ApiError('QUORUM_UNREACHABLE', 'Late.'));
  await assert.rejects(second, { code: 'QUORUM_UNREACHABLE', writeId: 'b' });
});

test('a call waits for earlier calls of its key no longer than its own timeout', TIMEOUT, async (t) => {
  const { bucket, held, arrived } = await setUp(t);
  for (const options of [{ writeId: 'a' }, { writeId: 'b' }, { writeId: 'c', timeoutMs: 1 }])
    void bucket.put('key', 1, { context: '', ...options }).catch(() => undefined);
  await arrived(2);
  assert.deepEqual(new Set(held.map(({ writeId }) => writeId)), new Set('ac'));
  for (const call of held) call.end();
  await arrived(3);
});

test('a joined call may take longer than the idle timeout after another has been answered', TIMEOUT, async (t) => {
  const { bucket, held, requests, arrived } = await setUp(t);
  const [fast, slow] = ['fast', 'slow'].map((key) => bucket.put(key, 1, { retryForMs: 0 }));
  await arrived(2);
  held[0]!.end();
  await fast;
  await new Promise<void>((resolve) => requests[0]!.socket.setTimeout(1, resolve));
  held[1]!.end();
  await slow;
});

test('a group collects calls until it is idle, half a request is ready, or its running calls are slow', async () => {
  const clock = new VirtualClock();
  const sent: ((line: unknown) => void)[] = [];
  const send = (_: unknown, __: unknown, receive: (line: unknown) => void) => new Promise(() => sent.push(receive));
  const joiner = new Joiner({ json: send, joined: send, acquireSocket: () => undefined } as never, clock);
  const { signal } = new AbortController();
  const requestsAfter = async (calls: number, bucket = 'b'): Promise<number> => {
    for (let at = 0; at < calls; at += 1) void joiner.json({ path: ['buckets', bucket, 'keys', 'k'] }, signal);
    await nextTurn();
    return sent.length;
  };
  assert.equal(await requestsAfter(2), 1);
  sent[0]!({ index: 0, status: 200 });
  assert.equal(await requestsAfter(3), 1);
  sent[0]!({ index: 1, status: 200 });
  assert.equal(await requestsAfter(0), 2);
  assert.equal(await requestsAfter(1), 2);
  await clock.advance(5);
  assert.equal(await requestsAfter(0), 3);
  await clock.advance(5);
  assert.equal(await requestsAfter(2), 3);
  assert.equal(await requestsAfter(1, 'other'), 4);
  sent[1]!({ index: 0, status: 200 });
  assert.equal(await requestsAfter(0), 5);
  assert.equal(await requestsAfter(31), 5);
  assert.equal(await requestsAfter(1), 6);
  assert.equal(await requestsAfter(1), 6);
  await clock.advance(50);
  assert.equal(await requestsAfter(0), 7);
});

test('reads that do not fit into the buffer of a response are repeated singly', TIMEOUT, async (t) => {
  const value = 'x'.repeat(2 ** 20);
  const found = { context: 'c', siblings: [{ value, encoding: 'utf8' }] };
  const { client, requests } = await setUp(t, async () => ({ outcome: { siblings: [] }, result: async () => found }));
  const bucket = client.bucket('b', { as: 'text', retryForMs: 0 });
  const values = await Promise.all(Array.from({ length: 10 }, (_, at) => bucket.get(`${at}`)));
  assert.ok(values.every((one) => one === value));
  assert.deepEqual(
    requests.map(({ method }) => method),
    ['POST', 'GET', 'GET'],
  );
});
