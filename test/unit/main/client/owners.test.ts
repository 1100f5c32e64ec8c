/** Which member gets a call, against servers that answer every read with their own name. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { describe, test, type TestContext } from 'node:test';
import { systemClock } from '../../../../main/base/runtime/clock.ts';
import { connect } from '../../../../main/client/index.ts';
import { partitionOfKey } from '../../../../p2p/ring/position.ts';
import { soon } from '../../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../../patience.ts';
import { VirtualClock } from '../../../virtual-time.ts';

/** Member `a` owns partition 0, `b` owns 1, `b` and `c` own 2, and no listed member owns 3. */
const OWNED = { a: [0], b: [1, 2], c: [2] };
const SETTINGS: Readonly<Record<string, object>> = {
  r1: { r: 1 },
  w1: { w: 'one' },
  sloppy: { sloppy: true },
  lww: { resolution: 'lww' },
  'read-only': { routesWrites: false },
};

type Body = Readonly<Record<string, unknown>> & { readonly status?: number };
type Keyed = readonly { readonly key: string; readonly method?: string }[];

function keysIn(partition: number, bucket = 'b'): string[] {
  const keys = Array.from({ length: 200 }, (_, at) => `é${at}`);
  return keys.filter((key) => partitionOfKey(bucket, key, 4) === partition);
}

