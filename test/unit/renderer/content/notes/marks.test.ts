import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pageDecorations } from '../../../../../renderer/content/notes/marks.ts';
import { propertiesOf } from '../../../../../renderer/content/notes/properties.ts';
import { noteState } from './notes.ts';
import { glyphsOf } from './page-glyphs.ts';

/** The visible text: hidden ranges are omitted, and widgets appear as `▢`. */
function read(marked: string, hasFocus = true): string {
  const state = noteState(marked);
  let [text, at] = ['', 0];
  pageDecorations({ state, from: 0, to: state.doc.length, hasFocus, picture: () => null }).between(
    0,
    state.doc.length,
    (from, to, { spec }) => {
      const isReplaced = from < to && spec.class === undefined;
      if (!isReplaced || from < at) return;
      text += state.sliceDoc(at, from) + (spec.widget === undefined ? '' : '▢');
      at = to;
    },
  );
  return text + state.sliceDoc(at);
}

function classes(marked: string): readonly string[] {
  const state = noteState(marked);
  const found: string[] = [];
  pageDecorations({ state, from: 0, to: state.doc.length, hasFocus: false, picture: () => null }).between(
    0,
    state.doc.length,
    (from, to, { spec }) => {
      if (from === to && typeof spec.class === 'string') found.push(`${state.doc.lineAt(from).number}: ${spec.class}`);
    },
  );
  return found;
}

test('markers are hidden except at the cursor', () => {
  const note = '# One **two** [three](four.md) `five` \\*\n- [x] six\n> seven';
  assert.equal(read(note, false), 'One two three five *\n▢six\nseven');
  assert.equal(read(note.replace('two', 'tw|o')), 'One **two** three five *\n▢six\nseven');
  assert.equal(read(`|${note}`), '# One two three five *\n▢six\nseven');
  assert.equal(
    read(note.replace('One', '|One').replace('six', 'six|')),
    'One two three five *\n▢six\nseven',
    'a selection must not reveal markers',
  );
});

test('a picture’s address stays hidden while the cursor is beside it', () => {
  assert.equal(read('![a](b.png)|'), '▢');
  assert.equal(read('![a](b|.png)'), '![a](b.png)');
});

test('a dash just typed below text does not make a heading', () => {
  assert.deepEqual(classes('Present\n-|'), []);
  assert.deepEqual(classes('Present|\n---'), ['1: note-h note-h2', '2: note-underline']);
});

test('text that looks like a mark stays text', () => {
  for (const text of ['#', '#tag', 'a * b * c', '[sic]', '24. December', '2 < 3 > 1']) {
    if (text !== '24. December') assert.equal(read(text, false), text);
  }
  assert.equal(read('    # code', false), '# code');
  assert.equal(read('24. December', false), '24. December', 'a list number must stay visible');
});

test('front matter shows as properties, except at the cursor', () => {
  const front = '---\ntags:\n  - a\n  - "b c"\nsize: **1**\nto: ["x, y", z]\nup: [[Home]]\n  deep: 1\n---\n';
  assert.equal(read(`${front}|**b**`), '\n▢\n▢▢\n▢▢\n▢**1**\n▢▢\n▢[[Home]]\n  deep: 1\n\n**b**');
  assert.equal(read(`${front.replace('size', 'si|ze')}**b**`), `${front}b`);
  assert.deepEqual(
    propertiesOf(front).flatMap((one) =>
      one === undefined ? [] : [`${one.label}|${one.tags.join()}|${one.text ?? ''}`],
    ),
    ['Tags||', '|a|', '|b,c|b c', 'size||', 'to||x, y, z', 'up||'],
  );
  assert.match(propertiesOf('---\ncreated: 2024-03-15T12:00:00Z\n---')[1]?.text ?? '', /Mar.* 2024/);
});

test('properties follow YAML across comments and line breaks', () => {
  const lines = ['tags: [oak, # hard', '  pine] # later', 'tag:', 'Räume:', '  - Halle', 'note: |', '  tags: no'];
  assert.deepEqual(
    propertiesOf(`---\n${lines.join('\n')}\n---`)
      .slice(1, -1)
      .map((one) => one && [one.label, one.valueAt, one.tags.join()]),
    [['Tags', 6, 'oak'], ['', 2, 'pine'], ['tag', 4, ''], ['Räume', 6, ''], ['', 4, ''], ['note', 6, ''], undefined],
  );
});

test('each kind of line gets its style', () => {
  assert.deepEqual(classes('## A\n- b\n  - c\n    d\n> e\n\n```js\nf\n```\n\n***'), [
    '1: note-h note-h2',
    '2: note-item note-depth1',
    '3: note-item note-depth2',
    '4: note-in-item note-depth2',
    '5: note-quote',
    '7: note-code note-first',
    '8: note-code',
    '9: note-code note-last',
    '11: note-rule',
  ]);
});

/** The text of the page with that of its widgets. With a style, only the text in that style. */
function shown(note: string, style?: string): string {
  return glyphsOf(note)
    .filter(({ styles }) => style === undefined || styles.includes(style))
    .map(({ text, isMarker }) => (isMarker === true ? `${text} ` : text))
    .join('')
    .trimEnd();
}

test('the page shows highlights, footnotes, entities and line breaks', () => {
  const note = 'Oak.[^1] ==Wet== a<br>b &amp; &copy; &nope; `&amp;` c\\\nd\n\n[^1]: Spring.';
  assert.equal(shown(note), 'Oak.1 Wet a\nb & © &nope; &amp; c\nd\n\n1 Spring.');
  assert.equal(shown(note, 'highlight'), 'Wet');
  assert.equal(shown(note, 'footnote'), '11');
  assert.equal(read('a &am|p; ==b=='), 'a &amp; b');
});

test('a callout has a title and a tone, and a tag carries its name', () => {
  const note = '> [!warning] Wet paint\n> Do not touch.\n\n> [!TIP]-\n\n> [sic]';
  assert.equal(shown(note), 'Wet paint\nDo not touch.\n\nTip\n\n[sic]');
  assert.deepEqual(classes(note), [
    '1: note-quote note-callout note-warn note-callout-title',
    '2: note-quote note-callout note-warn',
    '4: note-quote note-callout note-ok note-callout-title',
    '6: note-quote',
  ]);
  const state = noteState('a #shed/wood [b #c](d.md)');
  const tags: unknown[] = [];
  pageDecorations({ state, from: 0, to: state.doc.length, hasFocus: false, picture: () => null }).between(
    0,
    state.doc.length,
    (_from, _to, { spec }) => void (spec.class === 'cm-tag' && tags.push(spec.attributes)),
  );
  assert.deepEqual(tags, [{ 'data-tag': 'shed/wood' }]);
});

test('a reference link leads to its definition’s address, and the definition shows only at the cursor', () => {
  const note = 'See [the plan][p].\n\n[p]: plan.md\n  "Title"';
  assert.equal(shown(note), 'See the plan.');
  assert.equal(glyphsOf(note)[4]?.target, 'plan.md');
  assert.equal(read(`${note}|`), 'See the plan.\n\n[p]: plan.md\n  "Title"');
});

test('code is shown without the indentation that makes it code, and a repeated number counts up', () => {
  assert.equal(shown('- a\n\n      b\n        c\n\n  ```\n   d\n  ```'), '• a\n\nb\n  c\n\n\n d');
  assert.equal(shown('1. a\n1. b\n1. c'), '1 a\n2 b\n3 c');
  assert.equal(shown('24. a\n31. b'), '24 a\n31 b');
});
