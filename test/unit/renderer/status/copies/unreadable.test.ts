import assert from 'node:assert/strict';
import { test } from 'node:test';
import { unreadableText } from '../../../../../renderer/status/copies/unreadable.ts';

const NAMES: Readonly<Record<string, string>> = { a: 'Front desk', b: 'Workshop' };
const wordsFor = (silent?: readonly string[]) =>
  unreadableText(
    { code: 'QUORUM_UNREACHABLE', message: '', ...(silent && { silent }) },
    (member) => NAMES[member] ?? '',
  );

test('the devices that keep a record are named', () => {
  assert.deepEqual(wordsFor(['b']), {
    title: 'This item is on another device',
    text: 'Workshop isn’t connected. The item will open automatically when that device reconnects.',
  });
  assert.deepEqual(wordsFor(['a', 'b']), {
    title: 'This item is on other devices',
    text: 'Front desk and Workshop aren’t connected. The item will open automatically when one of them reconnects.',
  });
  assert.deepEqual([wordsFor([]), wordsFor(), unreadableText(null, () => '')], [undefined, undefined, undefined]);
});
