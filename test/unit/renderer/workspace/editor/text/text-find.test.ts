/** Revealing search hits, and finding and replacing text. */
import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EditorState, type TransactionSpec } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { markdownSupport } from '../../../../../../renderer/content/notes/editor-syntax.ts';
import { hidesMarkup } from '../../../../../../renderer/content/notes/hides-markup.ts';
import { typedText } from '../../../../../../renderer/content/notes/typed-text.ts';
import {
  firstMatchOf,
  matchBefore,
  matchesIn,
  replacementsOfAll,
  type FindQuery,
} from '../../../../../../renderer/workspace/editor/text/text-matches.ts';
import { parsed } from '../../../content/notes/notes.ts';

const page = (doc: string): EditorState =>
  parsed(EditorState.create({ doc, extensions: [markdownSupport(), hidesMarkup.of(true), typedText] }));
const source = (doc: string): EditorState => EditorState.create({ doc });
const query = (text: string, replacement = ''): FindQuery => ({ text, replacement, isExact: false, isWhole: false });

function found(state: EditorState, sought: FindQuery): readonly string[] {
  return Array.from(matchesIn(state, sought), ({ from, to }) => state.sliceDoc(from, to));
}

function replaced(state: EditorState, text: string, replacement: string): readonly [text: string, left: number] {
  const { changes, left } = replacementsOfAll(state, query(text, replacement));
  return [state.update({ changes, userEvent: 'input.replace.all' }).newDoc.toString(), left];
}

test('a hit opens at the whole word in every script', () => {
  const state = source('हल्दी\nहिन्दी\nAchtung');
  assert.deepEqual(
    ['हिन्दी', '⚠️Achtung'].map((words) => firstMatchOf(state, words)).map((at) => state.sliceDoc(at?.from, at?.to)),
    ['हिन्दी', 'Achtung'],
  );
});

test('find reads the text that the view shows', () => {
  const doc = '8\\*2.5 un**believ**able R&amp;D [the plan](secret.md)\n\n3. Mai\n28. Mai\n\n| a |\n| - |\n| 8\\*2.5 |';
  assert.deepEqual(found(page(doc), query('8*2.5')), ['8\\*2.5', '8\\*2.5']);
  assert.deepEqual(found(page(doc), query('*2')), ['\\*2', '\\*2']);
  assert.deepEqual(found(page(doc), query('unbelievable r&d the')), ['un**believ**able R&amp;D [the']);
  assert.deepEqual(found(page(doc), query('28. mai')), ['28. Mai']);
  assert.deepEqual(found(page(doc), { ...query('believ'), isWhole: true }), []);
  for (const hidden of ['secret', '\\', '**']) assert.deepEqual(found(page(doc), query(hidden)), []);
  assert.deepEqual(found(source(doc), query('secret')), ['secret']);
  assert.deepEqual(
    [0, 3, 5].map((end) => matchBefore(source('a a a'), query('a'), end)?.from),
    [4, 2, 4],
  );
});

test('a replacement is shown as typed, and keeps the formatting around it', () => {
  for (const [doc, text, replacement, expected] of [
    ['8\\*2.5 and 3*4', '8*2.5', '9*2*$&', '9\\*2*$& and 3*4'],
    ['a **b c** d', 'a b', 'x', '**x c** d'],
    ['a **b c** d', 'c d', 'x', 'a **b x**'],
    ['a **b** c', 'a b', 'x', 'x c'],
    ['a **b** c', 'b c', 'x', 'a **x**'],
    ['a **b** c', 'a b c', 'x', 'x'],
    ['a ***b*** c', 'b', 'x', 'a ***x*** c'],
    ['a ***b*** c', 'b', '', 'a  c'],
    ['**a** *b c*', 'a b', 'x', '*x c*'],
    ['see [the plan](a.md)', 'see the', 'x', 'see [the plan](a.md)'],
  ] as const)
    assert.equal(replaced(page(doc), text, replacement)[0], expected, doc);
});

test('replace all keeps markers, counted numbers and cells', () => {
  for (const [doc, text, replacement, expected] of [
    ['- a b\n  - [ ] c d\n# e f\n> 1. g h', ' ', '_', '- a_b\n  - [ ] c_d\n# e_f\n> 1. g_h'],
    ['1. a\n1. b 2\n1. c', '2', '9', '1. a\n1. b 9\n1. c'],
    ['28. Mai', '28. Mai', '3. Juni', '3. Juni'],
    ['| a |\n| - |\n| x |\n\nx', 'x', 'p|q', '| a |\n| - |\n| p\\|q |\n\np|q'],
    ['> [!note] A note', 'note', 'x', '> [!note] A x'],
  ] as const)
    assert.equal(replaced(page(doc), text, replacement)[0], expected, doc);
});

test('replace all keeps the targets of links and pictures', () => {
  const doc =
    'A lamp, ![lamp](lamp%201.jpg), [the lamp](Stock/lamp), [[Lamp]] [[Lamp|a lamp]] https://lamp.org <https://lamp.org>\n\n| lamp |\n| --- |\n| ![[lamp.png]] |';
  assert.deepEqual(replaced(page(doc), 'lamp', 'desk'), [
    'A desk, ![desk](lamp%201.jpg), [the desk](Stock/lamp), [[Lamp]] [[Lamp|a desk]] https://desk.org <https://desk.org>\n\n| desk |\n| --- |\n| ![[lamp.png]] |',
    1,
  ]);
  assert.doesNotMatch(replaced(source(doc), 'lamp', 'desk')[0], /lamp/i, 'the source view must replace targets too');
});

test("replacing one by one keeps a picture's target", async () => {
  const { replaceSelected } = await import('../../../../../../renderer/workspace/editor/text/text-find.svelte.ts');
  let state = page('![a lamp](lamp.jpg) [[lamp]] lamp');
  const view = {
    get state() {
      return state;
    },
    dispatch: (...specs: TransactionSpec[]) => void (state = state.update(...specs).state),
  } as unknown as EditorView;
  for (let press = 0; press < 6; press += 1) replaceSelected(view, query('lamp', 'desk'));
  assert.equal(state.doc.toString(), '![a desk](lamp.jpg) [[lamp]] desk');
});

test('replace all skips loose matches if exact ones exist', () => {
  const text = source('Schon gut, schön, scho\u0308n, schon');
  assert.deepEqual(replaced(text, 'schon', 'x'), ['x gut, schön, scho\u0308n, x', 2]);
  assert.deepEqual(replaced(text, 'schön', 'x'), ['Schon gut, x, x, schon', 2]);
  assert.deepEqual(replaced(source('KD-5521 – a lamp'), '-', 'x'), ['KDx5521 – a lamp', 1]);
  assert.deepEqual(
    replaced(source('Müll, MÜLL'), 'mull', 'x'),
    ['x, x', 0],
    'without an exact match, all are replaced',
  );
});
