/** The rows that the follower reads for a burst of writes, with a real store and a real index. */
import assert from 'node:assert/strict';
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { openEncryptedIndex } from '../../../../../main/data/search/encrypted-index.ts';
import { type FollowerInit, SearchIndexFollower } from '../../../../../main/data/search/follower.ts';
import { openIndex } from '../../../../../main/data/search/index-file.ts';
import { openSearch } from '../../../../../main/data/search/search.ts';
import { DEFAULT_SETTINGS, type Notice } from '../../../../../p2p/index.ts';
import { openStore } from '../../../../../storage/index.ts';
import { until } from '../../../../cluster/harness/member-harness.ts';
import { TEST_KEY } from '../../../../contract/store-formats.ts';
import { testScope, VirtualClock } from '../../../../virtual-time.ts';
import { commitText, dropKey } from './stored-texts.ts';

const PARTITIONS = 2;
const PENDING_MAX = 20;
const OLD_KEYS = 400;
const BURST_KEYS = 70;
const COMPARE_AGAIN_MS = 10 * 60_000;

const keysOf = (stem: string, count: number): string[] => Array.from({ length: count }, (_, at) => `${stem} ${at}`);
const BURST = keysOf('burst', BURST_KEYS);

async function storeWithOldKeys(t: TestContext, beforeClosing: () => Promise<void>) {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-burst-'));
  const store = await openStore({ dir: join(dir, 'store') });
  t.after(async () => {
    await beforeClosing();
    await store.close();
    await rm(dir, { recursive: true, force: true });
  });
  let writersRows = 0;
  /** Writes without a change notice. */
  const commit = async (keys: readonly string[], text: string, bucket = 'notes'): Promise<void> => {
    const before = store.counts().rowsRead;
    await Promise.all(keys.map((key) => commitText(store, { bucket, key, text, partitions: PARTITIONS })));
    writersRows += store.counts().rowsRead - before;
  };
  await commit(keysOf('old', OLD_KEYS), 'apple');
  /** Returns a function that counts the rows read from now on, except by `commit`. */
  const countRows = (): (() => number) => {
    const before = store.counts().rowsRead - writersRows;
    return () => store.counts().rowsRead - writersRows - before;
  };
  return { dir, store, commit, countRows };
}

/** A follower that has indexed the old keys. It works only while the test waits for it. */
async function followStore(t: TestContext, open: typeof openIndex = openIndex) {
  const { dir, store, commit, countRows } = await storeWithOldKeys(t, () => running.scope.stop());
  const clock = new VirtualClock();
  const hooks = { isDiskFull: false, beforeLeaves: (): Promise<void> => Promise.resolve() };
  const start = () => {
    const scope = testScope(clock);
    const index = open(join(dir, 'search', 'team.sqlite'));
    scope.onStop(() => index.close());
    const whenWritable = <T>(write: () => T): T => {
      if (hooks.isDiskFull) throw new Error('The disk is full.');
      return write();
    };
    const calls: FollowerInit['index'] = {
      sums: async () => index.sums(),
      compare: async (leaves, entries) => index.compare(leaves, entries),
      add: async (documents) => whenWritable(() => index.add(documents)),
      save: async () => index.save(),
      addPending: async (keys) => whenWritable(() => index.addPending(keys)),
      takePending: async (from, limit) => index.takePending(from, limit),
    };
    const follower = new SearchIndexFollower(scope, {
      store: {
        leaves: (partition) => hooks.beforeLeaves().then(() => store.leaves(partition)),
        leafEntries: (partition, span) => store.leafEntries(partition, span),
        read: (ref) => store.read(ref),
      },
      index: calls,
      partitions: PARTITIONS,
      pendingMax: PENDING_MAX,
      showsLatest: () => false,
      isBusy: () => false,
    });
    return { scope, index, follower };
  };
  let running = start();
  const isComplete = async (): Promise<boolean> => {
    const answer = running.follower.catchUp();
    await clock.advance(1_000);
    return answer;
  };
  const untilComplete = (): Promise<void> => until('the index is complete', isComplete);
  await untilComplete();
  return {
    dir,
    store,
    clock,
    hooks,
    commit,
    countRows,
    isComplete,
    untilComplete,
    async put(keys: readonly string[], text: string): Promise<void> {
      await commit(keys, text);
      for (const key of keys) running.follower.changed('notes', key);
    },
    hits: (word: string): number => running.index.find({ words: [[word]], from: 0, limit: 9_999 }).keys.length,
    async restart(): Promise<void> {
      await running.scope.stop();
      running = start();
    },
  };
}

function assertTwoRowsEach(rows: number, keys: number): void {
  assert.ok(rows <= 2 * keys, `${rows} rows were read for ${keys} keys`);
}

test('a burst reads at most two rows for each of its keys, whatever else its bucket holds', async (t) => {
  const { put, hits, countRows, untilComplete } = await followStore(t);
  const rows = countRows();
  await put(BURST, 'walnut');
  await untilComplete();
  assertTwoRowsEach(rows(), BURST_KEYS);
  assert.deepEqual([hits('walnut'), hits('apple')], [BURST_KEYS, OLD_KEYS]);
});

