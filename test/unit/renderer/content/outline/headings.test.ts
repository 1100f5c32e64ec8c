import assert from 'node:assert/strict';
import { test } from 'node:test';
import { headingsIn } from '../../../../../renderer/content/outline/headings.ts';

const outline = (text: string): readonly string[] =>
  headingsIn(text).map((heading) => ' '.repeat(heading.depth) + heading.text);

test('the outline nests headings, without gaps for skipped levels', () => {
  assert.deepEqual(outline('## A\n#### B\n### C\n## D\n\nE\n===\n\n> ## F\n'), ['A', ' B', ' C', 'D', 'E', ' F']);
});

test('code, front matter, tags and empty headings are not in the outline', () => {
  assert.deepEqual(outline('---\ntitle: x\n---\n```\n# code\n```\n#tag\n\n##\n\n# Real\n'), ['Real']);
});

test('a heading is listed without its formatting', () => {
  assert.deepEqual(outline('# **Oil** `x` \\* [web](https://a.example "t") [[Tools|saws]] [[Shed]] ##'), [
    'Oil x * web saws Shed',
  ]);
});

test('a heading leads to the end of its words', () => {
  const text = '---\na: 1\n---\n# One\n\nTwo\n---\n';
  assert.deepEqual(
    headingsIn(text).map(({ to }) => text.slice(to - 3, to)),
    ['One', 'Two'],
  );
});
