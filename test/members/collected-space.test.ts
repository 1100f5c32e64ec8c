// @tier full: collects 100,000 tombstones on LevelDB
import assert from 'node:assert/strict';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { batchesOf } from '../../p2p/kernel/batches.ts';
import { uncachedKeyRef } from '../../p2p/ring/position.ts';
import { tombstoneBatch } from '../sim/versions/tombstone-batch.ts';
import { withDiskStores } from './disk-stores.ts';
import { formTeam } from './virtual-team.ts';

const KEYS = 100_000;
const PARTITIONS = 16;
const DAY_MS = 86_400_000;
const config = { collectionIntervalMs: 5_000, collectionQuietMs: 10_000 };

test('RP-4 the disk space of collected tombstones returns by the next round', async (t) => {
  const { team, ada } = await formTeam(t, ['ada'], { config, partitions: PARTITIONS, adapt: withDiskStores });
  const dir = join(ada.dataDir, 'store');
  const storeBytes = (): number =>
    readdirSync(dir).reduce((sum, name) => sum + (statSync(join(dir, name), { throwIfNoEntry: false })?.size ?? 0), 0);
  const seed = async (keys: readonly string[], days: number): Promise<void> => {
    const refs = keys.map((key) => uncachedKeyRef('sessions', key, PARTITIONS));
    for (const batch of batchesOf(tombstoneBatch(refs, team.clock.wallMs() - days * DAY_MS), 2_000))
      await ada.store.commit(batch);
  };
  const untilCollected = (count: number) =>
    team.until(() => assert.equal(ada.member.backend.activeSession.engine.collection().reaped, count));

  await seed(
    Array.from({ length: KEYS }, (_, index) => `session-${index}`),
    31,
  );
  await seed(['later'], 29);
  await ada.store.purge();
  const before = storeBytes();
  await untilCollected(KEYS);
  const dropped = storeBytes();
  team.clock.jump(2 * DAY_MS);
  await untilCollected(KEYS + 1);
  const after = storeBytes();
  t.diagnostic(`${before} bytes before, ${dropped} after the last drop, ${after} after the next round`);
  assert.ok(after < before / 10, `${after} of ${before} bytes are left`);
});
