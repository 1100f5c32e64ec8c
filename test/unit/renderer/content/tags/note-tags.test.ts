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
async function optionsFor(marked: string, gaps = {}) {
  const tags = noteTags({ allTags: () => Promise.resolve({ tags: TAGS, ...gaps }), onTag: () => undefined });
  const state = EditorState.create({ doc: marked.replace('|', ''), extensions: [markdownSupport(), tags] });
  ensureSyntaxTree(state, state.doc.length, PATIENCE_MS);
  const result = await completeTag(new CompletionContext(state.update({}).state, marked.indexOf('|'), false));
  return result?.options ?? [];
}

const offered = async (marked: string) => (await optionsFor(marked)).map(({ label }) => label);

test('a heading marks tags from a partial answer', async () => {
  assert.equal((await optionsFor('#b|'))[0]!.section, undefined);
  assert.equal(
    (await optionsFor('#b|', { partial: true }))[0]!.section,
    'Tags may be missing because some devices didn’t respond.',
  );
});

test('a heading names the existing folders without search', async () => {
  const [option] = await optionsFor('#b|', { unindexed: ['deleted', 'kv'], buckets: ['kv'] });
  assert.equal(option?.section, 'Results may be incomplete because search is turned off for kv.');
});

test('tags that continue the typed one are offered, most used first', async () => {
  assert.deepEqual(await offered('Buy #o|'), ['#Oil/filter', '#oil']);
  assert.deepEqual(await offered('#oil/|'), ['#Oil/filter']);
});

test('nothing is offered after a whole tag, or in headings, code and addresses', async () => {
  for (const marked of ['#oil|', '#|', '# o|', '`a #o|`', 'a.example/#o|', '#o|ther'])
    assert.deepEqual(await offered(marked), [], marked);
});