// @tier ci
test('a burst of several pages that overwrites its keys reads at most two rows for each', async (t) => {
  const { put, hits, countRows, untilComplete } = await followStore(t);
  const keys = [...keysOf('burst', 1_200), '\uFEFFbegins with a byte order mark'];
  const rows = countRows();
  for (const text of ['hazel', 'almond', 'walnut']) await put(keys, text);
  await untilComplete();
  assertTwoRowsEach(rows(), keys.length);
  assert.deepEqual([hits('walnut'), hits('almond')], [keys.length, 0]);
});

test('a start after a stop reads only the keys that were pending', async (t) => {
  const { put, hits, countRows, restart, untilComplete } = await followStore(t);
  await put(BURST, 'walnut');
  const rows = countRows();
  await restart();
  await untilComplete();
  assertTwoRowsEach(rows(), BURST_KEYS);
  assert.equal(hits('walnut'), BURST_KEYS);
});

for (const comparison of ['start-up', 'periodic'])
  // @tier ci
  test(`the ${comparison} comparison scans no leaf for a burst that arrives meanwhile`, async (t) => {
    const { put, hits, hooks, clock, countRows, restart, isComplete } = await followStore(t);
    const writes: Promise<void>[] = [];
    hooks.beforeLeaves = () => (writes[0] ??= put(BURST, 'walnut'));
    const rows = countRows();
    await (comparison === 'periodic' ? clock.advance(COMPARE_AGAIN_MS) : restart());
    await until('the burst is indexed', async () => (await isComplete()) && hits('walnut') === BURST_KEYS);
    assertTwoRowsEach(rows(), BURST_KEYS);
  });

// @tier ci
test('a start finds the changes whose names a crash has lost, although their leaves keep changing', async (t) => {
  const { store, put, commit, hits, hooks, restart, untilComplete } = await followStore(t);
  await commit(keysOf('lost', 30), 'hazel');
  await dropKey(store, { bucket: 'notes', key: 'old 0', partitions: PARTITIONS });
  hooks.beforeLeaves = () => put(BURST, 'walnut');
  await restart();
  await untilComplete();
  assert.deepEqual([hits('hazel'), hits('apple'), hits('walnut')], [30, OLD_KEYS - 1, BURST_KEYS]);
});

// @tier ci
test('a full disk loses no key of a burst, and the index is incomplete meanwhile', async (t) => {
  const { put, hits, hooks, clock, isComplete, untilComplete } = await followStore(t);
  hooks.isDiskFull = true;
  await put(keysOf('burst', 3 * PENDING_MAX), 'walnut');
  assert.equal(await isComplete(), false);
  hooks.isDiskFull = false;
  await clock.advance(60_000);
  await untilComplete();
  assert.equal(hits('walnut'), 3 * PENDING_MAX);
});

for (const [format, open] of [
  ['plain', openIndex],
  ['encrypted', (file: string) => openEncryptedIndex(file, TEST_KEY)],
] as const)
  // @tier ci
  test(`only a plain index shows the names of pending keys (${format})`, async (t) => {
    const { dir, put, hits, untilComplete } = await followStore(t, open);
    await put(keysOf('quetzalcoatl', BURST_KEYS), 'walnut');
    const entries = await readdir(join(dir, 'search'), { withFileTypes: true });
    const files = entries.filter((entry) => entry.isFile()).map(({ name }) => readFile(join(dir, 'search', name)));
    assert.equal(Buffer.concat(await Promise.all(files)).includes('quetzalcoatl'), format === 'plain');
    await untilComplete();
    assert.equal(hits('walnut'), BURST_KEYS);
  });

// @tier ci
test('a burst before the index opens costs no scan, and one without search costs no row', async (t) => {
  let scope = testScope();
  const { dir, store, commit, countRows } = await storeWithOldKeys(t, () => scope.stop());
  let notify: (notice: Notice) => void = () => undefined;
  const open = () =>
    openSearch(scope, {
      dataDir: dir,
      store,
      team: 'team',
      partitions: PARTITIONS,
      engine: {
        bucketSettings: () => DEFAULT_SETTINGS,
        onNotice(handler) {
          notify = handler;
          return () => undefined;
        },
      },
      switches: { off: new Set(['sessions']), onChange: () => () => undefined },
    });
  let search = open();
  const untilComplete = (): Promise<void> => until('the index is complete', () => search.linkIndex().catchUp(0));
  const rowsAtStart = async (bucket: string): Promise<number> => {
    await scope.stop();
    scope = testScope();
    search = open();
    const rows = countRows();
    await commit(BURST, 'walnut', bucket);
    for (const key of BURST) notify({ kind: 'put', bucket, key, context: () => '', by: 'ada', writtenAt: 0 });
    await untilComplete();
    return rows();
  };
  await untilComplete();
  assert.equal(await rowsAtStart('sessions'), 0);
  assertTwoRowsEach(await rowsAtStart('notes'), BURST_KEYS);
  assert.equal((await search.find({ q: 'walnut', from: 0, limit: 999 })).hits.length, BURST_KEYS);
});
