import assert from 'node:assert/strict';
import { test } from 'node:test';
import { placeFindings } from '../../../../../main/server/status/folder-findings.ts';

test('the suggested export command quotes its path', () => {
  const [finding] = placeFindings({ dataDir: '/media/old disk/data', folder: 'read-only', freeBytes: null });
  assert.match(finding?.todo.join() ?? '', /--from (['"])\/media\/old disk\/data\1 --file/);
});
