import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EditorView } from '@codemirror/view';
import { tables } from '../../../../../renderer/content/notes/tables.ts';
import { noteState, parsed } from './notes.ts';

test('the widget of a table removed by undo disappears', () => {
  const parts = { link: () => undefined, picture: () => null };
  const drawn = (state: ReturnType<typeof noteState>): number =>
    state.facet(EditorView.decorations).reduce((sum, set) => sum + (typeof set === 'function' ? 0 : set.size), 0);
  const empty = noteState('Words\n|', tables(parts));
  const table = parsed(empty.update({ changes: { from: 6, insert: '| a | b |\n| --- | --- |\n| 1 | 2 |' } }).state);
  assert.equal(drawn(table), 1);
  assert.equal(drawn(table.update({ changes: { from: 6, to: table.doc.length } }).state), 0);
});
