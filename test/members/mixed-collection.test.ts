// @tier ci
// @needs history
/** This release and 0.6 vote on each other's tombstones. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyRef } from '../../p2p/ring/position.ts';
import { TIMEOUT } from '../patience.ts';
import { tombstoneBatch } from '../sim/versions/tombstone-batch.ts';
import { loadRelease } from './releases.ts';
import { formTeam } from './virtual-team.ts';

const DAY_MS = 86_400_000;
const PARTITIONS = 16;
/** The same settings under the names that 0.6 reads. */
const releasedConfig = { reapIntervalMs: 5_000, reapQuietMs: 10_000 };
const config = { collectionIntervalMs: 5_000, collectionQuietMs: 10_000, ...releasedConfig };

const released = await loadRelease('fcc70895');

test('RP-9 RP-20 a team with 0.6 collects in rounds that fit its votes', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada'], { config, partitions: PARTITIONS });
  const ben = await team.add('ben', released);
  await ben.call('join', { invite: (await ada.call('invite', {})).invite });
  await team.until(async () => assert.equal((await ben.call('status', {})).membership?.status, 'up'));
  await team.pass(5_000);

  const refs = Array.from({ length: 8_000 }, (_, index) => keyRef('notes', `k${index}`, PARTITIONS));
  const { memberId } = await ada.call('status', {});
  const isAdas = new Map<number, boolean>();
  for (const { bucket, key, partition } of refs)
    if (!isAdas.has(partition))
      isAdas.set(partition, (await ada.call('placement', { bucket, key })).primaries[0] === memberId);
  const seed = (batch: ReturnType<typeof tombstoneBatch>) =>
    team.run(Promise.all([ada.store.commit(batch), ben.store.commit(batch)]));
  const untilCollected = (count: number) =>
    team.until(async () => {
      for (const device of [ada, ben]) assert.equal((await device.call('status', {})).reaping.reaped, count);
    }, 120_000);
  const dueAt = team.clock.wallMs() - 30 * DAY_MS;

  // None is overdue, so ada proposes only her full share of 4,096 ÷ 2, while 0.6 proposes whatever is due.
  const adas = refs.filter(({ partition }) => isAdas.get(partition)).slice(0, 2_050);
  const bens = refs.filter(({ partition }) => !isAdas.get(partition)).slice(0, 100);
  await seed(tombstoneBatch([...adas, ...bens], dueAt));
  await untilCollected(2_048 + 100);
  await team.until(async () => assert.equal((await ada.call('status', {})).reaping.tombstones?.count, 2));
  const metrics = await ada.member.backend.metrics.text();
  assert.match(metrics, /^ringleaf_tombstones 2$/m);
  assert.match(metrics, /^ringleaf_tombstone_oldest_age_seconds 2592\d{3}\b/m);

  team.clock.jump(DAY_MS);
  await untilCollected(2_050 + 100);
  for (const { store, errors } of [ada, ben])
    assert.deepEqual([await team.run(store.deletions(undefined, 1)), errors], [[], []]);
});
