/** The index over an in-memory store with real Merkle leaves. */
import assert from 'node:assert/strict';
import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { openSearch, type Search } from '../../../../../main/data/search/search.ts';
import { DEFAULT_SETTINGS, PARTS_BUCKET, type Notice } from '../../../../../p2p/index.ts';
import { openStore } from '../../../../../storage/index.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';
import { testScope } from '../../../../virtual-time.ts';
import { commitText, dropKey } from './stored-texts.ts';

const PARTITIONS = 8;

interface Desk {
  readonly search: Search;
  put(key: string, text: string, bucket?: string): Promise<void>;
  remove(key: string): Promise<void>;
  /** Reopens the index, as after a restart. @param meanwhile Makes changes without notices. */
  again(meanwhile?: () => Promise<void>): Promise<void>;
  keys(q: string, bucket?: string): Promise<readonly string[]>;
}

async function withStore(run: (desk: Desk, dir: string) => Promise<void>): Promise<void> {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-search-'));
  const store = await openStore({ dir: join(dir, 'store') });
  const handlers = new Set<(notice: Notice) => void>();
  const engine: Pick<Engine, 'onNotice' | 'bucketSettings'> = {
    bucketSettings: () => DEFAULT_SETTINGS,
    onNotice: (handler) => {
      handlers.add(handler);
      return () => handlers.delete(handler);
    },
  };
  const tell = (bucket: string, key: string): void => {
    for (const handler of handlers) handler({ kind: 'put', bucket, key, context: () => '', by: 'ada', writtenAt: 0 });
  };
  const read: typeof store.read = (ref) =>
    ref.bucket === PARTS_BUCKET ? Promise.reject(new Error('a part of a file was read')) : store.read(ref);
  const readings = { leaves: store.leaves.bind(store), leafEntries: store.leafEntries.bind(store), read };
  let scope = testScope();
  const open = (): Search =>
    openSearch(scope, { dataDir: dir, store: readings, team: 'team', partitions: PARTITIONS, engine });
  let search = open();
  const desk: Desk = {
    get search() {
      return search;
    },
    async put(key, text, bucket = 'notes') {
      await commitText(store, { bucket, key, text, partitions: PARTITIONS });
      tell(bucket, key);
    },
    async remove(key) {
      await dropKey(store, { bucket: 'notes', key, partitions: PARTITIONS });
      tell('notes', key);
    },
    async again(meanwhile = () => Promise.resolve()) {
      await scope.stop();
      await meanwhile();
      scope = testScope();
      search = open();
    },
    async keys(q, bucket) {
      const { hits } = await search.find({ q, limit: 20, from: 0, ...(bucket !== undefined && { bucket }) });
      return hits.map(({ key }) => key);
    },
  };
  try {
    await run(desk, dir);
  } finally {
    await scope.stop();
    await store.close();
    await rm(dir, { recursive: true, force: true });
  }
}

test('the index finds umlauts in both spellings', async () => {
  await withStore(async ({ put, keys }) => {
    const texts = { with: 'Herr Müller, Größe 5', without: 'Herr Mueller, Groesse 5', bare: 'Herr Muller, Grosse 5' };
    for (const [key, text] of Object.entries(texts)) await put(key, text);
    const found = async (q: string): Promise<readonly string[]> => (await keys(q)).toSorted();
    await soon(async () => assert.deepEqual(await found('Müller Größe'), ['bare', 'with', 'without']));
    assert.deepEqual(await found('größe mü'), ['bare', 'with', 'without']);
    assert.deepEqual(await found('Mueller Groesse'), ['with', 'without']);
    assert.deepEqual(await found('Muller Grosse'), ['bare', 'with']);
  });
});

// @tier ci
test('a cut answer is not complete', async () => {
  await withStore(async ({ put, search }) => {
    await put('parts', Array.from({ length: 300 }, (_, at) => `p${at}x777`).join(' '));
    const find = async (q: string, loose: boolean): Promise<readonly unknown[]> => {
      const { hits, complete, cut } = await search.find({ q, loose, limit: 20, from: 0 });
      return [hits.length, complete, cut];
    };
    await soon(async () => assert.deepEqual(await find('777', true), [1, false, true]));
    assert.deepEqual(await find('9x777', true), [1, true, undefined]);
    assert.deepEqual(await find('777', false), [0, true, undefined]);
  });
});

test('a change is found, a replaced or deleted value not', async () => {
  await withStore(async ({ put, remove, keys }) => {
    await put('plan', 'Paint the kitchen');
    await soon(async () => assert.deepEqual(await keys('kitchen'), ['plan']));
    await put('plan', 'Paint the hall');
    await soon(async () => assert.deepEqual([await keys('hall'), await keys('kitchen')], [['plan'], []]));
    await remove('plan');
    await soon(async () => assert.deepEqual(await keys('hall'), []));
  });
});

