/** A client without a session, which remembers keys but no contexts. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connect, type RingleafError, type StoreBucket } from '../../../../main/client/index.ts';
import { accept, connectToFake } from './fake-member.ts';
import { servedMember } from './served-member.ts';

const address = await servedMember();
const REFUSED = { code: 'CONTEXT_REQUIRED', message: /update\(\).*overwrite.*session\(\)/ };
const stored = async <T>(bucket: StoreBucket<T>, key: string) =>
  (await bucket.read(key)).siblings.map(({ value }) => value);

test('two tasks that each get and put lose no write: a client refuses, and sessions make siblings', async () => {
  await using client = await connect(address);
  const shared = client.bucket<string[]>('tasks');
  await shared.put('k', []);
  await shared.get('k');
  await shared.get('k');
  await assert.rejects(shared.put('k', ['a']), REFUSED);
  await assert.rejects(shared.delete('k'), REFUSED);
  assert.deepEqual(await stored(shared, 'k'), [[]]);

  const tasks = [client.session(), client.session()].map((session) => session.bucket<number[]>('tasks'));
  for (const task of tasks) await task.get('k');
  for (const [index, task] of tasks.entries()) await task.put('k', [index]);
  assert.deepEqual((await stored(shared, 'k')).sort(), [[0], [1]]);
});

test('every call that reads or writes a value ends the first put of its key', async () => {
  await using other = await connect(address);
  const calls: readonly ((bucket: StoreBucket<object>) => Promise<unknown>)[] = [
    (bucket) => bucket.get('k'),
    (bucket) => bucket.read('k'),
    (bucket) => bucket.batch({ gets: ['k'] }),
    (bucket) => bucket.entries().next(),
    (bucket) => bucket.query().next(),
    (bucket) => bucket.put('k', {}),
    (bucket) => bucket.batch({ puts: [{ key: 'k', value: {} }] }),
    (bucket) => bucket.put('k', {}, { overwrite: true }),
    (bucket) => bucket.update('k', () => ({})),
    (bucket) => bucket.patch('k', { set: { a: 1 } }),
  ];
  for (const [index, call] of calls.entries()) {
    await other.bucket(`known-${index}`).put('k', {});
    await using client = await connect(address);
    await call(client.bucket(`known-${index}`));
    const bucket = client.bucket(`known-${index}`);
    await assert.rejects(bucket.put('k', {}), REFUSED, String(call));
    const { puts } = await bucket.batch({ puts: ['k', 'new'].map((key) => ({ key, value: {} })) });
    assert.deepEqual(
      puts.map((put) => put.ok || put.error.code),
      ['CONTEXT_REQUIRED', true],
    );
  }
});

test('a context, a condition or `overwrite` allows a later write', async () => {
  await using client = await connect(address);
  const bucket = client.bucket<number>('later');
  const { context } = await bucket.put('k', 1);
  await bucket.put('k', 2, { context });
  await bucket.put('k', 3, { ifMatch: (await bucket.read('k')).etag });
  await bucket.put('k', 4, { overwrite: true });
  await bucket.batch({ puts: [{ key: 'k', value: 5 }] }, { overwrite: true });
  assert.deepEqual(await stored(bucket, 'k'), [5]);
  await bucket.delete('k', { overwrite: true });
  assert.deepEqual(await stored(bucket, 'k'), []);
});

test('a first put can be repeated with its id, and after its failure', async (t) => {
  const { client, requests } = await connectToFake(t, (response, count) =>
    count === 1 || count === 4 ? response.destroy() : accept(response, count),
  );
  const bucket = client.bucket('b', { retryForMs: 0 });
  const { writeId }: RingleafError = await bucket.put('k', 1).catch((error) => error);
  for (const _ of [1, 2]) await bucket.put('k', 1, { writeId });
  await assert.rejects(bucket.put('k', 1), REFUSED);
  await assert.rejects(bucket.put('other', 1), { code: 'NO_CONNECTION' });
  await Promise.all([bucket.put('other', 1), assert.rejects(bucket.put('other', 2), REFUSED)]);
  assert.deepEqual(requests, ['PUT', 'PUT', 'PUT', 'PUT', 'PUT']);
});
