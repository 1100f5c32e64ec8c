import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sectionMarkdown, sectionOf } from '../../../../../main/shared/links/sections.ts';

test('a heading names its section, however the link spells it', () => {
  const note =
    '---\na: b\n---\n# C\n\n## Use\n\none\n\n# C++\n\n## Use\n\ntwo\n\n### Deep\n\n```\n# Code\n```\n\n## *Why?* [not](x)';
  assert.equal(sectionOf(note, '')?.from, note.indexOf('# C'));
  assert.equal(sectionMarkdown(note, 'c'), '# C\n\n## Use\n\none');
  assert.equal(sectionMarkdown(note, 'C++#use'), '## Use\n\ntwo\n\n### Deep\n\n```\n# Code\n```');
  assert.equal(sectionMarkdown(note, 'why-not'), '## *Why?* [not](x)');
  for (const missing of ['Code', 'C#Deep', '?', '^none']) assert.equal(sectionOf(note, missing), undefined, missing);
});

test('a block id names its paragraph, its list item or the block above it', () => {
  const note = 'One\nline ^p\n\n- a ^li\n- b\n\n> quote\n> [it][d]\n\n^q\n\n[d]: plan.md';
  assert.equal(sectionMarkdown('![[a.png]]^pic', '^pic'), '![[a.png]]');
  assert.deepEqual(
    ['^P', '^li', '^q'].map((id) => sectionMarkdown(note, id)),
    ['One\nline ', '- a ', '> quote\n> [it][d]'].map((block) => `${block}\n\n[D]: plan.md`),
  );
});
