import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toIso } from '../../../../../main/base/engine/outcomes.ts';

test('QP-129 a time is formatted as Date does, whichever time came before', () => {
  const steps = [0, 7, 999.9, 1_000, 9_050, 59_999, 60_000, -0.5, -1, -60_000, -60_001];
  for (const start of [0, -86_400_000, 1_798_302_000_000, 4e14])
    for (const before of steps)
      for (const step of steps) {
        toIso(start + before);
        assert.equal(toIso(start + step), new Date(start + step).toISOString());
      }
  for (const wallMs of [Number.NaN, Infinity, -9e15]) assert.equal(toIso(wallMs), '1970-01-01T00:00:00.000Z');
});
