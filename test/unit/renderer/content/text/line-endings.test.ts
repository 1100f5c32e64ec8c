import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EditorState } from '@codemirror/state';
import { shownSplices } from '../../../../../renderer/content/text/line-endings.ts';

test('the cursor stays in a last line that a merge terminates', () => {
  const before = 'Agenda\nAnn';
  for (const after of ['Agenda\nBen\nAnn\n', 'Agenda\nAnn\nBen\n', 'Agenda\nAnn\n']) {
    const { newDoc, changes } = EditorState.create({ doc: before }).update({ changes: shownSplices(before, after) });
    assert.deepEqual([newDoc.toString(), changes.mapPos(before.length, -1)], [after, after.indexOf('Ann') + 3]);
  }
});
