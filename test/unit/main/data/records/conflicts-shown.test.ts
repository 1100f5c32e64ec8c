/** LW-110: the conflict count matches the conflict list. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { conflictsShown } from '../../../../../main/data/records/conflicts-shown.ts';
import { DEFAULT_SETTINGS } from '../../../../../p2p/index.ts';

test('LW-110 hidden siblings of last-writer-wins buckets are not counted', () => {
  const conflicts = new Map([
    ['notes', 2],
    ['stock', 3],
  ]);
  let resolution: 'lww' | 'siblings' = 'lww';
  const engine = {
    bucketSettings: (bucket: string) => ({ ...DEFAULT_SETTINGS, ...(bucket === 'stock' && { resolution }) }),
  };
  assert.equal(conflictsShown({ conflicts }, engine), 2);
  resolution = 'siblings';
  assert.equal(conflictsShown({ conflicts }, engine), 5, 'the conflicts must reappear when the setting is reverted');
  assert.equal(conflictsShown({ conflicts }, undefined), 5);
});
