// @tier full: simulates six full rounds of tombstone collection
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DEFAULT_CONFIG } from '../../../p2p/config.ts';
import { ALL, DAY_MS, CollectionLab } from './collection-lab.ts';

const SHARE = 21_845;
const PER_DAY_MIN = 500_000;

test('RP-20 three members collect 500,000 deletions a day', (t) => {
  // Collection has its default timing. The scrub is off, because each of its pages sorts the simulated disk.
  const { exchangeIntervalMs } = DEFAULT_CONFIG;
  const lab = new CollectionLab({ rowMs: 0.016, config: { exchangeIntervalMs, scrubIntervalMs: DAY_MS } });
  const disks = ALL.map((name) => lab.member(name).disk);
  for (const disk of disks) disk.purgeMs = 60_000;
  const keys = ALL.flatMap((name) => lab.keysOf(name, 2 * SHARE));
  lab.seedTombstones(keys, 31);
  const tookMs = lab.until(
    'every member has dropped every tombstone',
    () => ALL.every((name) => lab.progress(name).reaped >= keys.length),
    (keys.length / PER_DAY_MIN) * DAY_MS,
  );
  // Anti-entropy returns the tombstones that it finds between the peers' drop and the proposer's.
  lab.run(10 * exchangeIntervalMs);
  const returned = new Set(disks.flatMap(({ objects }) => [...objects.keys()])).size;
  const perDay = Math.round(((keys.length - returned) / tookMs) * DAY_MS);
  t.diagnostic(`${perDay} deletions a day; ${returned} of ${keys.length} tombstones returned`);
  assert.ok(perDay >= PER_DAY_MIN);
});
