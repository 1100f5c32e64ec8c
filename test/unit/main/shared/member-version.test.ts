import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isTooOld } from '../../../../main/shared/member-version.ts';

test('members before 0.11 are too old, and 0.11 is not mistaken for 0.1', () => {
  const versions = ['0.1.0', '0.9.0', '0.9.12', '0.10.0', '0.11.0', '0.100.0', '1.0.0', '10.1.0'];
  assert.deepEqual(versions.filter(isTooOld), ['0.1.0', '0.9.0', '0.9.12', '0.10.0']);
});
