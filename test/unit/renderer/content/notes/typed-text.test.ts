import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { EditorState } from '@codemirror/state';
import * as fc from 'fast-check';
import { toggleSpan } from '../../../../../renderer/content/notes/commands.ts';
import { typedRule } from '../../../../../renderer/content/notes/page-keys.ts';
import { copiedText, typedText } from '../../../../../renderer/content/notes/typed-text.ts';
import { inlinePiecesOf } from '../../../../../renderer/content/notes/pieces.ts';
import { cellText, insertPlainText } from '../../../../../renderer/content/notes/plain-text.ts';
import { numbering } from '../../../../../renderer/content/notes/numbering.ts';
import { cellAt, parseMarkdownTable } from '../../../../../renderer/content/text/table-text.ts';
import { newTable } from '../../../../../main/shared/markdown-table.ts';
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
    'C:\\\n  end',
    'Present\n-',
    'Present\n- \n\nLater',
    'Present\n--',
    'Sum\n=',
    '12€*3 + 5*2',
    '12\n+ 3\n===',
    '5 *3*2',
    '__init__.py *.* ==> a <== geht`s so`n',
  ])
    assert.equal(plain(typed(text)), text);
  assert.equal(typed('2*4*8'), String.raw`2\*4*8`);
  assert.equal(plain(typed('*', '2|4*8')), '2*4*8');
  assert.equal(plain(typed('\\', 'a|\\*b')), 'a\\*b');
  assert.equal(plain(typed('⌫', 'a\\b|_')), 'a\\_');
  assert.equal(plain(typed('- a⌫', 'Present\n|')), 'Present\n- ');
});

test('any path is shown as typed', async () => {
  const path = fc.array(fc.constantFrom('\\', '\\', 'a', '1', '.', '$', '(', ' b'), { maxLength: 10 });
  await fc.assert(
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
    '[a](b), ![c](d) <https://a.org> [**e**](f) ^id',
    '> a\n\n>> b',
  ])
    assert.equal(typed(text), text);
  assert.equal(typed('| a |\n| - |\n| 3\\|4 |').split('\n')[2], '| 3\\|4 |');
  assert.equal(typed('Present\n---'), 'Present\n\n---');
  assert.equal(typed('**2*4**'), '**2*4**');
});

test('stored text and pasted Markdown keep their meaning', () => {
  assert.equal(typed('x', 'un*believ|*able \\*\nTitle\n-'), 'un*believx*able \\*\nTitle\n-');
  assert.equal(typed('x', 'a \\*|\\_'), 'a \\*x\\_');
  assert.equal(typed(' ', 'Title\n-|'), 'Title\n- ');
  const state = noteState('|', typedText);
  assert.equal(state.update(state.replaceSelection('2*4*8'), { userEvent: 'input.paste' }).newDoc.toString(), '2*4*8');
});

test('typing keeps what a command has formatted, and a paste continues the typing before it', () => {
  const press = (start: EditorState, keys: string): EditorState =>
    [...keys].reduce(
      (state, key) => parsed(state.update(state.replaceSelection(key), { userEvent: 'input.type' }).state),
      start,
    );
  let state = noteState('5€|', typedText);
  toggleSpan('strong')({ state, dispatch: (transaction) => (state = transaction.state) });
  assert.equal(press(state, 'a b').doc.toString(), '5€**a b**');
  assert.equal(typed(' x', 'un**believ|**able'), 'un**believ x**able');
  assert.equal(typed('*', '*a b|'), '*a b*');
  assert.equal(plain(typed('⌫', '2* |3*4')), '2*3*4');
  state = press(noteState('Buy\n|', typedText), '- ');
  assert.equal(insertPlainText(state, state.selection.main, 'milk', false).newDoc.toString(), 'Buy\n- milk');
});

test('a composition gets its escapes when it has ended', () => {
  const start = noteState('|', typedText);
  const { state } = start.update(start.replaceSelection('2*4*8'), { userEvent: 'input.type.compose' });
  assert.equal(state.doc.toString(), '2*4*8');
  assert.equal(state.update({ userEvent: 'input.type' }).newDoc.toString(), '2\\*4*8');
});

test('text copied from one line has no escapes', () => {
  const copied = (marked: string): string => {
    const state = noteState(marked);
    return copiedText(state, state.selection.main);
  };
  assert.equal(copied('At |\\\\\\server\\\\_old `\\_`|.'), '\\\\server\\_old `\\_`');
  assert.equal(copied('|a\n\\-|'), 'a\n\\-');
});

function pasted(text: string, marked = '|', isLiteral = false): string {
  const state = noteState(marked, [typedText, numbering]);
  return insertPlainText(state, state.selection.main, text, isLiteral).newDoc.toString();
}

const literal = (text: string, marked = '|'): string => pasted(text, marked, true);
const textOf = (...parts: readonly string[]) =>
  fc.array(fc.constantFrom(...parts), { minLength: 1, maxLength: 14 }).map((all) => all.join(''));
const SEEDED = { seed: 4, numRuns: 300 };
const MIX = '8*2.5 = 20 µl, dNTP 8*0.5';
const PATH = String.raw`\\nas\lab\_raw`;

