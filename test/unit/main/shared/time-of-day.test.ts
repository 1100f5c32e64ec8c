import assert from 'node:assert/strict';
import { test } from 'node:test';
import { columnTypeOf } from '../../../../main/shared/fields/column-types.ts';
import { fieldKindOfValue } from '../../../../main/shared/fields/kinds.ts';
import { PLAIN_NOTATION } from '../../../../main/shared/fields/notation.ts';

const date = columnTypeOf({ field: 'due', label: 'Due', kind: 'date' });

test('a date column reads, shows and sorts times of day', () => {
  for (const typed of ['1.5.26 14:30', '01.05.2026, 14:30 Uhr', 'May 1, 2026 at 2:30 PM'])
    assert.equal(date.parse(typed, PLAIN_NOTATION), '"2026-05-01T14:30"');
  assert.match(date.format('2026-05-01 11:45'), /2026.*11.45/);
  const sorted = ['2026-05-31', '2026-05-31T09:00', '2026-05-31 14:30', '2026-05-31 14:30:01', '2026-06-01'];
  assert.deepEqual(
    sorted.toReversed().sort((a, b) => Number(date.sortKey(a)) - Number(date.sortKey(b))),
    sorted,
  );
  assert.ok(sorted.every((value) => fieldKindOfValue(value).name === 'date'));
});

test('an impossible time, or one with a time zone, is not a date', () => {
  for (const text of [
    '2026-05-01 24:00',
    '2026-05-01 13:00pm',
    '2026-05-01 14:60',
    '2026-02-30 14:30',
    '2026-05-01T14:30Z',
  ])
    assert.deepEqual([date.fits(text), date.parse(text, PLAIN_NOTATION)], [false, undefined], text);
});
