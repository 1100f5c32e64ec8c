/** An absence raises no alarm about a class of buckets that holds nothing. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PARTS_BUCKET } from '../../../p2p/buckets.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import { FIVE, Office } from './office.ts';

const STRANDED = [{ n: 3, fewest: 0 }];

/** Six devices with one folder. `owners` are the three that would own `key` in a bucket with the default `n`. */
function withFolder(): { office: Office; key: string; owners: readonly string[] } {
  const office = new Office({ up: [...FIVE, 'fay'], buckets: { notes: 'all' } });
  const refs = Array.from({ length: 50 }, (_, index) => keyRef('plain', `k${index}`, office.partitions));
  const ref = refs.find((one) => !office.primaries(one).includes('ada'))!;
  return { office, key: ref.key, owners: office.primaries(ref) };
}

test('SB-9 an empty class is skipped, except before a removal', () => {
  const { office, owners } = withFolder();
  office.kill(...owners);
  office.pass(8);
  assert.deepEqual(office.snapshot('ada').reported, [{ n: 'all', wanted: 3, short: 0, fewest: 3 }]);
  assert.ok(office.member('ada').node!.handoff.standby.lastOwned(owners) > 0);
});

// @tier ci, portable
test('SB-9 a class counts once a peer with a key connects', () => {
  const { office, key, owners } = withFolder();
  office.put('plain', key, 'one', owners[0], { w: 'all' });
  office.kill(...owners);
  office.pass(8);
  // Without disk space, ada pulls no copy of her own.
  office.member('ada').feed({ kind: 'free-space', bytes: 1024 ** 3 });
  office.member(owners[0]!).start();
  office.until('the class counts', () => office.snapshot('ada').reported?.[0]?.n === 3);
});

// @tier ci, portable
test('SB-9 a class counts if a teammate’s sign-off names it', () => {
  const { office, key, owners } = withFolder();
  office.put('plain', key, 'one', owners[0], { w: 'all' });
  office.kill('ada');
  office.ask(owners[0]!, { kind: 'sign-off' });
  office.kill(...owners);
  office.member('ada').start();
  office.pass(8);
  for (const name of office.living) assert.partialDeepStrictEqual(office.snapshot(name).reported, STRANDED, name);
});

// @tier ci, portable
test('SB-9 file parts count although no online member has one', () => {
  const { office, owners } = withFolder();
  office.ask('ada', { kind: 'set-bucket', bucket: PARTS_BUCKET, settings: { resolution: 'lww' } });
  office.kill(...owners);
  office.pass(8);
  assert.partialDeepStrictEqual(office.snapshot('ada').reported, STRANDED);
});
