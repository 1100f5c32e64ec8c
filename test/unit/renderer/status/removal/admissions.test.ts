import assert from 'node:assert/strict';
import { test } from 'node:test';
import { admittedThrough } from '../../../../../renderer/status/removal/admissions.ts';

test('a device is found through an inviter that has left', () => {
  const members = (
    [
      { memberId: 'founder', status: 'up' },
      { memberId: 'stolen', status: 'up', admittedBy: 'founder' },
      { memberId: 'direct', status: 'joining', admittedBy: 'stolen' },
      { memberId: 'former', status: 'left', admittedBy: 'stolen' },
      { memberId: 'indirect', status: 'up', admittedBy: 'former' },
    ] as const
  ).map((member, day) => ({ ...member, admittedAt: `2026-01-0${day + 1}T00:00:00.000Z` }));
  const through = (...ids: string[]) => admittedThrough(members, ids).map(({ memberId }) => memberId);
  assert.deepEqual(through('stolen'), ['indirect', 'direct']);
  assert.deepEqual(through('stolen', 'direct'), ['indirect']);
  assert.deepEqual(through('direct'), []);
});
