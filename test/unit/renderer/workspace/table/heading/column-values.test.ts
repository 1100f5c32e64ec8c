/** The proposals and conversions of the column dialog. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ColumnSpec } from '../../../../../../main/contract/index.ts';
import {
  distinctChoices,
  clearingPlan,
  currencyIn,
  freeField,
  misfitsIn,
  type ConversionSources,
} from '../../../../../../renderer/workspace/table/heading/column-values.ts';
import { toTableRow, type TableRow } from '../../../../../../main/shared/table/rows.ts';

function rowsOf(values: readonly unknown[], siblings = 1): TableRow[] {
  return values.flatMap(
    (v, at) => toTableRow({ key: String(at), text: JSON.stringify({ v }), context: 'c', siblings }) ?? [],
  );
}

/** The values after converting them to a column with these options. */
function converted(
  values: readonly unknown[],
  options: Omit<ColumnSpec, 'field' | 'label'>,
  sources?: ConversionSources,
): unknown[] {
  const { conversions } = misfitsIn(rowsOf(values), { field: 'v', label: 'v', ...options }, sources);
  return values.map((value, at) => conversions.find(({ row }) => row.key === String(at))?.value ?? value);
}

test('a new field avoids those of records and of deleted columns', () => {
  const deleted: ColumnSpec = { field: 'v 2', label: 'Old', kind: 'text', deleted: true };
  assert.equal(freeField('v', rowsOf([1]), [deleted]), 'v 3');
  assert.equal(freeField('constructor', rowsOf([1]), []), 'constructor');
  assert.equal(freeField('__proto__', [], []), '__proto__ 2');
});

test('amounts are converted only if they have one value in the currency', () => {
  const euros = { kind: 'money', currency: 'EUR' } as const;
  assert.deepEqual(converted(['12,50 €', '1.516,17', '3 EUR', 4, '5 $', 'ask', '007', '50%'], euros), [
    12.5,
    1_516.17,
    3,
    4,
    '5 $',
    'ask',
    '007',
    '50%',
  ]);
  assert.deepEqual(converted(['1.250', '2.500'], { kind: 'number' }), ['1.250', '2.500']);
  assert.deepEqual(converted(['1.250', '2.500', '0,5'], { kind: 'number' }), [1_250, 2_500, 0.5]);
  assert.deepEqual(converted(['2.50 €', '1.500 €'], euros), [2.5, '1.500 €']);
  assert.deepEqual(converted(['5 €', '5 $', '5'], { kind: 'number' }), ['5 €', '5 $', 5]);
  assert.deepEqual(converted(['12345678901234567890'], { kind: 'count' }), ['12345678901234567890']);
  assert.equal(currencyIn(['ask', '3 PCS', '£4']), 'GBP');
});

test('a date is converted only if the column shows which number is the day', () => {
  const date = { kind: 'date' } as const;
  assert.deepEqual(converted(['03/04/2027', '3.4.2027', 'soon'], date), ['03/04/2027', '2027-04-03', 'soon']);
  assert.deepEqual(converted(['03/04/2027', '12/31/2027'], date), ['2027-03-04', '2027-12-31']);
  assert.equal(converted(['03/04/2027', '12/31/2027', '31/12/2027'], date)[0], '03/04/2027');
});

test('words become ticks, lists become choices, and titles become links', () => {
  assert.deepEqual(converted(['Yes', 0, 'WAHR', 'maybe'], { kind: 'boolean' }), [true, false, true, 'maybe']);
  assert.deepEqual(distinctChoices(['b, a', ['c'], 10, { x: 1 }], true), ['10', 'a', 'b', 'c']);
  assert.deepEqual(converted(['b, a', 'a, z'], { kind: 'choices', choices: ['a', 'b'] }), [['b', 'a'], 'a, z']);
  assert.deepEqual(converted([['a'], ['a', 'b']], { kind: 'choice', choices: ['a', 'b'] }), ['a', ['a', 'b']]);
  const keyOf = (title: string): string | undefined => (title === 'bosch' ? 'Bosch' : undefined);
  assert.deepEqual(converted(['bosch', 'other'], { kind: 'link' }, { keyOf }), ['Bosch', 'other']);
  assert.deepEqual(converted(['id'], { kind: 'text' }, { titleOf: () => 'Bosch' }), ['Bosch']);
});

test('empty values fit, and records in conflict are counted but not changed', () => {
  const rows = [...rowsOf(['', null]), ...rowsOf(['5'], 2)];
  assert.deepEqual(misfitsIn(rows, { field: 'v', label: 'v', kind: 'number' }), { count: 1, conversions: [] });
  const { changes, leftOut } = clearingPlan(rows, 'v');
  assert.deepEqual([changes.map(({ written }) => written), leftOut], [[undefined, undefined], 1]);
});

test('the dialog reads $ as an import does', (t) => {
  assert.deepEqual(converted(['$5', '£5'], { kind: 'money', currency: 'HKD' }), [5, '£5']);
  const canadian = new Intl.NumberFormat('en-CA').resolvedOptions();
  t.mock.method(Intl.NumberFormat.prototype, 'resolvedOptions', () => canadian);
  assert.equal(currencyIn(['$5']), 'CAD');
});
