/** When the index applies changes, using an empty store. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { SearchIndexFollower, type FollowerInit } from '../../../../../main/data/search/follower.ts';
import { testScope, VirtualClock } from '../../../../virtual-time.ts';

/** The number of checks during which a pending change must stay unindexed. */
const LOOKS = 3;

const EMPTY_STORE: FollowerInit['store'] = {
  leaves: () => Promise.resolve([]),
  leafEntries: () => Promise.resolve([]),
  read: () => Promise.resolve(undefined),
};
const EMPTY_INDEX: Omit<FollowerInit['index'], 'add'> = {
  sums: () => Promise.resolve(new Map()),
  compare: () => Promise.resolve([]),
  addPending: () => Promise.resolve(),
  takePending: () => Promise.resolve([]),
  save: () => Promise.resolve(),
};

test('a busy member indexes pending changes at a query', async () => {
  const taken: string[] = [];
  let looks = 0;
  const index: FollowerInit['index'] = {
    ...EMPTY_INDEX,
    add: (documents) => Promise.resolve(void taken.push(...documents.map(({ key }) => key))),
  };
  const clock = new VirtualClock();
  const scope = testScope(clock);
  const follower = new SearchIndexFollower(scope, {
    store: EMPTY_STORE,
    index,
    partitions: 1,
    showsLatest: () => false,
    isBusy: () => (looks += 1) > 0,
  });
  await clock.advance(0);
  assert.ok(await follower.catchUp());
  follower.changed('notes', 'plan');
  await clock.advance(5_000);
  assert.ok(looks >= LOOKS);
  assert.deepEqual(taken, []);
  assert.ok(await follower.catchUp());
  assert.deepEqual([taken, scope.warnings], [['plan'], []]);
  await scope.stop();
});

test('a start lists no key of a bucket that the index omits', async (t) => {
  const leafEntries = t.mock.fn(EMPTY_STORE.leafEntries);
  const omitted = new Set(['sessions']);
  const clock = new VirtualClock();
  const scope = testScope(clock);
  const follower = new SearchIndexFollower(scope, {
    store: { ...EMPTY_STORE, leaves: async () => [{ bucket: 'sessions', leaves: Uint8Array.of(1) }], leafEntries },
    index: { ...EMPTY_INDEX, add: () => Promise.resolve() },
    partitions: 1,
    showsLatest: () => false,
    omits: (bucket) => omitted.has(bucket),
    isBusy: () => false,
  });
  await clock.advance(0);
  assert.deepEqual([await follower.catchUp(), leafEntries.mock.callCount()], [true, 0]);
  omitted.clear();
  follower.compareAgain();
  await clock.advance(0);
  assert.equal(leafEntries.mock.callCount(), 1);
  await scope.stop();
});

const KEYS = 5_000;
const BATCH_MS = 50;

/** Starts a long run of indexing on an idle member, which then becomes busy. */
async function startLongRun(t: TestContext) {
  const clock = new VirtualClock();
  const scope = testScope(clock);
  const state = { indexed: 0, isBusy: false };
  const follower = new SearchIndexFollower(scope, {
    store: EMPTY_STORE,
    index: {
      ...EMPTY_INDEX,
      async add(documents) {
        state.isBusy ||= state.indexed === 0;
        await clock.sleep(BATCH_MS, scope.signal);
        state.indexed += documents.length;
      },
    },
    partitions: 1,
    showsLatest: () => false,
    isBusy: () => state.isBusy,
  });
  t.after(() => scope.stop());
  await clock.advance(0);
  for (let at = 0; at < KEYS; at += 1) follower.changed('notes', `key ${at}`);
  await clock.advance(3_000);
  return { clock, state, follower };
}

test('a long run of indexing yields to requests, but goes on', async (t) => {
  const { clock, state } = await startLongRun(t);
  assert.ok(state.indexed > 0 && state.indexed <= 1_500, `${state.indexed} keys are indexed`);
  await clock.advance(10_000);
  assert.equal(state.indexed, KEYS);
});

test('indexing stops yielding when the requests end', async (t) => {
  const { clock, state } = await startLongRun(t);
  state.isBusy = false;
  await clock.advance(1_000);
  assert.equal(state.indexed, KEYS);
});

test('indexing stops yielding for a query, also after that query has given up', async (t) => {
  const { clock, state, follower } = await startLongRun(t);
  const answer = follower.catchUp();
  await clock.advance(1_000);
  assert.deepEqual([await answer, state.indexed], [false, KEYS]);
});

test('an idle member indexes a key at its first change, and when its editing has ended', async (t) => {
  const clock = new VirtualClock();
  const scope = testScope(clock);
  t.after(() => scope.stop());
  const taken: string[] = [];
  const follower = new SearchIndexFollower(scope, {
    store: EMPTY_STORE,
    index: { ...EMPTY_INDEX, add: async (documents) => void taken.push(...documents.map(({ key }) => key)) },
    partitions: 1,
    showsLatest: () => false,
    isBusy: () => false,
  });
  await clock.advance(0);
  for (let at = 0; at < 30; at += 1) {
    follower.changed('notes', 'plan');
    await clock.advance(5_000);
  }
  follower.changed('notes', 'other');
  assert.ok(await follower.catchUp(() => true));
  assert.deepEqual(taken, ['plan', 'other']);
  await clock.advance(3_000);
  assert.deepEqual(taken, ['plan', 'other', 'plan']);
});

test('a key that changes again after a spill does not keep its scan', async (t) => {
  const clock = new VirtualClock();
  const scope = testScope(clock);
  t.after(() => scope.stop());
  const follower = new SearchIndexFollower(scope, {
    store: EMPTY_STORE,
    index: { ...EMPTY_INDEX, add: () => Promise.resolve() },
    partitions: 1,
    showsLatest: () => false,
    isBusy: () => false,
  });
  await clock.advance(0);
  follower.changed('notes', 'plan');
  follower.changed('notes', 'plan');
  const [scanned] = follower.edited();
  for (let at = 0; at < 20_000; at += 1) follower.changed('rows', `key ${at}`);
  follower.changed('notes', 'plan');
  await clock.advance(2_000);
  assert.ok(await follower.catchUp(() => true));
  // A link query would reuse its scan of the earlier text.
  assert.ok(scanned !== undefined && !follower.edited().includes(scanned));
});

test('the follower does not poll while nothing is pending, or only a key that is being edited', async (t) => {
  const clock = new VirtualClock();
  const scope = testScope(clock);
  t.after(() => scope.stop());
  const taken: string[] = [];
  let looks = 0;
  const follower = new SearchIndexFollower(scope, {
    store: EMPTY_STORE,
    index: { ...EMPTY_INDEX, add: async (documents) => void taken.push(...documents.map(({ key }) => key)) },
    partitions: 1,
    showsLatest: () => false,
    isBusy: () => (looks += 1) < 0,
  });
  await clock.advance(60_000);
  assert.equal(looks, 0);
  for (let at = 0; at < 60; at += 1) {
    follower.changed('notes', 'plan');
    await clock.advance(1_000);
  }
  assert.ok(looks < 60, `the load was polled ${looks} times`);
  follower.changed('notes', 'other');
  await clock.advance(1_000);
  assert.deepEqual(taken, ['plan', 'other']);
  await clock.advance(6_000);
  assert.deepEqual(taken, ['plan', 'other', 'plan']);
});
