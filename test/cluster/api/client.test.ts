/** The package's client against two members. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { after, before, describe, it } from 'node:test';
import { connect, RingleafError, type Settled, type StoreClient } from '../../../main/client/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { startProxy, type FaultyProxy } from '../harness/faulty-proxy.ts';
import { startLocalMember, startLocalTeam } from '../harness/local-members.ts';
import {
  removeDir,
  samePlace,
  startMember,
  temporaryDir,
  until,
  type ServingMember,
} from '../harness/member-harness.ts';
import { checkAdvice, checkOverwrite, checkParallelOverwrites, checkStall } from './client-overwrite.ts';
import { checkEntriesAndConflicts, checkHistory, checkSettings, checkStreams, toArray } from './client-store.ts';
import { checkDeclinedBase, CONFLICT } from './declined-base.ts';

const MIB = 1024 * 1024;
const union = (siblings: readonly (string[] | undefined)[]): string[] =>
  [...new Set(siblings.flatMap((items) => items ?? []))].sort();
const outcomes = (results: readonly Settled<object>[]): readonly unknown[] =>
  results.map((result) => (result.ok ? ('value' in result ? result.value : 'ok') : result.error.code));

describe('the client', TIMEOUT, () => {
  let dir: string;
  let first: ServingMember;
  let second: ServingMember;
  let proxy: FaultyProxy;
  let client: StoreClient;
  let other: StoreClient;
  let proxied: StoreClient;
  const stored = async (bucket: string, key: string): Promise<readonly unknown[]> =>
    (await client.bucket(bucket).read(key)).siblings.map(({ value }) => value).sort();

  before(async () => {
    dir = await temporaryDir();
    [first, second] = (await startLocalTeam(dir, 2)) as [ServingMember, ServingMember];
    proxy = await startProxy(first.port);
    client = await connect({ dataDir: first.dataDir });
    other = await connect({ url: second.url, token: second.token });
    proxied = await connect({ url: proxy.url, token: first.token });
  });
  after(async () => {
    for (const one of [client, other, proxied]) one?.close();
    proxy?.stop();
    await Promise.all([first?.kill(), second?.kill()]);
    await removeDir(dir);
  });

  it('connect says why it fails', async () => {
    await assert.rejects(connect({ dataDir: dir }), { code: 'NO_CONNECTION', message: /No member runs on/ });
    await assert.rejects(connect({ url: first.url, token: 'wrong' }), { code: 'UNAUTHORIZED', status: 401 });
    await assert.rejects(connect({ url: first.url }), TypeError);
    await assert.rejects(connect({ dataDir: dir, url: first.url, token: first.token }), TypeError);
  });

  it('`base: false` declines the base, as `base=false` does in each route', async () => {
    await checkDeclinedBase(client);
    const { bucket, key } = CONFLICT;
    const post = (route: string, body: object) =>
      first.ask('POST', `/v1/buckets/${bucket}/${route}`, { body: JSON.stringify(body) });
    for (const [query, expected] of [
      ['', 'first'],
      ['?base=true', 'first'],
      ['?base=false', undefined],
    ] as const) {
      const reads = [
        (await first.ask('GET', `/v1/buckets/${bucket}/keys/${key}${query}`)).json(),
        (await post(`batch${query}`, { gets: [key] })).json().gets[0],
        (await post(`joined${query}`, { calls: [{ method: 'GET', key }] })).json().body,
      ];
      for (const read of reads) assert.deepEqual([read.siblings.length, read.base?.value], [2, expected], query);
    }
    assert.equal((await first.ask('GET', `/v1/buckets/${bucket}/keys/${key}?base=maybe`)).status, 400);
  });

  it('JSON, text, bytes and files read back as written', async () => {
    const session = client.session();
    const [json, text] = [session.bucket('kinds'), session.bucket('kinds', { as: 'text' })];
    const bytes = session.bucket('kinds', { as: 'bytes' });
    for (const value of [null, 0, '', { a: ['ü'] }]) {
      await json.put('../a b/?#%', value);
      assert.deepEqual(await json.get('../a b/?#%'), value);
    }
    for (const value of ['', '\uFEFFGrüße\r\n']) {
      await text.put('..', value);
      assert.equal(await text.get('..'), value);
    }
    for (const value of [Uint8Array.of(0xff, 0), new Uint8Array(randomBytes(2 * MIB))]) {
      await bytes.put('bytes', value);
      assert.ok(Buffer.from(value).equals((await bytes.get('bytes'))!));
    }
    await assert.rejects(json.get('..'), { code: 'BAD_VALUE' });
    await assert.rejects(text.get('bytes'), { code: 'BAD_VALUE' });
    await assert.rejects(json.put('a', undefined), TypeError);
    await assert.rejects(text.put('a', '\uD800'), TypeError);
    await assert.rejects(json.read(undefined as never), TypeError);
    await assert.rejects(json.get(''), RingleafError);
    await assert.rejects(json.put('a\n', 1), { code: 'BAD_REQUEST' });
  });

  it('a put or delete replaces what the session saw, and nothing else', async () => {
    const session = client.session();
    const [mine, theirs] = [session.bucket('seen'), client.session().bucket('seen')];
    await theirs.put('é', 1);
    await assert.rejects(mine.delete('é'), { code: 'CONTEXT_REQUIRED' });
    assert.equal(await mine.get('e\u0301'), 1);
    await mine.put('é', 2);
    await session.bucket('seen').put('é', 3);
    assert.deepEqual(await stored('seen', 'é'), [3]);
    await theirs.put('é', 4);
    await assert.rejects(mine.get('é'), { code: 'HAS_SIBLINGS' });
    assert.equal((await mine.delete('é')).siblings, 2);
    assert.deepEqual(await stored('seen', 'é'), [4, undefined]);
    await mine.delete('é', { context: (await mine.read('é')).context });
    assert.equal(await theirs.get('é'), undefined);
    assert.equal((await theirs.put('é', 5)).siblings, 1);
  });

  it('`overwrite` replaces unseen versions, unless a context or condition is given', () => checkOverwrite(client));

  it('parallel overwrites at one member leave no siblings', () => checkParallelOverwrites([client, proxied]));

  // @tier ci
  it('a key that several programs overwrite recovers from a stall', async (t) => {
    const member = await startMember(join(dir, 'stalled'), 'stalled', ['--create-team', 'Test', '--partitions', '8']);
    t.after(() => member.kill());
    await checkStall(member);
  });

  // @tier ci, portable
  it('the retry of an overwrite keeps a write that followed its first attempt', async () => {
    proxy.inject((read) => read, { status: 502, retryAfter: '1' });
    const later = client.bucket('late', { overwrite: true });
    await later.put('k', 1);
    const retried = proxied.bucket('late', { overwrite: true }).put('k', 2);
    await until('the first attempt has failed', async () => proxy.requests.length >= 2, 5);
    await later.put('k', 3);
    await retried;
    assert.ok((await stored('late', 'k')).includes(3));
  });

  it('a write takes `r` only with `widen`', async () => {
    const put = (query: string) => first.ask('PUT', `/v1/buckets/late/keys/r?${query}`, { body: '1' });
    assert.deepEqual([(await put('r=some')).status, (await put('r=some&widen=true')).status], [200, 400]);
  });

  it('errors about contexts advise what works', () => checkAdvice(client));

  it('tasks that share a client keep each other’s writes', async () => {
    const carts = client.bucket<string[]>('tasks', { resolve: union });
    await carts.put('k', []);
    await Promise.all([carts.get('k'), carts.get('k')]);
    await assert.rejects(carts.put('k', ['a']), { code: 'CONTEXT_REQUIRED' });
    const { context } = await carts.read('k');
    for (const item of ['a', 'b']) await carts.put('k', [item], { context });
    assert.deepEqual(await carts.get('k'), ['a', 'b']);
    const counts = client.bucket<number>('tasks');
    await Promise.all(Array.from({ length: 20 }, () => counts.update('n', (count = 0) => count + 1)));
    assert.deepEqual(await stored('tasks', 'n'), [20]);
  });

  it('update merges siblings with their base and deletions, or writes nothing', async () => {
    const [mine, theirs] = [client.session().bucket<string[]>('merge'), other.session().bucket<string[]>('merge')];
    await mine.put('k', ['base']);
    await theirs.get('k');
    await mine.put('k', ['base', 'mine']);
    await theirs.delete('k');
    await assert.rejects(
      mine.update('k', () => assert.fail()),
      { code: 'HAS_SIBLINGS' },
    );
    await assert.rejects(
      mine.update('k', () => undefined as never, { resolve: union }),
      TypeError,
    );
    await mine.update('k', (items = []) => [...items, 'new'], {
      resolve(siblings, base) {
        assert.deepEqual([siblings.toSorted(), base], [[['base', 'mine'], undefined], ['base']]);
        return union(siblings);
      },
    });
    assert.deepEqual(await stored('merge', 'k'), [['base', 'mine', 'new']]);
  });

  it('concurrent additions at two members all survive', async () => {
    const items = Array.from({ length: 20 }, (_, number) => `${number}`);
    const carts = [client, other].map((one) => one.bucket<string[]>('carts', { resolve: union }));
    await Promise.all(items.map((item, number) => carts[number % 2]!.update('k', (cart = []) => [...cart, item])));
    assert.deepEqual((await carts[0]!.get('k'))?.sort(), items.sort());
  });

  it('a write whose answer is lost is one version', async () => {
    const bucket = proxied.session().bucket<number>('lost');
    proxy.inject('drop', 'cut', { status: 503, code: 'QUORUM_UNREACHABLE' });
    await bucket.put('k', 1);
    assert.equal(proxy.requests.length, 4);
    assert.deepEqual(await stored('lost', 'k'), [1]);
    await bucket.update('k', (count = 0) => (proxy.inject('drop'), count + 1));
    assert.deepEqual(await stored('lost', 'k'), [2]);
    proxy.inject('drop');
    assert.equal((await bucket.delete('k')).siblings, 1);
    proxy.inject('drop');
    const error: RingleafError = await bucket.put('k', 3, { retryForMs: 0 }).catch((thrown) => thrown);
    assert.equal(error.code, 'NO_CONNECTION');
    await bucket.put('k', 3, { writeId: error.writeId });
    assert.deepEqual(await stored('lost', 'k'), [3]);
    proxy.inject('drop');
    assert.equal((await proxied.bucket('lost', { as: 'bytes' }).put('file', randomBytes(2 * MIB))).siblings, 1);
  });

  it('patches change fields, and count once although an answer is lost', async () => {
    const bucket = proxied.bucket<{ name?: string; note?: string; stock: number }>('patches');
    await bucket.put('bolt', { note: 'old', stock: 10 });
    await bucket.put('nut', { stock: 10 });
    proxy.inject('drop');
    await bucket.patch('bolt', { set: { name: 'Bolt' }, unset: ['note'], add: { stock: -1 } });
    await Promise.all(['bolt', 'nut', 'bolt'].map((key) => bucket.patch(key, { add: { stock: -2 } })));
    assert.deepEqual([await bucket.get('bolt'), await bucket.get('nut')], [{ name: 'Bolt', stock: 5 }, { stock: 8 }]);
    const add = { add: { stock: 1 } };
    await assert.rejects(bucket.patch('nut', add, { ifMatch: '"other"' }), { code: 'PRECONDITION_FAILED' });
    await assert.rejects(bucket.patch('missing', add), { code: 'NOT_FOUND' });
  });

  it('with `merging: "auto"`, six concurrent additions all count', async () => {
    const [here, there] = [client.bucket('stock'), other.bucket('stock')];
    for (const qty of [1, 2]) await here.put('nut', { qty }, { context: '' });
    await assert.rejects(here.patch('nut', { add: { qty: 1 } }), { code: 'HAS_SIBLINGS', message: /merging: "auto"/ });

    await here.settings.set({ merging: 'auto' });
    await until('the other member has the setting', async () => (await there.settings.get()).merging === 'auto');
    await here.put('bolt', { qty: 0 });
    await Promise.all([here, there, here, there, here, there].map((stock) => stock.patch('bolt', { add: { qty: 1 } })));
    for (const stock of [here, there]) assert.deepEqual(await stock.get('bolt'), { qty: 6 });
  });

  it('settings are read, changed and copied', () => checkSettings(client));

  it('a scoped token reads histories, entries, conflicts and streams', async (t) => {
    const { token } = await client.tokens.create({
      name: 'Store',
      buckets: ['past', 'listed', 'streamed'],
      write: true,
    });
    const scoped = await connect({ url: first.url, token });
    t.after(() => scoped.close());
    for (const check of [checkHistory, checkEntriesAndConflicts, checkStreams]) await check(scoped);
    assert.equal((await scoped.bucket('past').settings.get()).merging, 'people');
    await assert.rejects(scoped.bucket('past').settings.set({ n: 1 }), { code: 'FORBIDDEN' });
    await assert.rejects(scoped.bucket('stock').history('bolt'), { code: 'FORBIDDEN' });
  });

  // @tier ci
  it('a short history, list of values or list of conflicts is marked', async () => {
    const bucket = proxied.bucket<number>('short', { retryForMs: 0, resolve: ([value]) => value });
    for (const value of [1, 2]) await bucket.put('a', value, { context: '' });
    for (const mark of [{ partial: { silent: [], cut: true } }, { gap: true }, { maybeStale: true }]) {
      proxy.inject((answer) => ({ ...answer, ...mark }));
      assert.equal((await bucket.history('a', { allowPartial: true })).partial, true);
    }
    for (const list of ['entries', 'conflicts'] as const) {
      const short = (page: object) => ({ ...page, partial: [1] });
      proxy.inject(short);
      await assert.rejects(bucket[list]().next(), { code: 'QUORUM_UNREACHABLE' });
      proxy.inject(short);
      const codes: string[] = [];
      const rows = await toArray<object>(
        bucket[list]({ allowPartial: true, onWarning: ({ code }) => codes.push(code) }),
      );
      assert.deepEqual([rows.length, codes], [1, ['MAYBE_STALE']]);
    }
    proxy.inject((page) => page, { status: 503, code: 'QUORUM_UNREACHABLE' });
    await assert.rejects(bucket.entries().next(), { code: 'QUORUM_UNREACHABLE' });
  });

  it('a marked read is retried, and with `allowStale: false` `update` does not fall back to one copy', async () => {
    const bucket = proxied.bucket<number>('fresh');
    await bucket.batch({ puts: ['a', 'b'].map((key) => ({ key, value: 1 })) });
    const marked = (answer: object) => ({ ...answer, maybeStale: true });
    proxy.inject(marked);
    assert.deepEqual([await bucket.get('a'), proxy.requests.length], [1, 2]);
    proxy.inject((answer) => ({ ...answer, gets: answer.gets.with(0, marked(answer.gets[0])) }));
    assert.deepEqual(outcomes((await bucket.batch({ gets: ['a', 'b'] })).gets), [1, 1]);
    assert.deepEqual(JSON.parse(String(proxy.requests[1]!.body)).gets, ['a']);
    for (const fault of [marked, { status: 503, code: 'QUORUM_UNREACHABLE' }]) {
      proxy.inject(fault);
      await assert.rejects(
        bucket.update('a', () => 2, { fallback: true, allowStale: false, retryForMs: 0 }),
        { code: 'QUORUM_UNREACHABLE' },
      );
    }
  });

  // @tier ci
  it('a download from a member resumes where it broke', async () => {
    const bytes = randomBytes(MIB + 1);
    await client.bucket('resumed', { as: 'stream' }).put('a', new Blob([bytes]).stream());
    const file = await proxied.bucket('resumed', { as: 'stream' }).get('a');
    proxy.inject('cut', 'cut');
    assert.ok(bytes.equals(Buffer.concat(await toArray(file!))));
    assert.equal(proxy.requests.length, 3);
  });

  it('disposing closes a client, but a session leaves it open', async () => {
    const own = await connect({ dataDir: first.dataDir });
    await own.session()[Symbol.asyncDispose]();
    assert.equal(await own.bucket('disposed').get('a'), undefined);
    await own[Symbol.asyncDispose]();
    await assert.rejects(own.bucket('disposed').get('a'), { code: 'CLOSED' });
  });

  it('retries wait for Retry-After, and end', async () => {
    const bucket = proxied.session().bucket('retries');
    const overloaded = { status: 429, code: 'OVERLOADED' };
    proxy.inject({ ...overloaded, retryAfter: '1' });
    await bucket.put('k', 1);
    assert.ok(proxy.requests[1]!.atMs - proxy.requests[0]!.atMs >= 1_000);
    proxy.inject(...Array.from({ length: 20 }, () => overloaded));
    await assert.rejects(bucket.get('k', { retryForMs: 300 }), overloaded);
    assert.ok(proxy.requests.length < 6);
    proxy.inject({ status: 503, code: 'STORE_READ_ONLY' });
    await assert.rejects(bucket.put('k', 2), { code: 'STORE_READ_ONLY' });
    proxy.inject({ status: 500 });
    await assert.rejects(bucket.get('k'), { code: 'BAD_RESPONSE', status: 500 });
    proxy.inject({ status: 502 });
    await assert.rejects(bucket.get('k', { retryForMs: 0 }), { code: 'NO_CONNECTION', status: 502 });
    proxy.inject({ status: 502 }, { status: 503 }, { status: 504 });
    assert.equal(await bucket.get('k'), 1);
  });

  it('an abort or close ends a request, a pause and a wait for a turn', async () => {
    for (const fault of ['hang', { status: 429, code: 'OVERLOADED', retryAfter: '3600' }] as const) {
      const own = await connect({ url: proxy.url, token: first.token, retryForMs: Infinity });
      const [bucket, aborter, reason] = [own.bucket('retries'), new AbortController(), new Error('enough')];
      proxy.inject(fault, fault);
      const running = assert.rejects(bucket.update('k', assert.fail as never), { code: 'CLOSED' });
      // Calls of one turn would share a request.
      await until('the first request has arrived', async () => proxy.requests.length === 1);
      const { signal } = aborter;
      const aborted = [bucket.update('k', () => 2, { signal }), bucket.get('k', { signal })];
      await until('both requests have arrived', async () => proxy.requests.length === 2);
      aborter.abort(reason);
      await Promise.all(aborted.map((call) => assert.rejects(call, reason)));
      own.close();
      await running;
      await assert.rejects(bucket.get('k'), { code: 'CLOSED' });
    }
  });

  // @tier full
  it('a batch is split at 1,000 keys, and survives a lost answer', async () => {
    const bucket = proxied.bucket<number>('many');
    const keys = Array.from({ length: 1_100 }, (_, number) => `k${1_000 + number}`);
    proxy.inject('drop');
    const { puts, gets } = await bucket.batch({ puts: keys.map((key, value) => ({ key, value })), gets: keys });
    assert.deepEqual(new Set(outcomes(puts)), new Set(['ok']));
    assert.deepEqual(outcomes(gets), [...keys.keys()]);
  });

  // @tier full
  it('a list pages through all keys, and does not skip unreachable ones in silence', async () => {
    const bucket = proxied.bucket('many', { retryForMs: 0 });
    const listed = async (options = {}): Promise<readonly string[]> => {
      const keys = [];
      for await (const { key } of bucket.list(options)) keys.push(key);
      return keys;
    };
    assert.deepEqual(
      await listed(),
      Array.from({ length: 1_100 }, (_, number) => `k${1_000 + number}`),
    );
    assert.deepEqual(await listed({ prefix: 'k100', after: 'k1007' }), ['k1008', 'k1009']);
    const partial = (page: object): object => ({ ...page, partial: [3] });
    proxy.inject(partial);
    await assert.rejects(listed(), { code: 'QUORUM_UNREACHABLE' });
    proxy.inject(partial);
    assert.equal((await listed({ prefix: 'k100', allowPartial: true })).length, 10);
  });

  it('each key of a batch has its own context, result and retry', async () => {
    const bucket = proxied.session().bucket<number>('each');
    await bucket.batch({ puts: ['a', 'b', 'c'].map((key) => ({ key, value: 1 })) });
    await other.bucket('each').put('c', 2);
    proxy.inject((answer) => ({ ...answer, puts: answer.puts.with(0, { status: 503, code: 'QUORUM_UNREACHABLE' }) }));
    const { puts, deletes, gets } = await bucket.batch({
      puts: ['a', ''].map((key) => ({ key, value: 2 })),
      deletes: ['b', 'unread'],
      gets: ['a', 'b', 'c'],
    });
    assert.deepEqual([puts, deletes, gets].map(outcomes), [
      ['ok', 'BAD_REQUEST'],
      ['ok', 'CONTEXT_REQUIRED'],
      [2, undefined, 'HAS_SIBLINGS'],
    ]);
    assert.equal(JSON.parse(String(proxy.requests[1]!.body)).puts.length, 1);
    await bucket.put('a', 3);
    await bucket.put('a', 4);
    assert.deepEqual(await stored('each', 'a'), [4]);
  });

  // @tier full
  it('a batch exceeds the size limits of request and answer', async () => {
    const bucket = client.bucket('large', { as: 'bytes', timeoutMs: 60_000 });
    const puts = Array.from({ length: 28 }, (_, at) => ({
      key: `${at}`,
      value: randomBytes(at === 0 ? 2 * MIB : MIB),
    }));
    const { gets } = await bucket.batch({ puts, gets: puts.map(({ key }) => key) });
    assert.deepEqual(
      gets.map((get, at) => (get.ok ? puts[at]!.value.equals(get.value!) : get.error.code)),
      puts.map(() => true),
    );
  });

  it('a watch reports changes until it is aborted or closed', async () => {
    const [own, aborter] = [await connect({ dataDir: first.dataDir }), new AbortController()];
    const bucket = own.session().bucket('watched');
    const watches = [bucket.watch({ prefix: 'a', signal: aborter.signal }), bucket.watch({ prefix: 'a' })] as const;
    for (const watch of watches) assert.deepEqual((await watch.next()).value, { type: 'ready' });
    await bucket.put('b', 1);
    await bucket.put('aü', 1);
    await bucket.delete('aü');
    for (const watch of watches)
      for (const type of ['put', 'delete']) assert.deepEqual((await watch.next()).value, { type, key: 'aü' });
    const [aborted, closed] = watches.map((watch) => watch.next());
    aborter.abort();
    await assert.rejects(aborted!, { name: 'AbortError' });
    own.close();
    assert.equal((await closed!).done, true);
  });

  // @tier full
  it('writes and watches continue after a restart with a new token or port', async () => {
    const located = await connect({ locate: () => second, retryForMs: Infinity });
    const local = await connect({ dataDir: second.dataDir, retryForMs: Infinity });
    const watch = located.bucket('restart-watch').watch();
    const buckets = [located, local, client].map((one) =>
      one.session().bucket<number>('restart', { retryForMs: Infinity }),
    );
    try {
      await watch.next();
      for (const [round, files] of [['http-token'], ['http-token', 'http-port']].entries()) {
        const missed = watch.next();
        await (round === 0 ? second.stop() : second.kill());
        const writes = Promise.all(buckets.map((bucket, at) => bucket.put(`${at}`, round)));
        for (const file of files) await rm(join(second.dataDir, file));
        second = await startLocalMember(second.dataDir, 'm2', samePlace(second));
        await writes;
        for (const key of ['0', '1', '2']) assert.deepEqual(await stored('restart', key), [round]);
        assert.deepEqual((await missed).value, { type: 'missed' });
      }
      await located.bucket('restart-watch').put('k', 1);
      assert.deepEqual((await watch.next()).value, { type: 'put', key: 'k' });
    } finally {
      located.close();
      local.close();
    }
  });
});
