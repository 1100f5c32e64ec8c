import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ColumnSpec, DeclaredKind } from '../../../../../main/contract/data/tables.ts';
import { CalendarDate } from '../../../../../main/shared/fields/cell.ts';
import {
  KIND_NAMES,
  columnTypeOf,
  type ColumnType,
  isNumeric,
} from '../../../../../main/shared/fields/column-types.ts';
import { notationIn } from '../../../../../main/shared/fields/notation.ts';

const [BRITISH, AMERICAN, GERMAN] = [notationIn('en-GB'), notationIn('en-US'), notationIn('de')];
const CHOICES = ['open', 'Nuts, bolts', 'Nuts', 'done'];

function type(kind: DeclaredKind, settings: Partial<ColumnSpec> = {}): ColumnType {
  return columnTypeOf({ field: 'f', label: 'F', kind, choices: CHOICES, ...settings });
}

function assertParses(
  { parse }: ColumnType,
  notation: typeof GERMAN,
  wanted: Readonly<Record<string, string | undefined>>,
): void {
  assert.deepEqual(Object.fromEntries(Object.keys(wanted).map((input) => [input, parse(input, notation)])), wanted);
}

test('every kind accepts an empty value, and shows and exports a value that does not fit as it is', () => {
  assert.equal(new Set(KIND_NAMES).size, 12);
  for (const name of KIND_NAMES) {
    const { fits, format, toCell, parse, blank } = type(name);
    for (const empty of [undefined, null, '', []])
      assert.deepEqual([fits(empty), format(empty), toCell(empty)], [true, '', null], name);
    assert.deepEqual([fits({ a: 1 }), format({ a: 1 }), toCell({ a: 1 })], [false, '{"a":1}', '{"a":1}'], name);
    assert.ok(fits(JSON.parse(blank)), name);
    assert.equal(parse(' ', GERMAN), blank, name);
  }
  assert.deepEqual([type('number').fits('twelve'), type('number').misfit()], [false, 'Not a number']);
  assert.equal(type('date').toCell(12), 12);
});

test('a number is read in the notation of the user, with its trailing zeros, and never rounded', () => {
  assertParses(type('number'), GERMAN, {
    '1,50': '1.50',
    '1.500': '1500',
    '1.5': '1.5',
    '1.000': '1000',
    '0.500': '0.500',
    '-1.234,5': '-1234.5',
    '12,5 %': '0.125',
    '2e3': '2e3',
    '12345678901234567890': '12345678901234567890',
    '1.234,5678901234567890': undefined,
    '1e999': undefined,
    '1,2,3': undefined,
    '12 €': undefined,
    twelve: undefined,
  });
  assertParses(type('count'), BRITISH, { '1,500': '1500', '1.500': '1.500', '1,5': '1.5', '+3': '3' });
});

test('an amount may have the sign of its column’s currency, but of no other', () => {
  assertParses(type('money', { currency: 'EUR' }), GERMAN, {
    '1.516,17 €': '1516.17',
    '-€5': '-5',
    '12,50 EUR': '12.50',
    '(3,00 €)': '-3.00',
    $12: undefined,
    '12 CHF': undefined,
    '5 %': undefined,
    '€': undefined,
  });
  assertParses(type('money', { currency: 'INR' }), BRITISH, { '₹1,200.50': '1200.50' });
});

test('the notation decides the order of day and month only where both are possible', () => {
  assertParses(type('date'), BRITISH, {
    '3/4/2027': '"2027-04-03"',
    '3/4/27': '"2027-04-03"',
    '3 Apr 2027': '"2027-04-03"',
    '2027-04-03': '"2027-04-03"',
    '3/4/65': undefined,
    '3/4': undefined,
    '31/2/2027': undefined,
  });
  assertParses(type('date'), AMERICAN, {
    '3/4/2027': '"2027-03-04"',
    '13/4/2027': '"2027-04-13"',
    '3.4.2027': '"2027-04-03"',
  });
});

test('the input that a cell starts with is read as the same value', () => {
  const values: readonly (readonly [DeclaredKind, unknown])[] = [
    ['number', 1.125],
    ['number', 1.5e-7],
    ['number', 0.30000000000000004],
    ['money', -1234.567],
    ['date', '2027-04-03'],
    ['boolean', true],
    ['choice', 'Nuts, bolts'],
    ['choices', ['done', 'Nuts, bolts', 'Nuts']],
    ['file', '[Manual](files/manual.pdf)'],
  ];
  for (const notation of [BRITISH, GERMAN])
    for (const [kind, value] of values) {
      const { parse, toInput } = type(kind, { decimals: 2 });
      assert.deepEqual(JSON.parse(parse(toInput(value, notation), notation) ?? 'null'), value);
    }
});

test('choices are matched in any case, and sort by their place', () => {
  assertParses(type('choice'), BRITISH, { DONE: '"done"', later: undefined });
  assertParses(type('choices'), BRITISH, { 'Done;open, done': '["done","open"]', 'open, later': undefined });
  assert.ok(type('choice').sortKey('open') < type('choice').sortKey('done'));
  assert.deepEqual(type('choices').filterValues(['open', 'done']), ['open', 'done']);
});

test('numbers show the decimals and the currency of their column, and a result follows its value', () => {
  const local = (options: Intl.NumberFormatOptions): string => new Intl.NumberFormat(undefined, options).format(12.5);
  assert.equal(type('number', { decimals: 2 }).format(12.5), local({ minimumFractionDigits: 2 }));
  assert.equal(type('money', { currency: 'EUR' }).format(12.5), local({ style: 'currency', currency: 'EUR' }));
  assert.equal(type('money', { currency: 'euros' }).format(12.5), local({ minimumFractionDigits: 2 }));
  assert.equal(type('number').format(2027), '2027');
  assert.equal(type('file').format('[Manual](files/manual.pdf)'), 'Manual');
  assert.deepEqual(type('formula').toCell('2027-04-03'), new CalendarDate('2027-04-03'));
});

test('a former name counts as its current choice', () => {
  const spec = { field: 'f', label: 'F', choices: ['Open', 'Done'], formerChoices: [{ name: 'Dnoe', choice: 'Done' }] };
  const one = columnTypeOf({ ...spec, kind: 'choice' });
  const many = columnTypeOf({ ...spec, kind: 'choices' });
  for (const use of ['fits', 'format', 'sortKey', 'filterValues', 'toCell'] as const) {
    assert.deepEqual(one[use]('Dnoe'), one[use]('Done'), use);
    assert.deepEqual(many[use](['Dnoe', 'Open', 'Done']), many[use](['Done', 'Open']), use);
  }
  assert.equal(many.parse('dnoe, open', { decimalMark: '.', isMonthFirst: false }), '["Done","Open"]');
});

test('every numeric kind reads an exported number, and its own input, as the stored value', () => {
  for (const name of KIND_NAMES.filter(isNumeric)) {
    const { parse, toInput } = type(name);
    assert.deepEqual([parse('0.07', BRITISH), parse(toInput(0.07, GERMAN), GERMAN)], ['0.07', '0.07'], name);
  }
});
