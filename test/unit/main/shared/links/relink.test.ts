import assert from 'node:assert/strict';
import { test } from 'node:test';
import { linkedNames, relinked, type Renamed } from '../../../../../main/shared/links/relink.ts';
import { apply, changesOf } from '../../../../../main/shared/merge/changes.ts';

const at = (name: string): { readonly bucket: string; readonly key: string } => {
  const [bucket = '', key = ''] = name.split(':');
  return { bucket, key };
};
const after = (text: string, note: string, from: string, to: string, hasTwin = false): string => {
  const renamed: Renamed = { from: at(from), to: at(to), hasTwin };
  return apply(text, changesOf(text, relinked(text, at(note), renamed)));
};

test('NT-11 links follow a note that is renamed', () => {
  const text =
    'See [[plan]], [[plan.md|the *plan*]], [it](plan.md "now") and [[plans]].\n\n`[[plan]]` ![x](plan.md)\r\n[[plan#Costs]]';
  assert.equal(
    after(text, 'notes:a', 'notes:plan.md', 'notes:2026/next plan.md'),
    'See [[2026/next plan]], [[2026/next plan|the *plan*]], [it](2026/next%20plan.md "now") and [[plans]].\n\n`[[plan]]` ![x](2026/next%20plan.md)\r\n[[2026/next plan#Costs]]',
  );
  assert.equal(
    after(text, 'desk:a', 'notes:plan.md', 'notes:b'),
    text,
    'the same name in another bucket is another note',
  );
  assert.equal(
    after('[[plan]] [[plan.md]]', 'notes:a', 'notes:plan.md', 'notes:b.md', true),
    '[[plan]] [[b]]',
    'what leads to a twin stays',
  );
});

test('NT-11 a file named like a web address stays a file link', () => {
  const text = '[www.firma.de](plan.pdf) ![www.firma.de](./www.firma.de.png) <https://firma.de> www.firma.de';
  assert.deepEqual(
    linkedNames(text, at('notes:x/a')).map(({ key }) => key),
    ['x/plan.pdf', 'x/www.firma.de.png'],
  );
  assert.equal(
    after(text, 'notes:x/a', 'notes:x/plan.pdf', 'notes:x/www.plan.pdf'),
    text.replace('plan.pdf', './www.plan.pdf'),
  );
});

test('NT-11 an unlinkable name is written as an address', () => {
  assert.equal(
    after('[[plan|our plan]] [[plan]]', 'notes:a', 'notes:plan', 'notes:plan [old]'),
    '[our plan](/notes/plan%20%5Bold%5D) [plan \\[old\\]](/notes/plan%20%5Bold%5D)',
  );
});

test('NT-11 the links of a moved note still work', () => {
  const text = '[a](b.md) [c](../d.md) [[e]] [f](/desk/g.md) [h](https://example.org) [me](me.md) [[x/me]]';
  assert.equal(
    after(text, 'notes:x/me.md', 'notes:x/me.md', 'notes:y/z/you.md'),
    '[a](../../x/b.md) [c](../../d.md) [[e]] [f](/desk/g.md) [h](https://example.org) [me](you.md) [[y/z/you]]',
  );
  assert.equal(after('[a](b.md) [[e]]', 'notes:me.md', 'notes:me.md', 'desk:me.md'), '[a](/notes/b.md) [[/notes/e]]');
});

test('NT-11 links that still resolve are unchanged by a rename', () => {
  const text = '[a](plan.md#part) [b](Übersicht.md) [c](<my file.pdf>) [[Plan.md]] ![d](my%20photo.png)';
  assert.equal(after(text, 'notes:Montag.md', 'notes:Montag.md', 'notes:Dienstag.md'), text);
  assert.equal(
    after('[a](plan.md#part) [b](c%23.md) [[Plan.md]]', 'notes:Montag.md', 'notes:Montag.md', 'notes:x/Montag.md'),
    '[a](../plan.md#part) [b](../c%23.md) [[Plan.md]]',
  );
});
