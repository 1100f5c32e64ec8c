import assert from 'node:assert/strict';
import { test } from 'node:test';
import { contentTypeOf } from '../../../../../renderer/content/files/file-type.ts';

test('a CSV file is text, also where Excel is installed', () => {
  assert.equal(contentTypeOf({ name: 'Stock.CSV', type: 'application/vnd.ms-excel' }), 'text/csv');
  assert.equal(contentTypeOf({ name: 'Stock.xls', type: 'application/vnd.ms-excel' }), 'application/vnd.ms-excel');
  assert.equal(contentTypeOf({ name: 'notes.md', type: '' }), 'text/markdown');
});