async function serve(t: TestContext, name: keyof typeof OWNED) {
  const member = {
    token: name,
    url: '',
    version: '1',
    /** `undefined` for a member of 0.10. */
    owned: OWNED[name] as number[] | undefined,
    /** The answer to every call on a key. */
    refusal: undefined as Body | undefined,
    /** `calls` leaves the checks answered. */
    pauses: undefined as 'all' | 'calls' | undefined,
    /** The key, and `+N` for `failover=N`. */
    writes: [] as string[],
    /** Replaces settings of every bucket. */
    settings: {},
    batches: 0,
    unansweredChecks: 0,
    kill: () => server.close().closeAllConnections(),
  };
  const answer = (method: string, key: string, query: URLSearchParams): Body => {
    if (method !== 'GET') member.writes.push(query.has('failover') ? `${key}+${query.get('failover')}` : key);
    const siblings = [{ value: JSON.stringify(name), encoding: 'utf8' }];
    return member.refusal ?? { status: 200, context: 'c', siblings, needed: 2 };
  };
  const respond = ({ method = '', url = '' }: IncomingMessage, sent: string): Body[] => {
    const { pathname, searchParams: query } = new URL(url, member.url);
    const [bucket = '', route, key = ''] = pathname.split('/').slice(3).map(decodeURIComponent);
    const lists: { gets?: string[]; puts?: Keyed; calls?: Keyed } = method === 'POST' ? JSON.parse(sent) : {};
    if (route === 'keys') return [answer(method, key, query)];
    if (route === 'joined')
      return lists.calls!.map((call, index) => {
        const body = answer(call.method!, call.key, query);
        return { status: body.status!, index, body };
      });
    if (route === 'batch') {
      member.batches += 1;
      const gets = lists.gets!.map((one) => answer('GET', one, query));
      return [{ gets, puts: lists.puts!.map((put) => answer('PUT', put.key, query)) }];
    }
    const { version, owned } = member;
    if (route === 'placement' && owned === undefined) return [{ status: 404, code: 'NOT_FOUND' }];
    const settings = {
      n: 3,
      r: 'quorum',
      w: 'quorum',
      sloppy: false,
      routesWrites: true,
      ...SETTINGS[bucket],
      ...member.settings,
    };
    return [{ teamId: 'ours', version: route === 'placement' ? version : '0.11.0', partitions: 4, owned, ...settings }];
  };
  const server = createServer((request, response) => {
    void text(request).then((sent) => {
      const lines = respond(request, sent);
      if (member.pauses === 'all' && request.url === '/v1/team-id') member.unansweredChecks += 1;
      if (member.pauses === 'all' || (member.pauses === 'calls' && request.url!.includes('/buckets/'))) return;
      const status = request.url!.includes('/joined') ? 200 : (lines[0]?.status ?? 200);
      response.writeHead(status, request.url!.endsWith('/placement') ? {} : { 'x-placement': member.version });
      response.end(lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(member.kill);
  member.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return member;
}

async function setUp(t: TestContext, prepare?: (members: Awaited<ReturnType<typeof serve>>[]) => void) {
  // In real time, a busy machine would make an owner count as slow.
  const clock = new VirtualClock();
  t.mock.method(systemClock, 'nowMs', () => clock.nowMs());
  t.mock.method(systemClock, 'after', (ms: number, run: () => void) => clock.after(ms, run));
  const [a, b, c] = [await serve(t, 'a'), await serve(t, 'b'), await serve(t, 'c')];
  prepare?.([a, b, c]);
  const client = await connect({ members: [a, b, c], retryForMs: 0 });
  t.after(() => client.close());
  /** Uses a bucket until a read of the partition goes to that member. */
  const routed = async (name = 'b', partition = 2, owner = 'b') => {
    const bucket = client.bucket<string>(name);
    const keys = keysIn(partition, name);
    await soon(async () => {
      const { gets } = await bucket.batch({ gets: keys }, { r: 'quorum' });
      assert.deepEqual(new Set(gets.map((get) => get.ok && get.value)), new Set([owner]));
    });
    return bucket;
  };
  return { a, b, c, client, clock, routed };
}

const BLIND = { context: '' };

describe('a client with several members', () => {
  test('sends a key to the member in use, or else to the next listed owner', TIMEOUT, async (t) => {
    const { a, b, c, routed } = await setUp(t);
    const bucket = await routed();
    const keys = [0, 1, 2, 3].map((partition) => keysIn(partition)[0]!.normalize('NFD'));
    for (const [at, key] of keys.entries()) assert.equal(await bucket.get(key), 'abba'[at]);
    for (const key of keys) await bucket.put(key, 'v', BLIND);
    await bucket.delete(keys[1]!, { context: 'c' });
    assert.deepEqual([a.writes, b.writes, c.writes], [[keys[0], keys[3]], [keys[1], keys[2], keys[1]], []]);
  });

  test('splits a batch, and keeps the order of its results', TIMEOUT, async (t) => {
    const { a, b, routed } = await setUp(t);
    const bucket = await routed();
    const keys = [2, 0, 1, 3].map((partition) => keysIn(partition).at(-1)!);
    a.batches = b.batches = 0;
    const { puts, gets } = await bucket.batch({ puts: keys.map((key) => ({ key, value: 'v', ...BLIND })), gets: keys });
    assert.ok(puts.every((put, at) => put.ok && put.key === keys[at]));
    assert.equal(gets.map((get) => get.ok && get.value).join(''), 'baba');
    assert.deepEqual([a.writes, b.writes, a.batches, b.batches], [[keys[1], keys[3]], [keys[0], keys[2]], 2, 2]);
  });

  test('keeps the calls that rely on one member', TIMEOUT, async (t) => {
    const { b, c, client, routed } = await setUp(t);
    const bucket = await routed();
    const [key, other] = keysIn(2) as [string, string];
    assert.equal(await bucket.update(key, (value = '') => value), 'a');
    for (const options of [{ r: 'one' }, { ownCopy: true }] as const) assert.equal(await bucket.get(key, options), 'a');
    assert.equal(await (await routed('r1')).get(keysIn(2, 'r1')[0]!), 'a');
    await client.bucket<object>('b').patch(key, { set: { a: 1 } });
    await bucket.batch({
      puts: [
        { key, value: 'v', ifAbsent: true },
        { key: other, value: 'v', ...BLIND },
      ],
    });
    await bucket.put(key, 'v', { overwrite: true });
    const kept = [{ ifAbsent: true }, { ifMatch: '"1"' }, { keepApart: true }, { fallback: true }, { sloppy: true }];
    for (const options of [...kept, { timeoutMs: 100 }, { w: 1 }]) await bucket.put(key, 'v', { ...BLIND, ...options });
    assert.equal(await bucket.get(key), 'a', 'after a write to one copy');
    for (const name of ['sloppy', 'lww', 'read-only']) await (await routed(name)).put(keysIn(2, name)[0]!, 'v', BLIND);
    await (await routed('w1', 2, 'a')).put(keysIn(2, 'w1')[0]!, 'v', BLIND);
    assert.deepEqual([b.writes, c.writes], [[], []]);
  });

  test('skips a member of 0.10', TIMEOUT, async (t) => {
    const { b, routed } = await setUp(t, ([, second]) => (second!.owned = undefined));
    await routed('b', 2, 'c');
    assert.equal(b.batches, 0);
  });

  test('routes nothing until the member in use gives a placement', TIMEOUT, async (t) => {
    const { a, b, c, clock, routed } = await setUp(t, ([first]) => (first!.owned = undefined));
    for (let round = 0; round < 5; round += 1) await routed('b', 2, 'a');
    assert.equal(b.batches + c.batches, 0);
    a.owned = OWNED.a;
    await clock.advance(10_000);
    await routed();
  });

  test('learns the placement again when an answer has another version', TIMEOUT, async (t) => {
    const { a, b, c, routed } = await setUp(t);
    await routed();
    for (const member of [a, b, c]) member.version = '2';
    [a.owned, b.owned, c.owned] = [[], [1], [0, 2]];
    await routed('b', 0, 'c');
    await routed('b', 2, 'c');
  });

  test('routes no write to an owner that has yet to learn new settings', TIMEOUT, async (t) => {
    const { a, b, c, clock, routed } = await setUp(t);
    const bucket = await routed();
    [a.settings, a.version] = [{ w: 'all' }, '2'];
    await bucket.settings.set({ w: 'all' });
    await bucket.put(keysIn(2)[0]!, 'v', BLIND);
    for (let round = 0; round < 5; round += 1) await routed('b', 2, 'a');
    assert.deepEqual([b.writes, c.writes], [[], []]);
    [b.settings, b.version] = [a.settings, a.version];
    await soon(async () => {
      await clock.advance(1_000);
      assert.equal(await bucket.get(keysIn(2)[0]!), 'b');
    });
  });

  test('marks the retry of a write only if the owner may have it', TIMEOUT, async (t) => {
    const { a, b, c, routed } = await setUp(t);
    const bucket = await routed();
    const [stored, unsent] = keysIn(2) as [string, string];
    b.refusal = { status: 503, code: 'STORE_READ_ONLY' };
    await bucket.put(stored, 'v', BLIND);
    await routed('b', 2, 'c');
    c.refusal = { status: 503, code: 'NO_TEAM', unfit: 'leaving' };
    await bucket.put(unsent, 'v', BLIND);
    assert.deepEqual(a.writes, [`${stored}+1`, unsent]);
  });

  test('repeats a call that an owner refuses at the member in use', TIMEOUT, async (t) => {
    const { a, b, c, routed } = await setUp(t);
    const bucket = await routed();
    const [first, second] = keysIn(2) as [string, string];
    b.refusal = c.refusal = { status: 403, code: 'FORBIDDEN' };
    await bucket.put(first, 'v', BLIND);
    const { puts } = await bucket.batch({ puts: [{ key: second, value: 'v', ...BLIND }] });
    assert.deepEqual([puts[0]?.ok, a.writes, b.writes], [true, [first, second], [first]]);
  });

  test('repeats a write that a lost owner may have with failover', TIMEOUT, async (t) => {
    const { a, b, routed } = await setUp(t);
    const bucket = await routed();
    const [single, batched] = keysIn(1) as [string, string];
    b.pauses = 'calls';
    const writing = Promise.all([
      bucket.put(single, 'v', BLIND),
      bucket.batch({ puts: [{ key: batched, value: 'v', ...BLIND }] }),
    ]);
    await soon(async () => assert.equal(b.writes.length, 2));
    b.kill();
    assert.equal((await writing)[1].puts[0]?.ok, true);
    assert.deepEqual(a.writes.toSorted(), [`${single}+1`, `${batched}+1`].toSorted());
  });

  test('reports an unknown outcome if the member in use refuses such a write', TIMEOUT, async (t) => {
    const { a, b, routed } = await setUp(t);
    const bucket = await routed();
    b.refusal = { status: 503, code: 'QUORUM_UNREACHABLE' };
    a.refusal = { status: 400, code: 'BAD_REQUEST' };
    await assert.rejects(bucket.put(keysIn(1)[0]!, 'v', BLIND), { code: 'OUTCOME_UNKNOWN' });
  });

  test('leaves a write at a slow owner, and sends later calls elsewhere', TIMEOUT, async (t) => {
    const { a, b, c, clock, routed } = await setUp(t);
    const bucket = await routed();
    const [open, read, later] = keysIn(2) as [string, string, string];
    b.pauses = 'calls';
    const [writing, reading] = [bucket.put(open, 'v', BLIND), bucket.get(read)];
    await soon(async () => assert.equal(b.writes.length, 1));
    await clock.advance(1_020);
    assert.equal(await reading, 'a');
    await routed('b', 2, 'c');
    await bucket.put(later, 'v', BLIND);
    assert.deepEqual([a.writes, b.writes, c.writes], [[], [open], [later]]);
    const next = bucket.put(open, 'v', BLIND);
    b.pauses = 'all';
    await soon(async () => {
      if (b.unansweredChecks === 0) await clock.advance(100);
      assert.ok(b.unansweredChecks > 0);
    });
    await clock.advance(1_000);
    await Promise.all([writing, next]);
    assert.deepEqual([a.writes, c.writes], [[`${open}+1`], [later, open]]);
    b.pauses = undefined;
    await clock.advance(10_000);
    await routed();
  });
});
