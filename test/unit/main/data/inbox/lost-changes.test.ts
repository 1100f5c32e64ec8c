import assert from 'node:assert/strict';
import { test } from 'node:test';
import { lostChanges } from '../../../../../main/data/inbox/lost-changes.ts';

type Written = string | object;

const contentOf = (one: Written) =>
  typeof one === 'string'
    ? { value: Buffer.from(one), contentType: 'text/markdown' }
    : { value: Buffer.from(JSON.stringify(one)), contentType: 'application/json' };
const loses = (base: Written, mine: Written, other: Written, result: Written): boolean =>
  lostChanges(
    { base: contentOf(base), mine: contentOf(mine), others: [contentOf(other)], result: contentOf(result) },
    [],
  ).length > 0;

test('a text loses a change only if its words are dropped or return', () => {
  assert.ok(!loses('Monday at 9', 'Friday at 9', 'Monday at 10', 'Friday at 10'));
  assert.ok(!loses('Monday at 9.', 'Friday at 9.', 'Monday at 10.', 'Monday at 10. Friday at 9.'));
  assert.ok(loses('Monday at 9', 'Friday at 9', 'Monday at 10', 'Monday at 10'));
  assert.ok(loses('Do not heat', 'Do heat', 'Do not stir', 'Do not stir'));
  assert.ok(!loses('Do not heat', 'Do heat', 'Do not stir', 'Do stir'));
});

test('a text in another encoding than UTF-8 is compared by its words', () => {
  for (const [encoding, mark] of [
    ['latin1', ''],
    ['utf16le', '\uFEFF'],
  ] as const) {
    const csv = (a: number, b: number) => ({
      value: Buffer.from(`${mark}Säge;${a}\nTür;${b}\n`, encoding),
      contentType: 'text/csv',
    });
    const merge = { base: csv(1, 2), mine: csv(3, 2), others: [csv(1, 4)] };
    assert.deepEqual(lostChanges({ ...merge, result: csv(3, 4) }, []), []);
    assert.equal(lostChanges({ ...merge, result: csv(1, 4) }, []).length, 1);
  }
});

test('a row loses a change only in a field that its author changed', () => {
  assert.ok(!loses({ a: 1, b: 1 }, { a: 2, b: 1 }, { a: 1, b: 3 }, { b: 3, a: 2 }));
  assert.ok(loses({ a: 'Open' }, { a: 'Done' }, { a: 'Not Done' }, { a: 'Not Done' }));
  assert.ok(loses({ a: 1 }, {}, { a: 3 }, { a: 3 }));
});

test('sums, unions and joined texts keep every change', () => {
  assert.ok(!loses({ a: 10 }, { a: 8 }, { a: 7 }, { a: 5 }));
  assert.ok(!loses({ a: [] }, { a: ['x'] }, { a: ['y'] }, { a: ['y', 'x'] }));
  assert.ok(!loses({}, { a: 'red' }, { a: 'tall' }, { a: 'tall, red' }));
  assert.ok(loses({ a: [] }, { a: ['x'] }, { a: ['y'] }, { a: ['y'] }));
});
