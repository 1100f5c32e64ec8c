import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { ClassicLevel } from 'classic-level';
import { seal, unseal } from '../../../../storage/base/envelope.ts';
import { liveKey, systemKey } from '../../../../storage/base/keyspace.ts';
import { openStore } from '../../../../storage/index.ts';
import { Database } from '../../../../storage/level/database.ts';
import { keyRef, objectMutation } from '../../../contract/store-samples.ts';
import { COUNTS_BUCKET } from '../../../../p2p/buckets.ts';

const LIVE = ['k100', 'k300', 'k500'];
const rowOf = (key: string) => liveKey(keyRef(COUNTS_BUCKET, key).id);

/** A ledger of 500 keys, of which all but `LIVE` are deleted. */
async function ledger(t: TestContext) {
  const root = await mkdtemp(join(tmpdir(), 'ringleaf-live-'));
  const dir = join(root, 'store');
  let store = await openStore({ dir });
  t.after(() => store.close().then(() => rm(root, { recursive: true })));
  const write = (keys: readonly string[], live: number) =>
    store.commit(keys.map((key) => objectMutation(keyRef(COUNTS_BUCKET, key), 'x', { live })));
  const list = async (range = {}) => {
    const all = { bucket: COUNTS_BUCKET, prefix: '', after: undefined, limit: 1_000, conflictsOnly: false };
    return (await store.list({ ...all, liveOnly: true, ...range })).map(({ key }) => key);
  };
  const reopen = async (change?: (level: ClassicLevel<Buffer, Buffer>) => Promise<void>) => {
    await store.close();
    const level = new ClassicLevel<Buffer, Buffer>(dir, { keyEncoding: 'buffer', valueEncoding: 'buffer' });
    await change?.(level);
    await level.close();
    store = await openStore({ dir });
  };
  const keys = Array.from({ length: 500 }, (_, index) => `k${100 + index}`);
  await write(keys, 1);
  assert.deepEqual(await list(), keys);
  await write(keys, 0);
  await write(LIVE, 1);
  return { list, reopen };
}

test('CQ-161 listing the live ledger reads no tombstone, also after a restart', async (t) => {
  const { list, reopen } = await ledger(t);
  await reopen();
  let rows = 0;
  const walk = Reflect.get(Database.prototype, 'walk');
  t.mock.method(
    Database.prototype,
    'walk',
    function (this: Database, ...[range, chunk, visit]: Parameters<typeof walk>) {
      return walk.call(this, range, chunk, (key, row) => {
        rows += Number(key.includes(COUNTS_BUCKET));
        return visit(key, row);
      });
    },
  );
  assert.deepEqual([await list(), rows], [LIVE, 3]);
  assert.deepEqual([await list({ after: 'k100', limit: 1 }), await list({ prefix: 'k5' })], [['k300'], ['k500']]);
});

test('CQ-161 the index is rebuilt after a release that does not maintain it', async (t) => {
  const { list, reopen } = await ledger(t);
  await reopen(async (level) => {
    const key = systemKey('identity');
    const saved = JSON.parse(unseal(key, (await level.get(key))!)!.toString()) as object;
    await level.put(key, seal(key, Buffer.from(JSON.stringify({ ...saved, hasLiveIndex: undefined }))));
    await level.del(rowOf('k300'));
    await level.put(rowOf('k101'), seal(rowOf('k101')));
  });
  assert.deepEqual(await list(), LIVE);
});

test('CQ-161 a damaged index hides no key', async (t) => {
  const { list, reopen } = await ledger(t);
  await reopen(async (level) => {
    await level.del(rowOf('k300'));
    await level.put(rowOf('k3O0'), seal(rowOf('k300')));
  });
  assert.deepEqual([await list(), await list()], [LIVE, LIVE]);
});
