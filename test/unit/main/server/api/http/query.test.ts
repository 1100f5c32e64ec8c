import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseQueryParameters } from '../../../../../../main/server/api/http/query.ts';

test('an empty cursor returns the first page', () => {
  assert.deepEqual(parseQueryParameters(new URLSearchParams('after=&prefix='), { after: 'text', prefix: 'text' }), {
    prefix: '',
  });
});
