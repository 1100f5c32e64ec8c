import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { ClassicLevel } from 'classic-level';
import { liveKey, trashKey } from '../../../../storage/base/keyspace.ts';
import { openStore, type StoreOptions } from '../../../../storage/index.ts';
import { Database } from '../../../../storage/level/database.ts';
import { UNTYPED_MAX } from '../../../../storage/rows/key-indexes.ts';
import { FORMATS } from '../../../contract/store-formats.ts';
import { version } from '../../../contract/store-samples.ts';
import { copyStore } from '../copy-store.ts';
import { BUCKET, DELETED_AT, indexedStore, keysFrom, refOf } from './indexed-store.ts';

const LIVE = ['k1000', 'k1300', 'k1500'];

/** 1,500 keys, of which all but `LIVE` are deleted. */
async function mostlyDeleted(t: TestContext, key: StoreOptions['key']) {
  const subject = await indexedStore(t, (dir) => openStore({ dir, key }));
  await subject.write(keysFrom(1_000, 1_500), 'deleted');
  await subject.write(LIVE, 'live', true);
  return subject;
}

/** Returns the number of the bucket's rows that walks have visited. */
function countRows(t: TestContext): () => number {
  let rows = 0;
  const walk = Reflect.get(Database.prototype, 'walk');
  t.mock.method(
    Database.prototype,
    'walk',
    function (this: Database, ...[range, chunk, visit]: Parameters<typeof walk>) {
      return walk.call(this, range, chunk, (key, row) => {
        rows += Number(key.includes(BUCKET));
        return visit(key, row);
      });
    },
  );
  return () => rows;
}

for (const { name, key, codec } of FORMATS) {
  // @tier ci, portable
  test(`CQ-161 listing live keys reads no tombstone, also after a restart (${name})`, async (t) => {
    const { list, write, reopen, assertNarrows } = await mostlyDeleted(t, key);
    assert.deepEqual(await list({ liveOnly: true }), LIVE);
    await assertNarrows('live', LIVE);
    await write(['k1000'], 'deleted');
    await write(['k2000'], 'live', true);
    await reopen();
    const rows = countRows(t);
    assert.deepEqual([await list({ liveOnly: true }), rows()], [['k1300', 'k1500', 'k2000'], 3]);
    assert.deepEqual(await list({ narrowTo: 'live', after: 'k1300', limit: 1 }), ['k1500']);
    assert.deepEqual(await list({ narrowTo: 'live', prefix: 'k2' }), ['k2000']);
  });

  test(`CQ-161 a build misses no concurrent write (${name})`, async (t) => {
    const { list, write, assertNarrows } = await mostlyDeleted(t, key);
    assert.equal((await list({ narrowTo: 'live', limit: 100 })).length, 100);
    const added = keysFrom(1_001, 40);
    for (const one of added) await write([one], 'live', true);
    await assertNarrows('live', [...LIVE, ...added].sort());
  });

  test(`CQ-161 a put of a new key writes no row of an index that no list has needed (${name})`, async (t) => {
    const { list, write } = await indexedStore(t, (dir) => openStore({ dir, key }));
    await write(keysFrom(100, 100), 'live');
    await list({ liveOnly: true });
    const { mock } = t.mock.method(Database.prototype, 'write');
    await write(['new'], 'live');
    const families = mock.calls.flatMap(({ arguments: [rows] }) => rows.map((row) => row.key.toString('latin1', 0, 1)));
    assert.deepEqual(
      ['i', 'a', 't', 'b'].filter((family) => families.includes(family)),
      ['i'],
    );
  });

  test(`listing files reads no other key, also after a restart or a crash (${name})`, async (t) => {
    const { dir, list, write, reopen } = await indexedStore(t, (at) => openStore({ dir: at, key }));
    await write(keysFrom(100, 200), 'live');
    await write(['deleted', 'file'], 'file');
    await write(['untyped'], 'untyped');
    await write(['deleted'], 'deleted');
    await reopen();
    const rows = countRows(t);
    assert.deepEqual([await list({ narrowTo: 'files' }), rows()], [['file', 'untyped'], 2]);
    const crashed = await indexedStore(t, (to) => {
      copyStore(dir, to);
      return openStore({ dir: to, key });
    });
    await crashed.assertNarrows('files', ['file', 'untyped']);
  });

  test(`a bucket of untyped values writes no row of the index of files, and hides none (${name})`, async (t) => {
    const { list, write, reopen } = await indexedStore(t, (dir) => openStore({ dir, key }));
    const keys = keysFrom(1_000, UNTYPED_MAX);
    await write(keys, 'untyped');
    const { mock } = t.mock.method(Database.prototype, 'write');
    for (const added of ['x', 'y']) {
      await write([added], 'untyped');
      keys.push(added);
      assert.deepEqual(await list({ narrowTo: 'files' }), keys);
      await reopen();
    }
    const families = mock.calls.flatMap(({ arguments: [rows] }) => rows.map((row) => row.key.toString('latin1', 0, 1)));
    assert.ok(!families.includes('b'));
  });

  // @tier ci, portable
  test(`CQ-161 a damaged index hides no key (${name})`, async (t) => {
    const { dir, list, reopen, assertNarrows } = await mostlyDeleted(t, key);
    await assertNarrows('live', LIVE);
    await reopen({
      async whileClosed() {
        const level = new ClassicLevel<Buffer, Buffer>(dir, { keyEncoding: 'buffer', valueEncoding: 'buffer' });
        for (const row of [liveKey(refOf('k1300').id), trashKey(refOf('k1001').id)]) {
          const stored = codec.storedKey(row);
          const value = (await level.get(stored))!;
          await level.del(stored);
          await level.put(Buffer.concat([stored.subarray(0, -1), Buffer.of(stored.at(-1)! ^ 0x40)]), value);
        }
        await level.close();
      },
    });
    assert.deepEqual(await list({ liveOnly: true }), LIVE);
    await assertNarrows('live', LIVE);
    assert.ok((await list({ narrowTo: 'trash' })).includes('k1001'));
  });

  test(`CQ-173 the index of the Trash has the deleted and reused keys, also when it is rebuilt (${name})`, async (t) => {
    const { dir, store, list, write, assertNarrows } = await indexedStore(t, (at) => openStore({ dir: at, key }));
    const emptied = (one: string, deletedAt = DELETED_AT) => ({ bucket: BUCKET, key: one, deletedAt });
    await write(keysFrom(100, 200), 'live');
    await write(['again', 'deleted', 'emptied', 'history', 'late', 'later', 'revived'], 'deleted');
    await write(['moved'], 'moved');
    await write(['reused'], 'reused');
    await write(['revived'], 'live', true);
    await store().commit([version(refOf('history'), 1)]);
    await store().markEmptied([
      ...['again', 'emptied', 'history', 'late', 'reused'].map((one) => emptied(one)),
      emptied('later', DELETED_AT - 1),
    ]);
    await write(['again'], 'deleted');
    await store().commit([version(refOf('late'), 1)]);
    const expected = ['again', 'deleted', 'history', 'late', 'later', 'reused'];
    const rows = countRows(t);
    assert.deepEqual([await list({ narrowTo: 'trash' }), rows()], [expected, expected.length]);
    await assertNarrows('trash', expected);

    const crashed = await indexedStore(t, (to) => {
      copyStore(dir, to);
      return openStore({ dir: to, key });
    });
    assert.equal((await crashed.list({ narrowTo: 'trash' })).length, 209);
    await crashed.assertNarrows('trash', expected);
  });
}
