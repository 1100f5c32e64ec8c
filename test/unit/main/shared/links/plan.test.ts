import assert from 'node:assert/strict';
import { test } from 'node:test';
import { planRelink } from '../../../../../main/shared/links/plan.ts';
import { relinked } from '../../../../../main/shared/links/rewrites.ts';
import { graphOf, moved, nameOf, SHED } from './vault.ts';

test('a link follows a note whose title contains a dot', () => {
  assert.deepEqual(
    moved(SHED, { 'Release 1.2.md': 'Old/Release 1.3.md' })['Links.md'],
    SHED['Links.md']?.replace('[[Release 1.2]]', '[[Release 1.3]]'),
  );
});

test('a rewritten link keeps its style, heading and words', () => {
  const pairs = [
    ['[[plan]]', '[[next plan]]'],
    ['[[Plan.md#Costs|the *plan*]]', '[[next plan.md#Costs|the *plan*]]'],
    ['![[a/b/plan#^id]]', '![[x/y/next plan#^id]]'],
    ['[[b/plan]]', '[[y/next plan]]'],
    ['[[/shed/a/b/plan]]', '[[/shed/x/y/next plan]]'],
    ['[[./b/plan]]', '[[../x/y/next plan]]'],
    ['[it](b/plan.md#a\\)b "now")', '[it](../x/y/next%20plan.md#a\\)b "now")'],
    ['[it](<b/plan#a b>)', '[it](<../x/y/next%20plan#a b>)'],
    ['[one][p] [p]\r\n\r\n[p]: b/plan.md\r\n', '[one][p] [p]\r\n\r\n[p]: ../x/y/next%20plan.md\r\n'],
    ['| a |\n| - |\n| [[plan\\|it]] |', '| a |\n| - |\n| [[next plan\\|it]] |'],
    ['---\nsee: "[[plan]]"\n---\n', '---\nsee: "[[next plan]]"\n---\n'],
    ['`[[plan]]` [[plans]] [[Scheme]]', '`[[plan]]` [[plans]] [[Scheme]]'],
  ] as const;
  for (const [before, after] of pairs) {
    const vault = { 'a/b/plan.md': '---\naliases: Scheme\n---\n', 'a/note': before };
    assert.equal(moved(vault, { 'a/b/plan.md': 'x/y/next plan.md' })['a/note'], after);
  }
});

test('a link that the move would capture or make ambiguous is lengthened', () => {
  const vault = { 'x/roof/Plan.md': '', Draft: '', note: '[[Plan]]' };
  for (const to of ['Plan', 'door/Plan', 'z/z/z/plan.md'])
    assert.equal(moved(vault, { Draft: to })['note'], '[[roof/Plan]]');
  assert.equal(moved({ ...vault, note: '[[Draft]]' }, { Draft: 'door/Plan' })['note'], '[[door/Plan]]');
});

test('the links of a moved note keep their targets', () => {
  const text = '[a](b.md#c) [[b]] [c](/desk/g) [h](https://example.org) [me](me.md) [[#top]] [gone](gone.md)';
  const vault = { 'x/me.md': text, 'x/b.md': '', 'desk:g': '' };
  assert.equal(
    moved(vault, { 'x/me.md': 'y/you.md' })['y/you.md'],
    text.replace('(b.md', '(../x/b.md').replace('(me.md', '(you.md'),
  );
  assert.equal(
    moved(vault, { 'x/me.md': 'desk:me.md' })['desk:me.md'],
    text.replace('(b.md', '(/shed/x/b.md').replace('[[b]]', '[[/shed/x/b]]'),
  );
  assert.equal(moved(vault, { 'x/me.md': 'desk:z/me.md', 'x/b.md': 'desk:z/b.md' })['desk:z/me.md'], text);
});

test('names that a link cannot spell become addresses', () => {
  assert.equal(
    moved({ plan: '', note: '[[plan#a b|our plan]] ![[plan]]' }, { plan: 'plan [old]' })['note'],
    '[our plan](plan%20%5Bold%5D#a%20b) ![plan \\[old\\]](plan%20%5Bold%5D)',
  );
  assert.equal(moved({ 'a.png': '', note: '![](a.png)' }, { 'a.png': 'www.a.png' })['note'], '![](./www.a.png)');
  assert.equal(moved({ C: '', 'C# notes': '', note: '[[C]] [[C# notes]]' }, { C: 'D' })['note'], '[[D]] [[C# notes]]');
});

test('a record’s fields follow a file, and text that only looks like a link stays', () => {
  const record = (link: string): string => `{"Screws": "M4 [steel](20mm)",  "Price": 1.50, "Photo": "See ${link}"}`;
  const vault = { 'old/saw.json': record('![saw](saw.png#top)'), 'old/saw.png': '' };
  assert.equal(moved(vault, { 'old/saw.json': 'new/saw.json' })['new/saw.json'], record('![saw](../old/saw.png#top)'));
});

test('rewrites apply to a later version, and twice even after a swap', () => {
  const vault = { 'A.md': '', 'B.md': '', note: '[[A]] [[B]]' };
  assert.equal(moved(vault, { 'A.md': 'B.md', 'B.md': 'A.md' }, 2)['note'], '[[/shed/B]] [[/shed/A]]');
  assert.equal(moved(vault, { 'A.md': 'A#1.md' }, 2)['note'], '[[A#1]] [[B]]');
  const [source] = planRelink(graphOf(vault), [{ from: nameOf('A.md'), to: nameOf('C.md') }]);
  assert.equal(relinked('New: [[A#x|y]] [[B]]', 'text/markdown', source?.rewrites ?? []), 'New: [[C#x|y]] [[B]]');
});
