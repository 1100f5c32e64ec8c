/** Commands whose selection touches a table. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EditorState, type StateCommand } from '@codemirror/state';
import {
  insertCode,
  insertLink,
  insertTable,
  setLines,
  toggleSpan,
} from '../../../../../renderer/content/notes/commands.ts';
import { markdownSupport } from '../../../../../renderer/content/notes/editor-syntax.ts';
import { parsed } from './notes.ts';

/** `‹` and `›` mark the selection. Returns `null` if the command does nothing. */
function after(command: StateCommand, marked: string): string | null {
  const selection = { anchor: marked.indexOf('‹'), head: marked.indexOf('›') - 1 };
  const doc = marked.replace(/[‹›]/g, '');
  let state = parsed(EditorState.create({ doc, selection, extensions: markdownSupport() }));
  return command({ state, dispatch: (transaction) => (state = transaction.state) }) ? state.doc.toString() : null;
}

test('no command breaks a table', () => {
  for (const command of [setLines('quote'), setLines('h1'), setLines('tick'), insertCode, insertTable])
    assert.equal(after(command, '| a | b |\n|---|---|\n| ‹c› | d |'), null);
  assert.equal(after(insertLink, '| a | b |\n|---|---|\n| ‹c | d› |'), null);
  assert.equal(after(toggleSpan('strong'), '| a | b |\n|---|---|\n| c | d |‹›'), null);
  const all = '‹Stock\n\n| a | b |\n|---|---|\n| c |  |›';
  assert.equal(after(toggleSpan('strong'), all), '**Stock**\n\n| **a** | **b** |\n|---|---|\n| **c** |  |');
  assert.equal(after(setLines('bullet'), all), '- Stock\n\n| a | b |\n|---|---|\n| c |  |');
});
