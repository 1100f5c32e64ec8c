import assert from 'node:assert/strict';
import { test } from 'node:test';
import { syntaxTree } from '@codemirror/language';
import { Text, type ChangeSpec, type EditorState } from '@codemirror/state';
import * as fc from 'fast-check';
import { QUOTE_CHARS_MAX } from '../../../../../main/shared/comment-limits.ts';
import { ReadableText } from '../../../../../main/shared/quotes/passages.ts';
import {
  locateQuotes,
  passageAt,
  quotedPassages,
  setPassages,
} from '../../../../../renderer/content/comments/quoted-passages.ts';
import { noteState, parsed } from '../notes/notes.ts';

const readable = (state: EditorState): ReadableText => new ReadableText(state.doc, syntaxTree(state));
const edit = (state: EditorState, changes: ChangeSpec): EditorState => parsed(state.update({ changes }).state);
const note = (text: string): EditorState => edit(noteState('', quotedPassages), { from: 0, insert: text });
const marks = (state: EditorState): readonly string[] =>
  state.field(quotedPassages).map(({ from, to }) => state.sliceDoc(from, to));

function located(state: EditorState, ...texts: readonly string[]): EditorState {
  const quotes = texts.map((text) => ({ id: text, text, quotePrefix: '' }));
  return state.update({ effects: setPassages.of(locateQuotes(state, readable(state), quotes).passages) }).state;
}

test('a selection is quoted without its markup, and is found again', () => {
  for (const [marked, quote, passage] of [
    ['Heat |to **55 °C** for| long', 'to 55 °C for', 'to **55 °C** for'],
    ['|**Heat** it| up', 'Heat it', 'Heat** it'],
    [
      'See |the [*new* plan](http://a.example/plan) now|',
      'the new plan now',
      'the [*new* plan](http://a.example/plan) now',
    ],
    ['|Buy [[/Shop/Glue]] today|', 'Buy Glue today', 'Buy [[/Shop/Glue]] today'],
    ['# |One\n\n- [ ] two\n> 1. three|', 'One\ntwo\nthree', 'One\n\n- [ ] two\n> 1. three'],
    ['|2\\*4 &amp; `(a+b)`|', '2*4 & (a+b)', '2\\*4 &amp; `(a+b)'],
    ['a |b ![cat](c.png) d| e', 'b d', 'b ![cat](c.png) d'],
    ['Order by Fr|id|ay', 'Friday', 'Friday'],
    ['金曜|日に|注文', '日に', '日に'],
    ['[plan](|http://a.example|)', 'http://a.example', 'http://a.example'],
    ['The [plan](|plan|.pdf) is new', '[plan](plan.pdf)', '[plan](plan.pdf)'],
    ['A cat: ![|cat|](c.png)', '![cat](c.png)', '![cat](c.png)'],
    ['ไป|ที|่นี่', 'ที่', 'ที่'],
    ['Use 0.|55| ml, not 55', '0.55', '0.55'],
    ['a 𞤀|𞤣|𞤤 b', '𞤀𞤣𞤤', '𞤀𞤣𞤤'],
    ['Die Straßen|größe| zählt', 'Straßengröße', 'Straßengröße'],
  ] as const) {
    const state = noteState(marked, quotedPassages);
    assert.equal(readable(state).quote(state.selection.main), quote);
    assert.deepEqual(marks(located(state, quote)), [passage]);
  }
});

test('a quote is found in a table, with its markup, after a cut, and in plain text', () => {
  assert.deepEqual(marks(located(note('| a | b |\n| - | - |\n| *Lamp* oil | 12 |'), 'Lamp oil')), ['Lamp* oil']);
  assert.deepEqual(marks(located(note('Heat to **55**'), 'to **55**')), ['to **55**']);
  const long = `a ${'b'.repeat(QUOTE_CHARS_MAX)}`;
  assert.equal(marks(located(note(long), long.slice(0, QUOTE_CHARS_MAX))).length, 1);
  assert.deepEqual(new ReadableText(Text.of(['a *b* c'])).find('*b*'), [{ from: 2, to: 5 }]);
});

test('a passage that has gone, or is ambiguous, marks nothing', () => {
  const state = note('Heat **oil** to 155. Cool oil. Boil a a a [plan](plan.pdf)');
  assert.deepEqual(marks(located(state, 'water', '55', 'oil', 'a a', ' ', 'plan')), ['plan']);
  assert.deepEqual(locateQuotes(state, readable(state), [{ id: 'x', text: 'oil' }]).ambiguous, ['x']);
});

test('a quote whose words have gone marks neither hidden markup nor a part of a number or letter', () => {
  for (const [text, quote] of [
    ['See [this](plan.pdf)', 'plan'],
    ['1. Stir', '1'],
    ['- [x] Stir', 'x'],
    ['![the cat](c.png)', 'the cat'],
    ['Use 0.55 or 55,5 ml', '55'],
    ['ไปที่นี่', 'ที'],
    ['ทำงาน', 'ท'],
    ['がき'.normalize('NFD'), 'か'],
  ] as const)
    assert.deepEqual(marks(located(note(text), quote)), [], text);
});

