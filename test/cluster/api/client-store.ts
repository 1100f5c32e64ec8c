/** Checks of the client's settings, history, lists and streams. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import type { ByteStream, StoreClient } from '../../../main/client/index.ts';

export const toArray = <T>(items: AsyncIterable<T>): Promise<T[]> => Readable.from(items).toArray();

export async function checkSettings(client: StoreClient): Promise<void> {
  const { settings } = client.bucket('tuned');
  const changed = { ...(await settings.get()), historyDays: 90 };
  assert.deepEqual(await settings.set({ historyDays: 90 }), changed);
  assert.deepEqual(await client.bucket('tuned alike').settings.set(await settings.get()), changed);
  await assert.rejects(settings.set({ n: 0 }), { code: 'BAD_REQUEST' });
  await assert.rejects(settings.set({ merge: 'auto' } as never), { code: 'BAD_REQUEST' });
}

export async function checkHistory(client: StoreClient): Promise<void> {
  const bucket = client.session().bucket<number>('past');
  assert.deepEqual(await bucket.history('a/b'), { versions: [], partial: false });
  for (const value of [1, 2]) await bucket.put('a/b', value);
  await bucket.delete('a/b');
  const { versions, partial } = await bucket.history('a/b', { withOlder: true });
  assert.deepEqual([versions.map(({ value }) => value), partial], [[2, 1], false]);
}

export async function checkEntriesAndConflicts(client: StoreClient): Promise<void> {
  const bucket = client.bucket<number>('listed');
  const puts = Array.from({ length: 35 }, (_, value) => ({ key: `k${10 + value}`, value }));
  await bucket.batch({ puts });
  assert.deepEqual(
    (await toArray(bucket.entries())).map(({ key, value }) => ({ key, value })),
    puts,
  );

  await bucket.put('k19', 100, { context: '' });
  const conflicts = await toArray(bucket.conflicts());
  assert.deepEqual(
    conflicts.map(({ key, siblings }) => [key, siblings]),
    [['k19', 2]],
  );
  assert.deepEqual(
    (await toArray(client.conflicts())).filter((row) => row.bucket === 'listed'),
    conflicts,
  );

  const range = { prefix: 'k1', after: 'k18' };
  await assert.rejects(toArray(bucket.entries(range)), { code: 'HAS_SIBLINGS' });
  assert.deepEqual(await toArray(bucket.entries({ ...range, resolve: () => undefined })), []);
  const summed = client.session().bucket<number>('listed', { resolve: ([a = 0, b = 0]) => a + b });
  for await (const { key, value, context } of summed.entries(range)) {
    await assert.rejects(summed.delete(key), { code: 'CONTEXT_REQUIRED' });
    await summed.put(key, value, { context });
  }
  assert.equal(await bucket.get('k19'), 109);
  assert.deepEqual(await toArray(bucket.conflicts()), []);
}

export async function checkStreams(client: StoreClient): Promise<void> {
  const files = client.session().bucket('streamed', { as: 'stream' });
  const [large, small] = [randomBytes(1_200_000), Buffer.from('small')];
  const assertHolds = async (stream: ByteStream | undefined, bytes: Buffer): Promise<void> => {
    assert.equal(stream?.size, bytes.length);
    assert.ok(bytes.equals(await buffer(stream)));
  };
  assert.equal(await files.get('a'), undefined);
  for (const bytes of [Buffer.alloc(0), large, small]) {
    await files.put('a', new Blob([bytes]).stream());
    await assertHolds(await files.get('a'), bytes);
    const broken = async function* () {
      yield* [bytes, bytes];
      throw new RangeError('the source failed');
    };
    await assert.rejects(files.put('a', broken()), RangeError);
  }
  await assert.rejects(files.put('a', Readable.from([large, large]), { ifAbsent: true }), {
    code: 'PRECONDITION_FAILED',
  });

  const earlier = (await files.history('a')).versions[0]!.value!;
  await assertHolds(earlier, large);
  // A repeated upload is one version.
  for (let round = 0; round < 2; round += 1)
    assert.equal((await files.put('a', earlier, { context: '', writeId: 'copy' })).siblings, 2);
  await assert.rejects(files.get('a'), { code: 'HAS_SIBLINGS' });
  await assertHolds(await files.get('a', { resolve: (all) => all.find((one) => one?.size === large.length) }), large);
  assert.equal((await files.put('a', Readable.from(['sm', 'all']))).siblings, 1);
  await assertHolds((await toArray(files.entries()))[0]?.value, small);
}
