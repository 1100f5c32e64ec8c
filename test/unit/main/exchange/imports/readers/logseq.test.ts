import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sectionMarkdown } from '../../../../../../main/shared/links/sections.ts';
import { imported } from './app-exports.ts';

const ID = '60ab7486-8119-4c9a-888c-1e6213fd28e0';
const graph = (files: Record<string, string>, config = '{:file/name-format :triple-lowbar}') =>
  imported({ 'logseq/config.edn': config, ...files });

test('links find pages by namespace, title, alias and day', async () => {
  const pages = {
    'pages/shop___saw.md': '- blade',
    'pages/Why%3F.md': '- because',
    'pages/Supplier.md': 'alias:: Vendor, [[Smith, Ltd]]\ntags:: buying\n\n- TODO call',
    'pages/x.md': '- title:: Price [net]',
    'journals/2026_03_02.md': '- met',
  };
  const start =
    '## Top\n\t- [a saw]([[Shop/Saw]]) [[Why?]]\n\t\t- [[Smith, Ltd]] [[Price [net]]] [[Mar 2nd, 2026]] [[New]]';
  const found = await graph({ ...pages, 'pages/Start.md': start });
  assert.deepEqual(found.links('pages/Start.md'), [...Object.keys(pages), '?New']);
  assert.equal(
    found.text('pages/Supplier.md'),
    '---\naliases: [Vendor, "Smith, Ltd"]\ntags: [buying]\n---\n- [ ] call\n',
  );
});

test('the settings decide the names of journals and of older files', async () => {
  const config = '{;; :file/name-format :triple-lowbar\n:journal/page-title-format "EEE, dd.MM.yyyy"}';
  const found = await graph({ 'journals/2026_03_02.md': '', 'pages/a.b.md': '- [[Mon, 02.03.2026]] [[a/b]]' }, config);
  assert.deepEqual(found.links('pages/a.b.md'), ['journals/2026_03_02.md', 'pages/a.b.md']);
});

test('tasks become ticks, code is unchanged, and what stays text is named', async () => {
  const code = '- ```\n  - TODO [[a/b]]\n  ```\n- `[[a/b]]` {{query x}}\n  size:: 3\n';
  const found = await graph({ 'pages/a___b.md': '', 'pages/c.md': `- DONE a\r\n\t- WAITING b\r\n- TODOS\n${code}` });
  assert.equal(found.text('pages/c.md'), `- [x] a\n  - [ ] WAITING b\n- TODOS\n${code}`);
  assert.deepEqual(found.leftOut, ['text pages/c.md: {{query …, size::']);
});

test('references and embeds lead to their block', async () => {
  const found = await graph({
    'pages/a.md': `- one\n- two\n  id:: ${ID}`,
    'pages/b.md': `- ((${ID})) {{embed ((${ID}))}}`,
  });
  assert.equal(found.text('pages/b.md'), `- [[a#^${ID}|two]] ![[a#^${ID}]]\n`);
  assert.equal(sectionMarkdown(found.text('pages/a.md'), `^${ID}`), '- two');
});

test('an Org page becomes a note', async () => {
  const found = await graph({
    'pages/a.org': '#+TITLE: Plan\n* *Now*\n** TODO see [[b][this]]',
    'pages/b.md': '- [[Plan]]',
  });
  assert.match(found.text('pages/a.md'), /\n- \*\*Now\*\*\n {2}- \[ \] see \[\[b\|this\]\]\n$/);
  assert.deepEqual(found.links('pages/b.md'), ['pages/a.md']);
});

test('code keeps its indentation, whether or not it is aligned with its bullet', async () => {
  const found = await graph({
    'pages/a.org': '* run\n#+BEGIN_SRC py\nif a:\n  b()\n#+END_SRC',
    'pages/b.org': '* run\n  #+BEGIN_SRC py\n  if a:\n    b()\n  #+END_SRC',
    'pages/c.org': '* #+BEGIN_SRC py\nif a:\n  b()\n#+END_SRC',
    'pages/d.md': '- run\n```py\nif a:\n  b()\n```',
    'pages/e.md': '- ```py\n  if a:\n    b()\n  ```',
  });
  for (const name of 'abcde') assert.match(found.text(`pages/${name}.md`), /`py\n {2}if a:\n {4}b\(\)\n {2}`/, name);
});

test('an Org link to a file keeps its target if its label names no page', async () => {
  const found = await graph({
    'pages/a.org': '* [[file:./b.org][see here]] [[file:./old.org][Plan]]',
    'pages/b.org': '#+TITLE: Plan',
  });
  assert.match(found.text('pages/a.md'), /- \[\[b\|see here\]\] \[\[b\|Plan\]\]\n$/);
});

test('an Org comment stays text, is named, and hides no title', async () => {
  const found = await graph({
    'pages/a.org': '# draft\n#+TITLE: Plan\n* # of saws\n  # ask [[b]]\n#tag\n#+BEGIN_SRC sh\n# code\n#+END_SRC',
    'pages/b.md': '- # [[Plan]]',
  });
  assert.equal(
    found.text('pages/a.md').split('---\n').at(-1),
    '\\# draft\n\n- \\# of saws\n  \\# ask [[b]]\n  #tag\n  ````sh\n  # code\n  ````\n',
  );
  assert.equal(found.text('pages/b.md'), '- # [[a|Plan]]\n');
  assert.deepEqual(found.leftOut, ['text pages/a.org: # …']);
});

test('Org lists keep their nesting at any indentation', async () => {
  for (const [org, markdown] of [
    ['- a\n  - b\n    - c\n- d', '- a\n  - b\n    - c\n- d'],
    ['       1. a\n        + b\n\t\t* c', '1. a\n   + b\n     * c'],
    ['- a\n - b\n  of b\n of a\nafter', '- a\n  - b\n    of b\n\n  of a\n\nafter'],
    ['- a\n #+BEGIN_SRC\n - x\n   y\n #+END_SRC\n - b', '- a\n  ````\n  - x\n    y\n  ````\n  - b'],
    ['- a\n #+BEGIN_QUOTE\n - x\n  - y\n #+END_QUOTE\n - b', '- a\n  > - x\n  >   - y\n\n  - b'],
  ] as const) {
    const found = await graph({ 'pages/a.org': `* top\n${org}` });
    assert.equal(found.text('pages/a.md').split('- top\n')[1], `${markdown.replaceAll(/^(?=.)/gm, '  ')}\n`);
  }
});

test('a fence with a language does not close code', async () => {
  const code = '- ```\n  ```js\n  ^^a^^\n  ```\n';
  const found = await graph({ 'pages/a.md': `${code}  ^^b^^` });
  assert.equal(found.text('pages/a.md'), `${code}  ==b==\n`);
});