test('a mark follows edits, leaves with its passage, and returns with it', () => {
  const quote = 'by Friday';
  const start = located(note('Order by Friday.'), quote);
  const around = edit(start, [
    { from: 6, insert: 'it ' },
    { from: 15, insert: ' noon' },
  ]);
  assert.deepEqual(marks(around), [quote]);
  assert.deepEqual(marks(located(edit(start, { from: 9, insert: 'next ' }), quote)), ['by next Friday']);
  const replaced = located(edit(start, { from: 6, to: 15, insert: 'today' }), quote);
  assert.deepEqual(marks(replaced), []);
  assert.deepEqual(marks(located(edit(replaced, { from: 0, insert: 'Pay by Friday. ' }), quote)), [quote]);
  const repeated = located(edit(start, { from: 0, insert: 'Pay by Friday. ' }), quote);
  assert.deepEqual(
    repeated.field(quotedPassages).map(({ from }) => from),
    [21],
  );
});

/** Quotes the selection, and returns the later text with the marked passage between bars. */
function markedIn(selected: string, later: string): string {
  const state = noteState(selected);
  const text = readable(state).quote(state.selection.main);
  const quote = { id: 'x', text, ...readable(state).contextAt(text, state.selection.main) };
  const [passage] = locateQuotes(note(later), readable(note(later)), [quote]).passages;
  if (passage === undefined) return later;
  return [later.slice(0, passage.from), later.slice(passage.from, passage.to), later.slice(passage.to)].join('|');
}

test('a quote with its context marks its own passage or none', () => {
  const same = 'The van from the depot in Leeds comes on';
  for (const [selected, expected] of [
    ['Deliver on |Friday|. Pay on Friday.', 'Deliver on |Friday|. Pay on Friday.'],
    ['Deliver on Friday. Pay on |Fri|day.', 'Deliver on Friday. Pay **on** |Friday|.'],
    ['Deliver on |Friday|. Pay on Friday.', 'Deliver on Monday. Pay on Friday.'],
    ['Pay on |Friday|.', 'Pay on Monday. Deliver on Friday.'],
    ['|Friday|: deliver\n\nFriday: pay', 'Friday: pay'],
    ['Deliver on |Friday| to the back door, please', 'Pay on Friday. Bring it by |Friday| to the back door, please'],
    [`A. ${same} Friday\n\nB. ${same} |Friday|`, `A. ${same} Friday\n\nB. ${same} |Friday|`],
    [`A. ${same} Friday\n\nB. ${same} |Friday|`, `A. ${same} Friday\n\nB. ${same} Monday`],
    [
      'Pay on Friday\nDeliver on |Friday|\n\nNotes from the last meeting',
      'Pay on Friday\n\nNotes from the last meeting',
    ],
    [`${same}\n|Friday|: deliver\nFriday: pay`, `${same}\nFriday: pay`],
    [`Anna delivers on |Friday|\n\n${same}`, `Anna delivers on Monday\nBen pays on Friday\n\n${same}`],
    [`${same} |Friday| at ten, please`, `${same} Monday at ten, please\n${same} Friday at nine`],
    ['Order the oak boards by |Friday|.', 'Order the pine boards by |Friday|.'],
    ['Pay on Friday\nDeliver on |Friday|', 'Pay on Friday\nDeliver on |Friday| at ten'],
    ['Oak boards by |Friday|\nPine boards by Friday', 'Pine boards by Friday'],
    ['Sweep\n|Oil|\nLock up', 'Rest\n|Oil|\nGo home'],
    ['|Empty the dust extractor|', 'Ben: |Empty the dust extractor| today\nLock up'],
    ['Mon: Empty the dust extractor\nTue: |Empty the dust extractor|', 'Mon: Empty the dust extractor'],
  ] as const)
    assert.equal(markedIn(selected, expected.replaceAll('|', '')), expected);
});

test('lines that are deleted, added and moved never give a comment another passage', async () => {
  const heads = ['', 'Pay on ', 'Deliver on ', 'Order oak boards by ', 'Order pine boards by '];
  const tails = ['', '.', ': call Ben', ' at ten, please unlock the gate'];
  const fridays = heads.flatMap((head) => tails.map((tail) => `${head}Friday${tail}`));
  const others = ['Notes from the last meeting of the workshop', 'Plan for the coming week in the yard'];
  const notes = fc.shuffledSubarray([...fridays, ...others], { minLength: 1, maxLength: 6 });
  const added = fc.subarray(['Ben is away on Friday', 'Friday is a holiday', 'Call Cleo about the new saw blades']);
  const edits = fc
    .tuple(notes, added)
    .chain(([lines, more]) =>
      fc.tuple(fc.constant(lines), fc.shuffledSubarray([...lines, ...more]), fc.nat(lines.length - 1)),
    );
  await fc.assert(
    fc.property(edits, ([lines, later, at]) => {
      fc.pre(lines[at]?.includes('Friday') === true);
      const withBars = (all: readonly string[]): string =>
        all.map((line) => (line === lines[at] ? line.replace('Friday', '|Friday|') : line)).join('\n');
      const marked = markedIn(withBars(lines), later.join('\n'));
      assert.ok([withBars(later), later.join('\n')].includes(marked), marked);
    }),
    { seed: 20_270_105, numRuns: 300 },
  );
});

test('a quote without context marks nothing', () => {
  const state = note('Deliver on Monday. Pay on Friday.');
  assert.deepEqual(locateQuotes(state, readable(state), [{ id: 'x', text: 'Friday' }]).passages, []);
});

test('the cursor is in the shortest passage around it', () => {
  const state = located(note('Order by Friday. Thanks'), 'Order by Friday', 'by');
  const ids = [1, 7, 20].map((at) => passageAt(state, { from: at, to: at })?.id);
  assert.deepEqual(ids, ['Order by Friday', 'by', undefined]);
});
