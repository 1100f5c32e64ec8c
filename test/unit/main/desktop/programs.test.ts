import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { isWorkingCopy } from '../../../../main/desktop/programs.ts';

test('the page can hand only a working copy to the system', () => {
  const isAllowed = (path: string): boolean => isWorkingCopy(join('/data', path), '/data');
  assert.ok(isAllowed('editing/0a1b/Plan.odt'));
  for (const path of ['names.json', 'editing/0a1b.json', 'editing/0a1b/../../a.txt', 'editing/0a1b/deeper/a.txt'])
    assert.equal(isAllowed(path), false, path);
});
