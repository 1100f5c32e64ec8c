import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pick } from '../../../../../../main/server/api/http/query.ts';

test('an empty cursor returns the first page', () => {
  assert.deepEqual(pick(new URLSearchParams('after=&prefix='), { after: 'text', prefix: 'text' }), { prefix: '' });
});
