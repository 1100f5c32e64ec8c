import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { EditorState } from '@codemirror/state';
import fc from 'fast-check';
import { typedRule } from '../../../../../renderer/content/notes/page-keys.ts';
import { copiedText, typedText } from '../../../../../renderer/content/notes/typed-text.ts';
import { noteState, parsed } from './notes.ts';
import { glyphsOf } from './page-glyphs.ts';

/** Types one character at a time into the marked note. `⌫` is Backspace. */
function typed(keys: string, marked = '|'): string {
  let state: EditorState = noteState(marked, typedText);
  for (const key of keys) {
    const { head } = state.selection.main;
    const spec =
      key === '⌫'
        ? { changes: { from: head - 1, to: head }, userEvent: 'delete.backward' }
        : (typedRule(state, head, head, key) ?? { ...state.replaceSelection(key), userEvent: 'input.type' });
    state = parsed(state.update(spec).state);
  }
  return state.doc.toString();
}

/** The text of the page, if it has no formatting. */
function plain(note: string): string {
  const glyphs = glyphsOf(note);
  assert.ok(
    glyphs.every(({ block, styles }) => block === 'text' && styles.length === 0),
    note,
  );
  return glyphs
    .map(({ text }) => text)
    .join('')
    .slice(0, -1);
}

test('operators, backslashes and a lone dash are shown as typed', () => {
  for (const text of [
    '2*4*8',
    '2*4*8*16 and (a+b)*2*c',
    'x**2 + y**2',
    'a==b and c==d',
    String.raw`\\server\team\_old`,
    'C:\\\nD:\\\\\nend',
    'Present\n-',
    'Present\n- \n\nLater',
    'Present\n--',
    'Sum\n=',
  ])
    assert.equal(plain(typed(text)), text);
  assert.equal(typed('2*4*8'), String.raw`2\*4*8`);
  assert.equal(plain(typed('*', '2|4*8')), '2*4*8');
  assert.equal(plain(typed('\\', 'a|\\*b')), 'a\\*b');
  assert.equal(plain(typed('⌫', 'a\\b|_')), 'a\\_');
  assert.equal(plain(typed('- a⌫', 'Present\n|')), 'Present\n- ');
});

test('any path is shown as typed', () => {
  const path = fc.array(fc.constantFrom('\\', '\\', 'a', '1', '.', '$', '(', ' b'), { maxLength: 10 });
  fc.assert(
    fc.property(path, (parts) => {
      const text = `x${parts.join('')}`;
      assert.equal(plain(typed(text)), text);
    }),
    { numRuns: 60 },
  );
});

test('deliberate Markdown, code and links get no escapes', () => {
  for (const text of [
    '*a* **b** ***c*** (*d*) ~~e~~ ==f== **g *h* i**',
    '这是**重点**。',
    String.raw`C:\Users [[a\|b]] ` + '`2*4*8 \\\\a\\_`',
    '```\n2*4*8 \\_\n-\n```',
    'Present\n- a\n- b',
    'Present\n-5',
    'Title\n===',
  ])
    assert.equal(typed(text), text);
  assert.equal(typed('| a |\n| - |\n| 3\\|4 |').split('\n')[2], '| 3\\|4 |');
  assert.equal(typed('Present\n---'), 'Present\n\n---');
  assert.equal(typed('**2*4**'), String.raw`**2\*4**`);
});

test('stored and pasted text keeps its meaning', () => {
  assert.equal(typed('x', 'un*believ|*able \\*\nTitle\n-'), 'un*believx*able \\*\nTitle\n-');
  assert.equal(typed('x', 'a \\*|\\_'), 'a \\*x\\_');
  assert.equal(typed(' ', 'Title\n-|'), 'Title\n- ');
  const state = noteState('|', typedText);
  assert.equal(state.update(state.replaceSelection('2*4*8'), { userEvent: 'input.paste' }).newDoc.toString(), '2*4*8');
});

test('text copied from one line has no escapes', () => {
  const copied = (marked: string): string => {
    const state = noteState(marked);
    return copiedText(state, state.selection.main);
  };
  assert.equal(copied('At |\\\\\\server\\\\_old `\\_`|.'), '\\\\server\\_old `\\_`');
  assert.equal(copied('|a\n\\-|'), 'a\n\\-');
});
