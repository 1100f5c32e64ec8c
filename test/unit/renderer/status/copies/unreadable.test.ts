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
    text: 'Workshop is offline. The item will open automatically when that device is back online.',
  });
  assert.deepEqual(wordsFor(['a', 'b']), {
    title: 'This item is on other devices',
    text: 'Front desk and Workshop are offline. The item will open automatically when one of them is back online.',
  });
  assert.deepEqual([wordsFor([]), wordsFor(), unreadableText(null, () => '')], [undefined, undefined, undefined]);
});
