import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ColumnSpec } from '../../../../../main/contract/index.ts';
import { columnTypeOf } from '../../../../../main/shared/fields/column-types.ts';
import { notationIn, PLAIN_NOTATION } from '../../../../../main/shared/fields/notation.ts';
import { plus, typedAmount } from '../../../../../main/shared/fields/additions.ts';
import { relativeDay } from '../../../../../main/shared/fields/relative-day.ts';

const column = (kind: ColumnSpec['kind']): ColumnSpec => ({ field: 'f', label: 'F', kind, currency: 'EUR' });
const MONDAY = '2028-01-31';

test('English and German words name days', () => {
  const days = {
    '2028-01-31': ['today', ' Heute '],
    '2028-02-01': ['Tomorrow', 'morgen', 'tue', 'in 1 day', 'in einem Tag'],
    '2028-01-30': ['yesterday', 'gestern', 'last Sunday'],
    '2028-02-04': ['Friday', 'Fr', 'nächsten Freitag'],
    '2028-02-07': ['monday', 'next week', 'in einer Woche'],
    '2028-01-24': ['letzten Montag', 'a week ago', 'vor 7 Tagen'],
    '2028-02-14': ['in 2  weeks', 'in zwei Wochen'],
    '2028-02-29': ['in a month', '29 Feb', 'February 29th', '29. Februar', '29.2.'],
    '2027-12-24': ['24 Dec'],
    '2030-01-31': ['in 2 Jahren'],
  };
  for (const [day, inputs] of Object.entries(days))
    for (const input of inputs) assert.equal(relativeDay(input, MONDAY), day, input);
  for (const input of [
    '',
    'week',
    'in some days',
    'in 99999 years',
    'in 2 days ago',
    'constructor',
    '30 Feb',
    '15 Feb 2030',
    '3/4',
    '15',
    MONDAY,
  ])
    assert.equal(relativeDay(input, MONDAY), undefined, input);
});

test('a plus adds to any number, and a minus takes only from a count', () => {
  const amounts = (input: string) =>
    (['count', 'number', 'money', 'text'] as const).map((kind) => typedAmount(input, column(kind), notationIn('de')));
  assert.deepEqual(amounts('+ 1,5'), [1.5, 1.5, 1.5, undefined]);
  assert.deepEqual(amounts('-5'), [-5, undefined, undefined, undefined]);
  assert.deepEqual(amounts('+5 €'), [undefined, undefined, 5, undefined]);
  for (const input of ['5', '+', '+-5', '+5%', '+1e300', '=-5'])
    assert.deepEqual(new Set(amounts(input)), new Set([undefined]), input);
  assert.deepEqual([plus(0.1, 0.2), plus(100.1, -100), plus(null, 2)], [0.3, 0.1, 2]);
});

test('the parsers of imports and pastes know no shorthands', () => {
  assert.equal(columnTypeOf(column('date')).parse('tomorrow', PLAIN_NOTATION), undefined);
  assert.equal(columnTypeOf(column('count')).parse('+5', PLAIN_NOTATION), '5');
});
