/** The store's cost for one list page, measured as the rows that LevelDB's iterators return. */
import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import type { Store } from '../../../p2p/ports.ts';
import { openStore } from '../../../storage/index.ts';
import { createLevel } from '../../../storage/level/level.ts';
import { keyRef, objectMutation, version } from '../../contract/store-samples.ts';

const roots: string[] = [];
after(() => Promise.all(roots.map((root) => rm(root, { recursive: true, force: true }))));

const BATCH = 1_000;
const CONFLICT_EVERY = 100;
const name = (index: number): string => `folder-${index % 10}/key-${String(index).padStart(6, '0')}`;

interface Counted {
  readonly store: Store;
  readonly rows: { read: number; bytes: number };
}

/** A store of `count` keys in ten folders, one in a hundred in conflict. */
async function storeOf(count: number): Promise<Counted> {
  const root = await mkdtemp(join(tmpdir(), 'ringleaf-pages-'));
  roots.push(root);
  const rows = { read: 0, bytes: 0 };
  const store = await openStore({
    dir: join(root, 'store'),
    createLevel: (dir) => {
      const level = createLevel(dir);
      const iterator = level.iterator.bind(level);
      level.iterator = ((options: Parameters<typeof iterator>[0]) => {
        const one = iterator(options);
        const nextv = one.nextv.bind(one) as (size: number) => Promise<[Buffer, Buffer][]>;
        one.nextv = async (size: number) => {
          const chunk = await nextv(size);
          rows.read += chunk.length;
          for (const [, value] of chunk) rows.bytes += value.length;
          return chunk;
        };
        return one;
      }) as typeof level.iterator;
      return level;
    },
  });
  for (let from = 0; from < count; from += BATCH) {
    const batch = Array.from({ length: BATCH }, (_, at) => from + at).map((index) => {
      const siblings = index % CONFLICT_EVERY === 0 ? 2 : 1;
      return objectMutation(keyRef('notes', name(index)), 'v', { siblings });
    });
    await store.commit(batch);
  }
  return { store, rows };
}

// @tier ci, portable
test('CQ-2 CQ-6 the store reads only a page’s rows, whatever its size', async () => {
  const list = { bucket: 'notes', prefix: '', after: undefined, limit: 21, conflictsOnly: false } as const;
  for (const count of [1_000, 50_000]) {
    const { store, rows } = await storeOf(count);
    const cost = async (ask: () => Promise<readonly unknown[]>): Promise<readonly [number, number]> => {
      rows.read = 0;
      const found = await ask();
      return [found.length, rows.read];
    };
    assert.deepEqual(await cost(() => store.list(list)), [21, 21]);
    assert.deepEqual(await cost(() => store.list({ ...list, after: name(count / 2) })), [21, 21]);
    assert.deepEqual(await cost(() => store.list({ ...list, prefix: 'folder-7/' })), [21, 21]);
    assert.deepEqual(
      await cost(() => store.list({ ...list, prefix: 'folder-7/', after: name(count / 2 + 7) })),
      [21, 21],
    );
    assert.deepEqual(
      await cost(() => store.list({ ...list, prefix: `folder-9/key-${String(count - 1).padStart(6, '0')}` })),
      [1, 1],
    );
    assert.deepEqual(await cost(() => store.conflicts({ bucket: undefined, after: undefined, limit: 5 })), [5, 5]);
    assert.deepEqual(await cost(() => store.buckets()), [1, 1]);
    rows.read = 0;
    assert.deepEqual(
      [store.counts().keys, store.counts().conflicts, rows.read],
      [count, new Map([['notes', count / CONFLICT_EVERY]]), 0],
      'counts must not need a scan',
    );
    await store.close();
  }
});

test('ST-188 the store counts the rows that scans and lookups return', async (t) => {
  const { store } = await storeOf(0);
  t.after(() => store.close());
  const refs = ['a', 'b', 'c'].map((key) => keyRef('notes', key));
  await store.commit(refs.map((ref) => objectMutation(ref, 'v')));
  const rowsReadBy = async (read: () => Promise<unknown>): Promise<number> => {
    const before = store.counts().rowsRead;
    await read();
    return store.counts().rowsRead - before;
  };
  assert.equal(await rowsReadBy(() => store.scanPartition(1, undefined, 10)), 3);
  assert.equal(await rowsReadBy(() => store.read(keyRef('notes', 'a'))), 1);
  assert.equal(await rowsReadBy(() => store.read(keyRef('notes', 'missing'))), 0);
});

test('ST-7 a list reads no value, and an overwrite reads one row of a full history', async (t) => {
  const { store, rows } = await storeOf(0);
  t.after(() => store.close());
  const ref = keyRef('notes', 'k');
  const value = new Uint8Array(10_000);
  await store.commit([objectMutation(ref, value), ...Array.from({ length: 10 }, (_, at) => version(ref, at + 1))]);
  const before = store.counts().rowsRead;
  rows.bytes = 0;
  await store.list({ bucket: 'notes', prefix: '', after: undefined, limit: 10, conflictsOnly: false });
  assert.equal(store.counts().rowsRead, before + 1);
  assert.ok(rows.bytes > 0 && rows.bytes < value.length, `the list read ${rows.bytes} bytes`);
  await store.commit([version(ref, 11)]);
  assert.equal(store.counts().rowsRead, before + 2);
});
