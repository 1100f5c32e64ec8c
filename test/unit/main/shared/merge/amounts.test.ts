import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseExactAmount, decimalMarkIn, numberOf, readAmount } from '../../../../../main/shared/merge/amounts.ts';
import { amountOf as amountInWindow, decimalMarkOf } from '../../../../../main/shared/fields/amounts.ts';

test('a text is a number only if it survives a round trip', () => {
  const numbers = { '5': 5, '-3': -3, '0.5': 0.5, '12.25': 12.25, '123456789012345': 123_456_789_012_345 };
  for (const [text, number] of Object.entries(numbers)) assert.equal(numberOf(text, '.'), number, text);
  for (const text of [
    '007',
    '0130',
    '1.10',
    '12345678901234567',
    '+49 30 1234',
    '1e3',
    '-0',
    '1.',
    '.5',
    ' 5',
    '',
    '1,5',
  ])
    assert.equal(numberOf(text, '.'), undefined, text);
  assert.deepEqual(
    [numberOf('12,5', ','), numberOf('1.249,50', ','), numberOf('1.5', ','), numberOf('1.5', undefined)],
    [12.5, undefined, undefined, undefined],
  );
});

test('amounts are parsed with a given decimal mark', () => {
  const amounts = {
    '118.000': [118, 118_000],
    '1.250.000': [undefined, 1_250_000],
    '1,250,000': [1_250_000, undefined],
    '1.516,17 €': [undefined, 1516.17],
    '$1,516.17': [1516.17, undefined],
    '0.500': [0.5, undefined],
    '12 000': [12_000, 12_000],
    '1\u202f516,17': [undefined, 1516.17],
    'CHF 1’516.50': [1516.5, undefined],
    '(12.50)': [-12.5, undefined],
    '12,50-': [undefined, -12.5],
    '-$3.00': [-3, undefined],
    '\u22123': [-3, -3],
    '50%': [0.5, 0.5],
    '12.3 %': [0.123, undefined],
    '2e-7': [2e-7, 2e-7],
    '0.30000000000000004': [0.30000000000000004, undefined],
    '1.2.3': [undefined, undefined],
    '1,23,456': [undefined, undefined],
    '1.234 567': [undefined, undefined],
    ABC123: [undefined, undefined],
    '--5': [undefined, undefined],
    '.': [undefined, undefined],
    '1e999': [undefined, undefined],
    '9.78316E+12': [undefined, undefined],
    '12345678901234567': [undefined, undefined],
    '': [undefined, undefined],
    B12: [undefined, undefined],
    '02.03.2026': [undefined, undefined],
  };
  for (const [text, [point, comma]] of Object.entries(amounts))
    assert.deepEqual([parseExactAmount(text, '.'), parseExactAmount(text, ',')], [point, comma], text);
});

test('an ambiguous amount is rejected if the mark is unknown', () => {
  assert.deepEqual(
    ['118.000', '118,000', '1.250.000', '12.5', '12'].map((text) => parseExactAmount(text, undefined)),
    [undefined, undefined, 1_250_000, 12.5, 12],
  );
  assert.deepEqual(
    [
      ['118.000', '1.250.000'],
      ['1.249', '2.5'],
      ['118.000', 'none'],
      ['1.5', '1,5'],
    ].map(decimalMarkIn),
    [',', '.', undefined, undefined],
  );
});

test('the window sums the same values that an import would write', () => {
  for (const text of ['1.516,17 €', '(12,50)', '12,50-', '+7,00', '1.250.000'])
    assert.equal(amountInWindow(text, ','), readAmount(text, ',')?.value, text);
  assert.equal(amountInWindow('12.5 %', '.'), 12.5, 'a percentage must not be scaled');
  assert.equal(decimalMarkOf(['1.250.000', '99.50']), undefined, 'conflicting decimal marks must give no result');
  assert.deepEqual(
    ['1.250.000', '99,50 €', '02.03.2026'].map((text) => amountInWindow(text, '.')),
    [1_250_000, 99.5, undefined],
    "another locale's notation must be parsed",
  );
});
