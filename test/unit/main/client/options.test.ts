/** The options that each call takes. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connect } from '../../../../main/client/index.ts';
import { clientCalls } from './client-calls.ts';
import { servedMember } from './served-member.ts';

const address = await servedMember();

test('an option of another call, a misspelled one and a mistyped flag are refused, and change nothing', async () => {
  await using client = await connect(address);
  const bucket = client.bucket<object>('refused', { overwrite: true });
  await bucket.put('k', { a: 1 });
  for (const [call, message] of [
    [() => bucket.delete('k', { dryRun: true } as object), /delete has no option "dryRun"/],
    [() => bucket.put('k', {}, { ifabsent: true } as object), /"ifabsent".*ifAbsent/],
    [() => bucket.put('k', {}, { ttl: 5 } as object), /expiry\.set/],
    [() => bucket.put('k', {}, { ifAbsent: 'true' } as object), /"ifAbsent" must be true or false/],
    [() => bucket.put('k', {}, 60 as never), /object/],
    [() => bucket.update('k', () => ({}), { ifMatch: '"other"' } as object), /"ifMatch"/],
    [() => bucket.batch({ deletes: ['k'], delete: [] } as object), /"delete"/],
    [() => bucket.batch({ deletes: ['k'], puts: [{ key: 'k', value: {}, ttl: 5 } as never] }), /"ttl"/],
    [() => bucket.batch({ deletes: [{ key: 'k', dryRun: true } as never] }), /"dryRun"/],
    [() => bucket.list({ limit: -1 }).next(), /"limit"/],
  ] as const)
    await assert.rejects(async () => call(), { name: 'TypeError', message });
  assert.deepEqual(await bucket.get('k', { ifabsent: undefined } as object), { a: 1 });
});

test('calls share the options of quorum, time, retries, signal and warnings', async () => {
  await using client = await connect(address);
  const common = { retryForMs: 0, signal: new AbortController().signal, onWarning: () => undefined };
  const shared = {
    ...common,
    r: 'quorum',
    w: 'all',
    sloppy: false,
    fallback: false,
    timeoutMs: 9_000,
    allowStale: false,
  };
  const { connect: open, session: _, ...calls } = clientCalls(client, address);
  await open(common);
  for (const [name, call] of Object.entries(calls))
    await call(shared).catch((error: unknown) => assert.ok(!(error instanceof TypeError), `${name}: ${String(error)}`));
});

test('every list obeys `prefix` and `limit`', async () => {
  await using client = await connect(address);
  const bucket = client.bucket<object>('listed', { resolve: ([first]) => first });
  for (const key of ['a', 'é1', 'é2', 'é3', 'z']) for (const n of [1, 2]) await bucket.put(key, { n }, { context: '' });
  for (const list of [bucket.list, bucket.entries, bucket.conflicts, bucket.query, client.conflicts]) {
    const keys = async (options: object) => {
      const found = [];
      for await (const { key } of list(options)) found.push(key);
      return found;
    };
    assert.deepEqual(await keys({ limit: 2 }), ['a', 'z']);
    assert.deepEqual(await keys({ prefix: 'e\u0301' }), ['é1', 'é2', 'é3']);
    assert.deepEqual(await keys({ prefix: 'é', limit: 2 }), ['é1', 'é2']);
    assert.deepEqual(await keys({ limit: 0 }), []);
  }
});

test('a list reports its warnings to the nearest handler', async () => {
  const heard: string[] = [];
  const by = (name: string) => ({ onWarning: () => heard.push(name) });
  await using client = await connect({ ...address, ...by('client') });
  await client.bucket('warned').put('k', { n: 0 });
  const query = { where: '1 / n > 0', allowPartial: true };
  await client.session().bucket('warned').query(query).next();
  const bucket = client.bucket('warned', by('bucket'));
  await bucket.query(query).next();
  await bucket.query({ ...query, ...by('call') }).next();
  assert.deepEqual(heard, ['client', 'bucket', 'call']);
});
