import assert from 'node:assert/strict';
import { test } from 'node:test';
import { exactNamesOf } from '../../../../../main/shared/links/resolve.ts';
import { addressTo, linkTo, webUrlOf } from '../../../../../main/shared/links/targets.ts';

const NOTE = { bucket: 'notes', key: 'meetings/monday.md' };
const names = (target: string, kind: 'name' | 'address' = 'address'): readonly string[] =>
  exactNamesOf({ kind, target }, NOTE).map(({ bucket, key }) => `${bucket}:${key}`);

test('addresses are relative to the note, names to the bucket', () => {
  assert.equal(names('tuesday.md')[0], 'notes:meetings/tuesday.md');
  assert.deepEqual(names('../plan%20B.md'), ['notes:plan B.md']);
  assert.equal(names('/desk/a/b')[0], 'desk:a/b');
  assert.deepEqual(names('plan', 'name').slice(0, 2), ['notes:plan', 'notes:plan.md']);
});

test('links lead to the web, mail and notes only', () => {
  const url = (target: string): string | undefined => webUrlOf({ kind: 'address', target });
  assert.equal(url('https://example.org/a b'), 'https://example.org/a%20b');
  assert.equal(url('www.example.org'), 'https://www.example.org/');
  assert.equal(url('ada@example.org'), 'mailto:ada@example.org');
  for (const target of [
    'javascript:alert(1)',
    'JaVaScRiPt:alert(1)',
    'file:///etc/passwd',
    'data:text/html,x',
    'ringleaf://join/x',
    '//example.org',
    'vbscript:x',
    'https://',
  ]) {
    assert.deepEqual([url(target), names(target)], [undefined, []], target);
  }
});

test('every key can be linked to', () => {
  const odd = [
    'plan.md',
    'a/b',
    'with [brackets].md',
    'a|b',
    '/leading',
    'per%cent',
    'hash#tag.md',
    'ends.',
    'ümlaut (2).md',
    '.md',
    'a/.md',
  ];
  for (const bucket of ['notes', 'other one']) {
    for (const key of odd) {
      const link = linkTo({ bucket, key }, NOTE);
      const name = /^\[\[([^|\]]+)/.exec(link)?.[1];
      const target = name ?? /\]\((.*)\)$/.exec(link)?.[1] ?? '';
      assert.ok(
        names(target, name === undefined ? 'address' : 'name').includes(`${bucket}:${key}`),
        `${bucket}:${key} must be the target of ${link}`,
      );
    }
  }
  assert.equal(addressTo({ bucket: 'notes', key: 'a b/c.md' }), '/notes/a%20b/c.md');
});
