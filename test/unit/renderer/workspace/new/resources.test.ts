import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseResources } from '../../../../../renderer/workspace/new/resources.ts';

test('resources are split at commas, without blanks and repeats', () => {
  assert.deepEqual(parseResources(' Van,Room 2 , van,, Caf\u00e9, Cafe\u0301,'), ['Van', 'Room 2', 'Caf\u00e9']);
  assert.deepEqual(parseResources(' , '), []);
});
