/** Which calls leave a paused member, against servers that answer every read with their own name. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { describe, test, type TestContext } from 'node:test';
import { connect, type ConnectOptions } from '../../../../main/client/index.ts';
import { soon } from '../../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../../patience.ts';

const SETTINGS: Readonly<Record<string, object>> = { r1: { r: 1 }, w1: { w: 'one' }, n5: { n: 5, r: 2 } };

async function serve(t: TestContext, token: string) {
  let pause: PromiseWithResolvers<void> | undefined;
  const writes: string[] = [];
  const paths: string[] = [];
  const answer = (method: string, key: string) => {
    if (method !== 'GET') writes.push(key);
    if (key === 'missing') return { status: 404, code: 'NOT_FOUND' };
    if (key === 'refused' && token !== 'a') return { status: 403, code: 'FORBIDDEN' };
    const siblings = [{ value: JSON.stringify(token), encoding: 'utf8' }];
    const needed = key === 'one-copy' ? 1 : 2;
    const copies = [{ role: 'primary' }, { role: key === 'hinted' ? 'fallback' : 'primary' }];
    return { status: 200, context: 'c', siblings, needed, copies, ...(key === 'stale' && { maybeStale: true }) };
  };
  const respond = (method: string, path: string, sent: string): (object & { status?: number })[] => {
    const [bucket = '', route, key = ''] = path.split('/').slice(3);
    const { gets = [], calls = [] }: { gets?: string[]; calls?: { method: string; key: string }[] } =
      method === 'POST' ? JSON.parse(sent) : {};
    if (route === 'keys') return [answer(method, key)];
    if (route === 'joined')
      return calls.map((call) => answer(call.method, call.key)).map((body, index) => ({ ...body, index, body }));
    const settings = { n: 3, r: 'quorum', w: 'quorum', ...SETTINGS[bucket] };
    const body = { status: 200, teamId: 'ours', ...settings, gets: gets.map((name) => answer('GET', name)) };
    return [body];
  };
  const server = createServer((request, response) => {
    const [path = ''] = (request.url ?? '').split('?');
    paths.push(path);
    void Promise.all([text(request), pause?.promise]).then(([sent]) => {
      const lines = respond(request.method ?? '', path, sent);
      response.writeHead(path.endsWith('/joined') ? 200 : (lines[0]?.status ?? 200));
      return response.end(lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close().closeAllConnections());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { url, token, writes, paths, pause: () => (pause = Promise.withResolvers()).resolve };
}

async function setUp(t: TestContext, options: ConnectOptions = {}) {
  const [a, b, c] = [await serve(t, 'a'), await serve(t, 'b'), await serve(t, 'c')];
  const client = await connect({ members: [a, b, c], ...options });
  t.after(() => client.close());
  return { a, b, client, bucket: client.bucket<string>('b') };
}

describe('while the member in use is paused', { concurrency: true }, () => {
  test('quorum reads use the next member, and then return', TIMEOUT, async (t) => {
    const { a, client, bucket } = await setUp(t);
    const resume = a.pause();
    assert.deepEqual(await Promise.all(['x', 'y', 'missing'].map((key) => bucket.get(key))), ['b', 'b', undefined]);
    assert.equal(await bucket.get('later'), 'b');
    assert.equal(await client.bucket('r1').get('k', { r: 2 }), 'b');
    const { gets } = await bucket.batch({ gets: ['k', 'missing'] });
    assert.deepEqual(
      gets.map((get) => get.ok && get.value),
      ['b', undefined],
    );
    assert.doesNotMatch(a.paths.join(), /later|batch/);
    resume();
    await soon(async () => assert.equal(await bucket.get('k'), 'a'));
  });

  test('writes, and reads that could miss a write, wait', TIMEOUT, async (t) => {
    const { a, b, client, bucket } = await setUp(t);
    await client.session().bucket('weak').put('k', 1, { w: 1 });
    await bucket.put('one-copy', 'v', { fallback: true });
    await bucket.put('hinted', 'v');
    const resume = a.pause();
    const writing = bucket.put('written', 'v', { ifAbsent: true });
    const reads = [
      ...['r1', 'w1', 'n5', 'weak'].map((name) => client.bucket(name).get('k')),
      ...['written', 'stale', 'refused', 'one-copy', 'hinted'].map((key) => bucket.get(key, { allowStale: true })),
      bucket.get('k', { r: 'one' }),
      bucket.get('k', { ownCopy: true }),
      bucket.update('updated', (value = '') => value),
      ...['stale', 'hinted'].map((key) =>
        bucket.batch({ gets: ['k', key] }, { allowStale: true }).then(({ gets: [get] }) => get?.ok && get.value),
      ),
    ];
    for (const key of ['x', 'y', 'z']) assert.equal(await bucket.get(key), 'b');
    resume();
    await writing;
    assert.deepEqual(
      await Promise.all(reads),
      reads.map(() => 'a'),
    );
    assert.deepEqual(b.writes, []);
  });

  test('a read skips a second paused member, and can be aborted', TIMEOUT, async (t) => {
    const { a, b, bucket } = await setUp(t);
    a.pause();
    b.pause();
    assert.equal(await bucket.get('k'), 'c');
    const abort = new AbortController();
    const reading = bucket.get('stale', { signal: abort.signal });
    abort.abort();
    await assert.rejects(reading, { name: 'AbortError' });
  });

  test('fastFailover moves writes before a default client does', TIMEOUT, async (t) => {
    const [slow, fast] = [await setUp(t), await setUp(t, { fastFailover: true })];
    const resume = slow.a.pause();
    fast.a.pause();
    const waiting = slow.bucket.put('k', 'v', { ifAbsent: true });
    await fast.bucket.put('k', 'v', { ifAbsent: true });
    resume();
    await waiting;
    assert.deepEqual([slow.b.writes, fast.b.writes], [[], ['k']]);
  });
});
