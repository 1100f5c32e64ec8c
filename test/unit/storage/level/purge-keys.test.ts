// @tier ci, portable
/** A purge of some keys clears all their rows, and leaves the other tables alone. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EMPTY_OBJECT } from '../../../../p2p/causality/key-object.ts';
import type { Store } from '../../../../p2p/ports.ts';
import type { KeyRef } from '../../../../p2p/types.ts';
import { liveTables } from '../../../../storage/tables/manifest.ts';
import { bytesOf, hint, objectMutation, version } from '../../../contract/store-samples.ts';
import { codec } from '../../../contract/tested-store.ts';
import { makeLarge, MIB, openLarge, refAt } from '../large-sample.ts';
import { siblingsMutation, writeTo } from '../sibling-samples.ts';
import { allStates } from '../tables/table-samples.ts';

const REF = refAt(777);

/** Gives the key rows of many families, each with several states, and ends with its tombstone. */
async function live(store: Store, ref: KeyRef): Promise<void> {
  let object = EMPTY_OBJECT;
  for (let counter = 1; counter <= 4; counter += 1) {
    const mutation = siblingsMutation(ref, object, (object = writeTo(object, counter, { length: 10_000 })));
    await store.commit([
      mutation,
      version(ref, counter, { versions: 1 }),
      { kind: 'hint', target: 'away', ref, object: mutation.object },
    ]);
  }
  await store.commit([hint('away', ref, 'last'), { kind: 'hint-done', target: 'away', ref, object: bytesOf('last') }]);
  for (const notedAt of [1, 2])
    await store.commit([
      objectMutation(ref, 'tombstone', { live: 0 }, { keysDelta: 0 }),
      { kind: 'deletion', ref, notedAt },
    ]);
}

/** The families in which a row of the key has an overwritten or deleted state. */
function staleFamilies(dir: string, { id }: KeyRef): string {
  const stale = [...allStates({ dir })].flatMap(([row, states]) => {
    const key = codec.plainKey(Buffer.from(row, 'latin1'))?.toString('latin1') ?? '';
    const isOfKey = key.endsWith(id) || key.includes(`${id}\0`);
    return isOfKey && states.length > 1 ? [key.charAt(0)] : [];
  });
  return [...new Set(stale)].sort().join('');
}

test('ST-189 a purge of one key leaves one state in each of its rows', async (t) => {
  const dir = await makeLarge(t, 30);
  const first = await openLarge({ dir });
  await live(first, REF);
  await first.close();
  // Opening turns the log into a table.
  const store = await openLarge({ dir });
  assert.equal(staleFamilies(dir, REF), 'bcdhioptvw');
  await store.purge([REF]);
  assert.equal(staleFamilies(dir, REF), '');
  assert.deepEqual(await store.read(REF), bytesOf('tombstone'));
  await store.close();
});

test('ST-189 a purge of one key rewrites a small part of a large store', async (t) => {
  const dir = await makeLarge(t, 100);
  const store = await openLarge({ dir });
  await store.commit([objectMutation(REF, 'tombstone', { live: 0 })]);
  const before = new Set(liveTables(dir)?.map(({ number }) => number));
  await store.purge([REF]);
  const written = liveTables(dir)?.filter(({ number }) => !before.has(number)) ?? [];
  const bytesWritten = written.reduce((sum, { size }) => sum + size, 0);
  assert.equal(staleFamilies(dir, REF), '');
  assert.ok(bytesWritten < 25 * MIB, `${bytesWritten} bytes were written`);
  await store.close();
});
