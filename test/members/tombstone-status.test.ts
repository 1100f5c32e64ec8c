// @tier ci
/** The status and the metrics report the tombstones that await their collection. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyRef } from '../../p2p/ring/position.ts';
import { TIMEOUT } from '../patience.ts';
import { tombstoneBatch } from '../sim/versions/tombstone-batch.ts';
import { formTeam } from './virtual-team.ts';

const DAY_MS = 86_400_000;
const PARTITIONS = 16;
const config = { collectionIntervalMs: 5_000, collectionQuietMs: 10_000 };

test('RP-9 a few due tombstones are reported, and collected once they are overdue', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben'], { config, partitions: PARTITIONS });
  const refs = ['a', 'b'].map((key) => keyRef('notes', key, PARTITIONS));
  const batch = tombstoneBatch(refs, team.clock.wallMs() - 30 * DAY_MS);
  await team.run(Promise.all([ada.store.commit(batch), ben.store.commit(batch)]));
  await team.pass(60_000);
  await team.until(async () => assert.equal((await ada.call('status', {})).reaping.tombstones?.count, 2));
  const metrics = await ada.member.backend.metrics.text();
  assert.match(metrics, /^ringleaf_tombstones 2$/m);
  assert.match(metrics, /^ringleaf_tombstone_oldest_age_seconds 2592\d{3}\b/m);

  team.clock.jump(DAY_MS);
  await team.until(async () => {
    for (const device of [ada, ben]) assert.equal((await device.call('status', {})).reaping.reaped, 2);
  }, 120_000);
  for (const { store, errors } of [ada, ben])
    assert.deepEqual([await team.run(store.deletions(undefined, 1)), errors], [[], []]);
});
