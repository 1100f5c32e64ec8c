import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fromCursor, toCursor } from '../../../../../main/base/formats/cursor.ts';

test('a cursor survives a round trip', () => {
  for (const name of [
    { bucket: 'b', key: 'k' },
    { bucket: 'é/x', key: '日本 \u{1f33f}' },
  ])
    assert.deepEqual(fromCursor(toCursor(name)), name);
});

test('an invalid cursor is rejected', () => {
  const forged = [
    '',
    '!',
    'a',
    toCursor({ bucket: 'b', key: 'k\0k' }),
    toCursor({ bucket: '', key: 'k' }),
    `${toCursor({ bucket: 'b', key: 'k' })}=`,
    'x'.repeat(99_999),
  ];
  for (const text of forged) assert.throws(() => fromCursor(text), { code: 'BAD_REQUEST' }, text.slice(0, 20));
});
