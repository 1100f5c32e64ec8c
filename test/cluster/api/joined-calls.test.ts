/** Compares the client's concurrent calls with the same calls made one at a time. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { connect, type Client, type Written } from '../../../main/client/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { isOnSocket, untilOnSocket } from '../harness/client-socket.ts';
import { startProxy } from '../harness/faulty-proxy.ts';
import { useSharedTeam } from '../harness/shared-team.ts';

const members = useSharedTeam();

async function setUp(t: TestContext, token = members[0]!.token) {
  const proxy = await startProxy(members[0]!.port);
  const client = await connect({ url: proxy.url, token });
  t.after(() => {
    client.close();
    proxy.stop();
  });
  proxy.inject();
  const bucket = client.session().bucket('joined', { as: 'bytes' });
  const joinedCount = () => proxy.requests.filter(({ body }) => body.includes('{"calls":')).length;
  return { proxy, client, bucket, joinedCount };
}

const ONE = Uint8Array.of(0xff);

// @tier ci, portable
test('a joined call has the result or error of a single call, with any token or transport', TIMEOUT, async (t) => {
  const owner = await setUp(t);
  const values = { empty: '', text: 'ü\n\u2028', large: '€'.repeat(50_000), file: 'x'.repeat(2 ** 20 + 1) };
  await Promise.all(Object.entries(values).map(([key, value]) => owner.bucket.put(key, Buffer.from(value))));
  const [{ context }] = await Promise.all([owner.bucket.put('siblings', ONE), owner.bucket.put('deleted', ONE)]);
  await Promise.all([
    owner.bucket.delete('deleted'),
    ...[1, 2].map((byte) => owner.bucket.put('siblings', Uint8Array.of(byte), { context })),
  ]);
  assert.equal(await owner.bucket.get('deleted'), undefined);
  const scopes = [{ buckets: ['joined'], write: true }, { buckets: ['joined'] }, { buckets: ['other'] }];
  const callers = [owner];
  for (const [at, scope] of scopes.entries()) {
    const { id, token } = await owner.client.tokens.create({ name: `joined ${at}`, ...scope });
    t.after(() => members[0]!.ask('DELETE', `/v1/tokens/${id}`));
    callers.push(await setUp(t, token));
  }
  const keys = [...Object.keys(values), 'siblings', 'deleted', 'absent', '', 'a\n', '€'.repeat(1_000)];
  const refused = [
    { context: 'nonsense' },
    { context },
    { ifMatch: '"other"' },
    { ifMatch: ' * ' },
    { ifMatch: 'no tag' },
    { writeId: 'x'.repeat(300) },
    { contentType: 'a\nb' },
    { contentType: 'x'.repeat(300) },
    { w: 99 },
    { w: 99 },
    { timeoutMs: -1 },
    { timeoutMs: -1 },
  ];
  const callsOf = (client: Client) => {
    const bucket = client.bucket('joined', { as: 'bytes' });
    const fixed = { writeId: 'id', context: '' };
    return [
      ...keys.map((key) => () => bucket.read(key)),
      ...refused.map((options, at) => () => bucket.put(`refused ${at}`, ONE, { ...fixed, ...options })),
      ...['a', 'b'].map((key) => () => client.bucket('.ringleaf-trash').put(key, 1, fixed)),
      ...['text', 'empty'].map((key) => () => bucket.put(key, ONE, { ...fixed, ifAbsent: true, timeoutMs: 9_000 })),
      () => bucket.delete('never', { ...fixed, ifMatch: '*' }),
    ].map((call) => () => call().catch((error: unknown) => error));
  };
  for (const { client, proxy, joinedCount } of callers) {
    const calls = callsOf(client);
    const single = [];
    proxy.inject();
    for (const call of calls) single.push(await call());
    assert.equal(joinedCount(), 0);
    for (const [at, outcome] of (await Promise.all(calls.map((call) => call()))).entries())
      assert.deepEqual(outcome, single[at]);
    assert.ok(joinedCount() > 0);
  }

  const direct = await connect({ dataDir: members[0]!.dataDir });
  t.after(() => direct.close());
  await untilOnSocket(direct);
  const overHttp = callsOf(owner.client);
  for (const [at, call] of callsOf(direct).entries()) assert.deepEqual(await call(), await overHttp[at]!());
  assert.ok(await isOnSocket(direct));
});

test('joined writes whose answer is lost are stored once, and return their tags', TIMEOUT, async (t) => {
  const { bucket, proxy, joinedCount } = await setUp(t);
  proxy.inject('cut');
  const keys = ['lost 1', 'lost 2'];
  const written = await Promise.all(keys.map((key) => bucket.put(key, ONE, { ifAbsent: true })));
  assert.ok(joinedCount() > 0);
  const tags = (results: readonly Pick<Written, 'etag'>[]) => results.map(({ etag }) => etag ?? assert.fail());
  assert.deepEqual(tags(await Promise.all(keys.map((key) => bucket.read(key)))), tags(written));
  const replaced = await Promise.all(keys.map((key, at) => bucket.put(key, ONE, { ifMatch: written[at]!.etag })));
  assert.deepEqual(tags(await Promise.all(keys.map((key) => bucket.read(key)))), tags(replaced));
});

test('calls on one key take effect in the order in which they were made', TIMEOUT, async (t) => {
  const { bucket } = await setUp(t);
  const size = async () => (await bucket.get('order'))?.length;
  const results = await Promise.all([
    size(),
    bucket.put('order', new Uint8Array(100_000), { ifAbsent: true }),
    size(),
    bucket.put('order', ONE, { ifMatch: '*', w: 'all' }),
    size(),
    bucket.delete('order', { ifMatch: '*' }),
    size(),
  ]);
  assert.deepEqual(
    results.filter((_, at) => at % 2 === 0),
    [undefined, 100_000, 1, undefined],
  );
});

test('reads succeed while the member has no memory for request bodies', TIMEOUT, async (t) => {
  const { bucket, proxy } = await setUp(t);
  proxy.inject({ status: 429, code: 'OVERLOADED' });
  const values = await Promise.all(['busy 1', 'busy 2'].map((key) => bucket.get(key, { retryForMs: 0 })));
  assert.deepEqual(values, [undefined, undefined]);
});