// @tier ci
test('file parts are indexed without being read', async () => {
  await withStore(async (desk) => {
    await desk.again(async () => {
      await desk.put('file/0', 'apple', PARTS_BUCKET);
      await desk.put('a', 'apple');
    });
    await soon(async () => {
      const { hits, complete } = await desk.search.find({ q: 'apple', limit: 20, from: 0 });
      assert.deepEqual([hits.map(({ key }) => key), complete], [['a'], true]);
    });
  });
});

// @tier ci
test('changes while the index was closed are found later', async () => {
  await withStore(async (desk, dir) => {
    await desk.put('a', 'apple');
    await soon(async () => assert.deepEqual(await desk.keys('apple'), ['a']));
    await desk.again(() => desk.put('b', 'apple pie'));
    await soon(async () => assert.deepEqual([...(await desk.keys('apple'))].sort(), ['a', 'b']));
    await desk.again(async () => {
      for (const file of await readdir(join(dir, 'search'))) await writeFile(join(dir, 'search', file), 'no database');
    });
    await soon(async () => {
      const { hits, complete } = await desk.search.find({ q: 'apple', limit: 20, from: 0 });
      assert.deepEqual([hits.length, complete], [2, true]);
    });
  });
});

// @tier ci
test('words of any language are found', async () => {
  await withStore(async ({ put, keys }) => {
    const texts = {
      th: ['ประชุมวันจันทร์ที่กรุงเทพ', 'จันทร์'],
      ja: ['明日は東京都庁舎で会議です', '都庁'],
      hi: ['कल की बैठक', 'बैठक'],
      ko: ['내일 회의', '회의'],
      ar: ['الاجتماع غدًا', 'غدا'],
    } as const;
    for (const [key, [text]] of Object.entries(texts)) await put(key, text);
    await soon(async () => {
      for (const [key, [, word]] of Object.entries(texts)) assert.deepEqual(await keys(word), [key]);
    });
  });
});

// @tier ci
test('every word of a long query must match', async () => {
  await withStore(async ({ put, keys }) => {
    const words = Array.from({ length: 100 }, (_, number) => String.fromCodePoint(0x1000 + number));
    await put('long', words.join(' '));
    await soon(async () => assert.deepEqual(await keys(words.join(' ')), ['long']));
    assert.deepEqual(await keys(`${words.join(' ')} kitchen`), []);
  });
});

// @tier ci
test('title matches rank first, and results can be filtered by bucket and paged', async () => {
  await withStore(async ({ put, keys, search }) => {
    for (let at = 0; at < 5; at += 1) await put(`note ${at}`, 'about the lamp');
    await put('Lamp', 'in the hall');
    await put('lamp', 'elsewhere', 'tools');
    await soon(async () => assert.equal((await keys('lamp')).length, 7));
    assert.deepEqual(new Set((await keys('lamp')).slice(0, 2)), new Set(['Lamp', 'lamp']));
    assert.deepEqual(await keys('lamp', 'tools'), ['lamp']);
    const seen: string[] = [];
    for (let from: number | undefined = 0; from !== undefined;) {
      const { hits, next }: Awaited<ReturnType<Search['find']>> = await search.find({ q: 'lamp', limit: 3, from });
      seen.push(...hits.map(({ bucket, key }) => `${bucket}/${key}`));
      from = next === undefined ? undefined : Number(next);
    }
    assert.deepEqual([seen.length, new Set(seen).size], [7, 7]);
    await assert.rejects(search.find({ q: ' – ', limit: 3, from: 0 }), { code: 'BAD_REQUEST' });
  });
});

// @tier ci
test('a folder is searched by itself, however common a word is', async () => {
  await withStore(async ({ put, search }) => {
    const find = async (folder: string): Promise<readonly string[]> =>
      (await search.find({ q: 'boiler', bucket: 'notes', folder, limit: 20, from: 0 })).hits
        .map(({ key }) => key)
        .toSorted();
    for (const key of ['2019/a', '2019/roof/b', '2019', '20190/c', 'x/2019/d']) await put(key, 'the boiler');
    await put('2019/e', 'the boiler', 'tools');
    await soon(async () => assert.equal((await find('')).length, 5));
    assert.deepEqual(
      [await find('2019/'), await find('2019/roof/'), await find('roof/')],
      [['2019/a', '2019/roof/b'], ['2019/roof/b'], []],
    );
    await assert.rejects(search.find({ q: 'boiler', folder: '2019/', limit: 3, from: 0 }), { code: 'BAD_REQUEST' });
  });
});

// @tier ci, portable
test('whole-word matches rank before prefix matches', async () => {
  await withStore(async ({ put, keys }) => {
    for (const [key, text] of [
      ['a', 'Lamps'],
      ['b', 'One lamp in the hall'],
      ['c', 'Lampshade'],
      ['d', 'Oil for lamps and a lamp'],
    ] as const)
      await put(key, text);
    await soon(async () =>
      assert.deepEqual([await keys('lamp'), await keys('hall la')], [['b', 'd', 'a', 'c'], ['b']]),
    );
  });
});
