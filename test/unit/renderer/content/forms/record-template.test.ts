/** A new record starts with the fields of the other records in its folder. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fieldsIn, isAmongRecords, recordTemplate } from '../../../../../renderer/content/forms/record-template.ts';

const rows = (...values: readonly unknown[]) => values.map((value) => ({ text: JSON.stringify(value) }));

test('a new record has its neighbours’ shared fields, empty', () => {
  const found = recordTemplate(
    rows(
      { room: 'Lab', legs: null, lit: true },
      { room: '', legs: 4, lit: false },
      { legs: 3, only: 'here', room: 'x' },
    ),
  );
  assert.deepEqual(JSON.parse(found), { room: '', legs: null, lit: false });
  assert.deepEqual(Object.keys(JSON.parse(found) as object), ['room', 'legs', 'lit']);
  assert.equal(recordTemplate(rows({ items: [{ id: 'x', text: 'a', done: false }] })), '{}');
  assert.equal(recordTemplate([{}]), '{}');
  assert.deepEqual([fieldsIn(found), fieldsIn('{}')], [['room', 'legs', 'lit'], []]);
});

test('a new key is a record only if most others are', () => {
  assert.equal(isAmongRecords(rows({ a: 1 }, { a: 2 }), 0), true);
  assert.equal(isAmongRecords(rows({ a: 1 }, { a: 2 }), 2), false);
  assert.equal(isAmongRecords(rows({ a: 1 }), 0), false);
});

test('a new record stores no value for declared columns', () => {
  const found = recordTemplate(rows({ stock: 1, room: 'A' }, { stock: 2, room: 'B' }), [{ field: 'stock' }]);
  assert.deepEqual(fieldsIn(found), ['room']);
});
