/** When the index applies changes, using an empty store. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SearchIndexFollower, type FollowerInit } from '../../../../../main/data/search/follower.ts';
import { testScope, VirtualClock } from '../../../../virtual-time.ts';

/** The number of checks during which a pending change must stay unindexed. */
const LOOKS = 3;

test('a busy member indexes pending changes at a query', async () => {
  const taken: string[] = [];
  let looks = 0;
  const index: FollowerInit['index'] = {
    sums: () => Promise.resolve(new Map()),
    compare: () => Promise.resolve([]),
    add: (documents) => Promise.resolve(void taken.push(...documents.map(({ key }) => key))),
    save: () => Promise.resolve(),
  };
  const clock = new VirtualClock();
  const scope = testScope(clock);
  const follower = new SearchIndexFollower(scope, {
    store: {
      leaves: () => Promise.resolve([]),
      leafEntries: () => Promise.resolve([]),
      read: () => Promise.resolve(undefined),
    },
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
