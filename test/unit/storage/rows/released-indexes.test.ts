// @tier ci
// @needs history
/** Alternates between the storage code of release 0.5 and this one, on one store. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { COUNTS_BUCKET } from '../../../../p2p/buckets.ts';
import { DATA_KEY_SECRET_BYTES, DataKey } from '../../../../storage/cipher/data-key.ts';
import { openStore } from '../../../../storage/index.ts';
import { keyRef, objectMutation, version } from '../../../contract/store-samples.ts';
import { provideRelease } from '../../../provide/release.ts';
import { BUCKET, DELETED_AT, indexedStore, keysFrom, refOf } from './indexed-store.ts';

const SECRET = Buffer.alloc(DATA_KEY_SECRET_BYTES, 7);

async function loadReleased(): Promise<{ readonly openStore: typeof openStore; readonly DataKey: typeof DataKey }> {
  const root = await provideRelease('b5f3b76e');
  const load = (path: string) => import(pathToFileURL(join(root, 'storage', path)).href);
  return { ...(await load('index.ts')), ...(await load('cipher/data-key.ts')) };
}

for (const format of ['plain', 'encrypted'])
  test(`CQ-161 neither release trusts an index that the other has outdated (${format})`, async (t) => {
    const openerOf = (code: Awaited<ReturnType<typeof loadReleased>>) => async (dir: string) =>
      code.openStore({ dir, key: format === 'plain' ? undefined : await code.DataKey.from(SECRET) });
    const [older, newer] = [openerOf(await loadReleased()), openerOf({ openStore, DataKey })];
    const { store, list, write, reopen, assertNarrows } = await indexedStore(t, older);
    const count = (key: string) => store().commit([objectMutation(keyRef(COUNTS_BUCKET, key), 'x')]);
    const counts = () => list({ bucket: COUNTS_BUCKET, liveOnly: true });
    await write(keysFrom(100, 100), 'moved');
    await write(['a'], 'file');
    await write(['b'], 'live');
    await write(['x', 'y', 'z'], 'deleted');
    await count('first');
    assert.deepEqual(await counts(), ['first']);

    await reopen({ as: newer });
    await assertNarrows('live', ['a', 'b']);
    await assertNarrows('trash', ['x', 'y', 'z']);
    await assertNarrows('files', ['a']);
    await store().markEmptied(['y', 'z'].map((key) => ({ bucket: BUCKET, key, deletedAt: DELETED_AT })));
    await count('second');
    await reopen({ as: newer });
    assert.deepEqual([await list({ narrowTo: 'live' }), await list({ narrowTo: 'trash' })], [['a', 'b'], ['x']]);

    await reopen({ as: older });
    assert.deepEqual(await counts(), ['first', 'second']);
    assert.deepEqual(await list({ liveOnly: true }), ['a', 'b']);
    assert.deepEqual((await store().deletions(undefined, 1_000)).at(-1), { bucket: BUCKET, key: 'z', notedAt: 1 });
    await store().purge();
    const { damaged, unlisted } = await store().scan(undefined, 1_000);
    assert.deepEqual([damaged, unlisted, store().counts().corrupt, store().identity.warnings], [[], [], 0, []]);
    await write(['a'], 'deleted');
    await write(['b'], 'file');
    await write(['c'], 'reused');
    await write(['x'], 'live', true);
    await store().commit([version(refOf('y'), 1)]);

    await reopen({ as: newer });
    assert.deepEqual(await list({ liveOnly: true }), ['b', 'c', 'x']);
    await assertNarrows('live', ['b', 'c', 'x']);
    await assertNarrows('trash', ['a', 'c', 'y']);
    await assertNarrows('files', ['b']);
  });
