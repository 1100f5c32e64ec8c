/** The client's reads of siblings with and without their base. */
import assert from 'node:assert/strict';
import type { Client } from '../../../main/client/index.ts';

export const CONFLICT = { bucket: 'bases', key: 'k' };

/** Leaves `CONFLICT` with the siblings `a` and `b`, whose base is `first`. */
export async function checkDeclinedBase(client: Client): Promise<void> {
  const { key } = CONFLICT;
  const bucket = client.bucket(CONFLICT.bucket, { as: 'text' });
  const { context } = await bucket.put(key, 'first');
  for (const value of ['a', 'b']) await bucket.put(key, value, { context });
  await bucket.put('single', 'one');

  const baseOf = async (base?: boolean) => (await bucket.read(key, { base })).base?.value;
  assert.deepEqual([await baseOf(), await baseOf(true), await baseOf(false)], ['first', 'first', undefined]);
  assert.deepEqual(await Promise.all([baseOf(false), baseOf(), baseOf(false)]), [undefined, 'first', undefined]);
  assert.deepEqual(await Promise.all([baseOf(false), baseOf(false)]), [undefined, undefined]);

  const resolve = (siblings: readonly unknown[], base = 'none'): string => `${siblings.length} from ${base}`;
  assert.equal(await bucket.get(key, { resolve }), '2 from first');
  assert.equal(await bucket.get(key, { resolve, base: false }), '2 from none');
  await assert.rejects(bucket.get(key), { code: 'HAS_SIBLINGS' });
  assert.equal(await bucket.update('single', (value) => `${value} more`), 'one more');

  for (const [options, expected] of [
    [{ resolve }, '2 from first'],
    [{ resolve, base: false }, '2 from none'],
    [{}, 'HAS_SIBLINGS'],
  ] as const) {
    const { gets } = await bucket.batch({ gets: [key, 'single'] }, options);
    assert.deepEqual(
      gets.map((one) => (one.ok ? one.value : one.error.code)),
      [expected, 'one more'],
    );
  }
}
