import assert from 'node:assert/strict';
import { test } from 'node:test';
import { personPlace } from '../../../../../renderer/manage/team/person-place.ts';

test('discovering a team does not move the field that the user is typing in', () => {
  const empty = { value: '' };
  assert.deepEqual(personPlace(empty, false), { asksBelow: false, isNext: true });
  assert.deepEqual(personPlace(empty, true), { asksBelow: true, isNext: false }, 'the focused field must not move');
  assert.deepEqual(personPlace({ value: 'Orch' }, false), { asksBelow: true, isNext: false });
  assert.deepEqual(personPlace(null, true), { asksBelow: false, isNext: false });
});
