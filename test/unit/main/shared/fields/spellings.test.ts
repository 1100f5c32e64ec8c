import assert from 'node:assert/strict';
import { test } from 'node:test';
import { booleanOf, parseDateToIso, inferDayOrder } from '../../../../../main/shared/fields/spellings.ts';

test('dates are read in English, German and French', () => {
  const dates = [
    '2026-03-02',
    '2026/3/2',
    '2.3.2026',
    '02.03.2026',
    '2 March 2026',
    'Mar 2, 2026',
    '02-Mar-2026',
    '2. März 2026',
    '2. Mrz. 2026',
    '2 mars 2026',
    'March 2nd, 2026',
  ];
  for (const text of dates) assert.equal(parseDateToIso(text), '2026-03-02', text);
  assert.equal(parseDateToIso('14 févr. 2026'), '2026-02-14');
  for (const text of ['30.02.2026', '2026-13-01', '32.1.2026', '2 Marvel 2026', '12.5', '10.0.0.1', ''])
    assert.equal(parseDateToIso(text), undefined, text);
});

test('an ambiguous order of day and month is not guessed', () => {
  assert.equal(parseDateToIso('03/04/2026'), 'either');
  assert.deepEqual(
    [parseDateToIso('03/04/2026', 'day-first'), parseDateToIso('03/04/2026', 'month-first')],
    ['2026-04-03', '2026-03-04'],
  );
  assert.deepEqual(
    [parseDateToIso('31/12/2026'), parseDateToIso('12/31/2026'), parseDateToIso('05/05/2026')],
    ['2026-12-31', '2026-12-31', '2026-05-05'],
  );
  assert.deepEqual(
    [
      inferDayOrder(['03/04/2026', '31/12/2026']),
      inferDayOrder(['03/04/2026', '12/31/2026']),
      inferDayOrder(['03/04/2026']),
    ],
    ['day-first', 'month-first', undefined],
  );
});

test('only spreadsheet words are booleans', () => {
  assert.deepEqual(['TRUE', 'wahr', 'Vrai', 'FALSE', 'Falsch', 'faux', 'yes', '1'].map(booleanOf), [
    true,
    true,
    true,
    false,
    false,
    false,
    undefined,
    undefined,
  ]);
});
