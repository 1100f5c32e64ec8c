import assert from 'node:assert/strict';
import { test } from 'node:test';
import { countOtherChanges } from '../../../../../renderer/workspace/editor/conflict/other-changes.ts';
import { sibling } from '../conflicts/support.ts';

/** An item's first letter is its id, and `!` marks it as done. */
function list(items: string) {
  const rows = items.split(' ').map((one) => ({ id: one[0], text: one.replace('!', ''), done: one.endsWith('!') }));
  return sibling('a:1', JSON.stringify({ items: rows }), { contentType: 'application/json' });
}
const note = (lines: string) => sibling('a:1', `${lines.replaceAll(' ', '\n')}\n`);

for (const [version, base, mine, theirs, expected] of [
  [list, 'a b', 'a1 b', 'a2 b! c', { checked: 1, added: 1 }],
  [list, 'a b! c d', 'a1 b! c d', 'a2 b c2', { unchecked: 1, edited: 1, removed: 1 }],
  [list, 'a b c', 'a1 b! d e', 'a2 b! d', {}],
  [list, 'a b', 'a1', 'b2', {}],
  [note, 'a b c d', 'a1 b c d', 'a2 b c2 d e', { lines: 2 }],
  [note, 'a b c', 'a1 b c', 'a2 b2 c', { lines: 1 }],
  [note, 'a b c', 'a1 b c d', 'a2 b c d', {}],
  [note, 'a b c', 'a1 b c d', 'a2 b c e', { lines: 1 }],
] as const)
  test(`the other changes of the ${version.name} "${theirs}" beside "${mine}"`, () => {
    assert.deepEqual(Object.fromEntries(countOtherChanges(version(base), version(mine), version(theirs))), expected);
  });
