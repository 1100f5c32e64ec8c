/** Revealing search hits and replacing text. */
import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { search, SearchQuery, setSearchQuery } from '@codemirror/search';
import { EditorState, type TransactionSpec } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { targetsIn } from '../../../../../../main/shared/links/target-places.ts';
import { hiddenRanges } from '../../../../../../renderer/content/notes/hidden-ranges.ts';

test('a hit opens at the whole word in every script', async () => {
  const { firstMatchOf } = await import('../../../../../../renderer/workspace/editor/text/text-find.svelte.ts');
  const state = EditorState.create({ doc: 'हल्दी\nहिन्दी\nAchtung' });
  const found = ['हिन्दी', '⚠️Achtung'].map((words) => firstMatchOf(state, words));
  assert.deepEqual(
    found.map((place) => state.sliceDoc(place?.from, place?.to)),
    ['हिन्दी', 'Achtung'],
  );
});

test('replace all keeps the targets of links and pictures', async () => {
  const { matchesToReplace } = await import('../../../../../../renderer/workspace/editor/text/text-find.svelte.ts');
  const doc =
    'A lamp, ![lamp](lamp%201.jpg), [the lamp](Stock/lamp), [[Lamp]] [[Lamp|a lamp]] https://lamp.org <https://lamp.org>\n\n| lamp |\n| --- |\n| ![[lamp.png]] |';
  const sought = { text: 'lamp', replacement: '', isExact: false, isWhole: false };
  const { places, left } = matchesToReplace(
    EditorState.create({ doc, extensions: hiddenRanges.of(targetsIn) }),
    sought,
  );
  const after = places.toReversed().reduce((text, { from, to }) => `${text.slice(0, from)}desk${text.slice(to)}`, doc);
  assert.equal(
    after,
    'A desk, ![desk](lamp%201.jpg), [the desk](Stock/lamp), [[Lamp]] [[Lamp|a desk]] https://desk.org <https://desk.org>\n\n| desk |\n| --- |\n| ![[lamp.png]] |',
  );
  assert.equal(left, 5);
  assert.equal(
    matchesToReplace(EditorState.create({ doc }), sought).left,
    0,
    'the source view must replace link targets too',
  );
});

test("replacing one by one keeps a picture's target", async () => {
  const { replaceSelected } = await import('../../../../../../renderer/workspace/editor/text/text-find.svelte.ts');
  let state = EditorState.create({
    doc: '![a lamp](lamp.jpg) lamp',
    extensions: [search(), hiddenRanges.of(targetsIn)],
  });
  const view = {
    get state() {
      return state;
    },
    plugin: () => null,
    dispatch: (...specs: TransactionSpec[]) => void (state = state.update(...specs).state),
  } as unknown as EditorView;
  view.dispatch({ effects: setSearchQuery.of(new SearchQuery({ search: 'lamp', replace: 'desk' })) });
  for (let press = 0; press < 6; press += 1) replaceSelected(view);
  assert.equal(state.doc.toString(), '![a desk](lamp.jpg) desk');
});

test('replace all skips loose matches if exact ones exist', async () => {
  const { matchesToReplace } = await import('../../../../../../renderer/workspace/editor/text/text-find.svelte.ts');
  const replaced = (doc: string, words: string) => {
    const state = EditorState.create({ doc });
    const { places, left } = matchesToReplace(state, { text: words, replacement: '', isExact: false, isWhole: false });
    return [places.map(({ from, to }) => state.sliceDoc(from, to)), left];
  };
  assert.deepEqual(replaced('Schon gut, schön, scho\u0308n, schon', 'schon'), [['Schon', 'schon'], 2]);
  assert.deepEqual(replaced('Schon gut, schön, scho\u0308n, schon', 'schön'), [['schön', 'scho\u0308n'], 2]);
  assert.deepEqual(replaced('KD-5521 – a lamp', '-'), [['-'], 1]);
  assert.deepEqual(
    replaced('Müll, MÜLL', 'mull'),
    [['Müll', 'MÜLL'], 0],
    'loose matches must be replaced if no exact one exists',
  );
});