test('pasted text is shown as typed text is', () => {
  for (const text of [
    MIX,
    PATH,
    'C:\\\nD:\\\\\nend',
    '2*4\n3*5',
    'Sum\n=',
    String.raw`2*4\*\2*4 *a* 2*4`,
    'a\\`b\\_c` d\\_e',
    `# Mix\n\n- *a* **b** ~~c~~\n- ${MIX}\n\n\`${PATH}\`\n\n\`\`\`\n${MIX}\n\`\`\``,
  ])
    assert.deepEqual(glyphsOf(pasted(text)), glyphsOf(typed(text)));
  assert.equal(plain(pasted(`${MIX}\r\n${PATH}`)), `${MIX}\n${PATH}`);
  assert.equal(plain(pasted('*3', '2| and 4*5')), '2*3 and 4*5');
  assert.equal(plain(pasted('_raw', 'C:\\|')), 'C:\\_raw');
});

test('any pasted text reads as typed', async () => {
  const words = textOf('2*4', 'x**2', 'a==b', '(1)*3', '\\', '\\\\', '\\_', '\\* ', '.', ' ', 'µl', '\n', '\n\n');
  const markdown = fc.constantFrom(' *a* ', ' **b** ', ' ==c== ', ' `2*4*8 \\_` ', '\n\n# ', '\n\n- ', '\n\n> ', '');
  await fc.assert(
    fc.property(words, markdown, words, (before, markup, after) => {
      const text = before + markup + after;
      assert.deepEqual(glyphsOf(pasted(text)), glyphsOf(typed(text)));
    }),
    { ...SEEDED, numRuns: 100 },
  );
});

test('a long paste keeps every operator and backslash', () => {
  const text = `${'1*'.repeat(300)}1 ${'\\'.repeat(301)}_ \n${`${PATH}\n`.repeat(50)}end`;
  assert.equal(plain(pasted(text)), text);
});

test('a paste changes nothing that is stored', () => {
  assert.equal(pasted('2*4*8\n2. ', '1. |a\n2. un*believ*able \\*'), '1. 2\\*4*8\n2. a\n2. un*believ*able \\*');
});

const ANY_SIGNS = textOf(
  ...'!"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~a1µ \n',
  ...['\n', '\n\n', '    ', '\t', '**', '==', '~~', '```', '---', '1. ', '- [ ] ', '[[a]]', '[a](b)', '[^1]: '],
  ...['&amp;', '<br>', '<div>', 'https://a.org/', 'www.a.org/', 'a@b.org', '| a |\n| - |'],
);
const squeezed = (text: string): string =>
  text
    .replaceAll(/[ \t]+/g, ' ')
    .replaceAll(/ ?\n ?/g, '\n')
    .trim();

test('a literal paste keeps every sign', async () => {
  for (const text of [MIX, PATH, '# a\n- b\n\n    *c*']) assert.equal(plain(literal(text)), text);
  await fc.assert(
    fc.property(ANY_SIGNS, fc.constantFrom('|', 'a|b', 'Above\n|\nbelow', 'C:\\|', '*2 |'), (text, marked) => {
      const expected = marked.replace('|', () => text);
      assert.equal(squeezed(plain(literal(text, marked))), squeezed(expected));
    }),
    SEEDED,
  );
});

test('a literal paste escapes nothing in ordinary text and addresses', () => {
  const text = 'Mix 2.5 µl (-20 °C), a_b = 3 < 4 & more!\n-5 at https://a.org/b_c?d=1&e=2#f';
  assert.equal(literal(text), text);
  assert.equal(literal('a*b*c 2*4', 'https://a.org/|'), 'https://a.org/a*b*c 2\\*4');
});

test('a pasted cell keeps its signs', async () => {
  const shown = (text: string, isLiteral: boolean): string => {
    const table = parseMarkdownTable(newTable([['A'], [cellText(text, isLiteral)]])) ?? assert.fail(text);
    const words = (part: ReturnType<typeof inlinePiecesOf>[number]): string =>
      typeof part === 'string' ? part : part.tag === 'a' ? part.in.map(words).join('') : `<${part.tag}>`;
    return inlinePiecesOf(cellAt(table, 1, 0), new Map())
      .map(words)
      .join('');
  };
  assert.equal(shown(`${MIX} | ${PATH} *a*`, false), `${MIX} | ${PATH} <em>`);
  await fc.assert(
    fc.property(ANY_SIGNS, (text) => {
      assert.equal(shown(text, true).replaceAll(/\s/g, ''), text.replaceAll(/\s/g, ''));
    }),
    SEEDED,
  );
});

test('code and front matter take a paste as it is', () => {
  const text = `${MIX} ${PATH}`;
  for (const marked of ['`a|b`', 'a `|` b', '```\n|\n```', '    a|', '---\npath: |\n---\n'])
    for (const isLiteral of [false, true]) assert.equal(pasted(text, marked, isLiteral), marked.replace('|', text));
  assert.equal(literal(text, 'a `|'), `a \`${text}`);
  const open = noteState('a `|', typedText);
  const { state } = insertPlainText(open, open.selection.main, text, false);
  assert.equal(
    state.update(state.replaceSelection('`'), { userEvent: 'input.type' }).newDoc.toString(),
    `a \`${text}\``,
  );
  assert.equal(literal('`x`', 'a `b|` c'), 'a `` b`x` `` c');
  assert.equal(literal('1*2\n\n# 3*4', 'a `b|c` d'), 'a `b1*2`\n\n`# 3*4c` d');
});
