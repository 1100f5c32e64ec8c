import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TreeFragment } from '@lezer/common';
import { parser } from '@lezer/markdown';
import { MARKDOWN_EXTENSIONS } from '../../../../../main/shared/links/markdown.ts';

const markdown = parser.configure(MARKDOWN_EXTENSIONS);

/** The text of each node with the given name. */
function found(name: string, text: string): readonly string[] {
  const texts: string[] = [];
  markdown.parse(text).iterate({
    enter(node) {
      if (node.name === name) texts.push(text.slice(node.from, node.to));
    },
  });
  return texts;
}

test('a tag follows whitespace, is more than digits, and is never in code', () => {
  assert.deepEqual(found('Tag', '#shed, #2026/plan\n#größe_1 #a-b.\n\n> #quoted'), [
    '#shed',
    '#2026/plan',
    '#größe_1',
    '#a-b',
    '#quoted',
  ]);
  assert.deepEqual(found('Tag', '# one\n#12 a#b \\#c ` #d` [[e #f]] [g]( #h) https://i.org/#j\n\n    #k'), []);
});

test('highlights, footnotes and block ids are nodes', () => {
  assert.deepEqual(found('Highlight', '==a *b*== c == d == e ===f=== `==g==`'), ['==a *b*==']);
  assert.deepEqual(found('BlockId', 'a^2 ^b c ^ab-12\n\n^table\n\nd^e'), ['^ab-12', '^table']);
  const note = 'Oak.[^1] [^2](a.md)\n[^1]: Spring.\n[^b]: One\n\n    Two\n\nThree';
  assert.deepEqual(found('FootnoteReference', note), ['[^1]']);
  assert.deepEqual(
    found('Footnote', note).map((text) => text.trim()),
    ['[^1]: Spring.', '[^b]: One\n\n    Two'],
  );
  assert.deepEqual(found('LinkReference', note), []);
});

test('the backslash before the bar of a link is not part of its target', () => {
  const table = '| a |\n| - |\n| [[Tools\\|saw]] ![[b.png\\|100]] |';
  assert.deepEqual(found('NoteLinkTarget', table), ['Tools', 'b.png']);
  assert.deepEqual(found('NoteLinkWords', table), ['saw', '100']);
});

test('brackets are a link or a footnote only if the note defines their label', () => {
  assert.deepEqual(found('Link', '[a] [b][] [c][B] [d][e] [sic]\n\n> [ b ]: b.md'), ['[b][]', '[c][B]']);
  assert.deepEqual(found('Link', '[see [sic] here](a.md)'), ['[see [sic] here](a.md)']);
  assert.deepEqual(found('FootnoteReference', '[^abc] [x][^1]\n\n[^1]: One'), ['[^1]']);
});

test('an incremental parse follows a definition that comes or goes', () => {
  const body = 'A long paragraph with [plan] in it, which the parser can reuse.\n\n'.repeat(20);
  let [text, tree] = [body, markdown.parse(body)];
  for (const tail of ['[plan]: a.md', '[plan]: b.md', '[plant]: b.md']) {
    const change = { fromA: body.length, toA: text.length, fromB: body.length, toB: body.length + tail.length };
    text = body + tail;
    tree = markdown.parse(text, TreeFragment.applyChanges(TreeFragment.addTree(tree), [change]));
    assert.equal(String(tree).match(/\bLink\(/g)?.length ?? 0, tail.startsWith('[plan]') ? 20 : 0, tail);
  }
});
