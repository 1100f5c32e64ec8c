import assert from 'node:assert/strict';
import { test } from 'node:test';
import { obeysConditions } from '../../../../main/shared/conditions.ts';

test('members obey conditions from 0.4 on, and 0.10 is not mistaken for 0.1', () => {
  const versions = ['0.1.0', '0.3.9', '0.4.0', '0.9.0', '0.10.0', '0.30.0', '1.0.0'];
  assert.deepEqual(
    versions.filter((version) => !obeysConditions({ version })),
    ['0.1.0', '0.3.9'],
  );
});
