import assert from 'node:assert/strict';
import { test } from 'node:test';
import { valueType } from '../../../../../../main/server/api/http/value-type.ts';

const FORM = 'application/x-www-form-urlencoded';

test('a value keeps its declared content type', () => {
  for (const said of ['text/x-own', 'application/json', 'image/png; a=b'])
    assert.equal(valueType(said, 'notes.md', Buffer.from('{}')), said);
  for (const form of ['a=b', 'name=Ada+Berg&shelf=A%203&empty=', '='])
    assert.equal(valueType(FORM, 'order.json', Buffer.from(form)), FORM);
  assert.throws(() => valueType('é', 'k', Buffer.from('x')), { code: 'BAD_REQUEST' });
});

test('curl’s default form type is replaced by an inferred type', () => {
  const sent: readonly (readonly [key: string, value: string | Uint8Array, type: string])[] = [
    ['shopping', 'milk', 'text/plain; charset=utf-8'],
    ['shopping', 'milk, bread & 1 = 1', 'text/plain; charset=utf-8'],
    ['lamp', '{"count": 12}', 'application/json'],
    ['lamp', '{count: 12}', 'text/plain; charset=utf-8'],
    ['list.md', '# List', 'text/markdown; charset=utf-8'],
    ['tree.png', Uint8Array.of(0x89, 0x50, 0xff), 'image/png'],
    ['tree', Uint8Array.of(0x89, 0x50, 0xff), 'application/octet-stream'],
  ];
  for (const [key, value, type] of sent)
    assert.equal(valueType(FORM, key, Buffer.from(value)), type, `${key}: ${String(value)}`);
});

test('a value without a content type gets that of its key', () => {
  assert.equal(valueType(undefined, 'tree.png', new Uint8Array()), 'image/png');
  assert.equal(valueType(undefined, 'tree', Buffer.from('words')), 'application/octet-stream');
});
