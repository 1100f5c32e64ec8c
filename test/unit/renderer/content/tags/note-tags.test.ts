import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CompletionContext } from '@codemirror/autocomplete';
import { ensureSyntaxTree } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import { markdownSupport } from '../../../../../renderer/content/notes/editor-syntax.ts';
import { completeTag, noteTags } from '../../../../../renderer/content/tags/note-tags.ts';
import { PATIENCE_MS } from '../../../../patience.ts';

const TAGS = Object.entries({ boiler: 9, oil: 1, 'Oil/filter': 2 }).map(([tag, count]) => ({ tag, count }));

/** @param marked The text, with `|` at the cursor. */
async function offered(marked: string): Promise<readonly string[]> {
  const tags = noteTags({ allTags: () => Promise.resolve(TAGS), onTag: () => undefined });
  const state = EditorState.create({ doc: marked.replace('|', ''), extensions: [markdownSupport(), tags] });
  ensureSyntaxTree(state, state.doc.length, PATIENCE_MS);
  const result = await completeTag(new CompletionContext(state.update({}).state, marked.indexOf('|'), false));
  return result?.options.map(({ label }) => label) ?? [];
}

test('tags that continue the typed one are offered, most used first', async () => {
  assert.deepEqual(await offered('Buy #o|'), ['#Oil/filter', '#oil']);
  assert.deepEqual(await offered('#oil/|'), ['#Oil/filter']);
});

test('nothing is offered after a whole tag, or in headings, code and addresses', async () => {
  for (const marked of ['#oil|', '#|', '# o|', '`a #o|`', 'a.example/#o|', '#o|ther'])
    assert.deepEqual(await offered(marked), [], marked);
});
