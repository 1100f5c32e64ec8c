/** The lanes of a board and the days of a calendar. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toTableRow, rowFieldValue, type TableRow } from '../../../../../../main/shared/table/rows.ts';
import {
  addMonths,
  firstWeekday,
  nearestMonths,
  UNDATED_DAY,
  weeksOf,
  withDay,
} from '../../../../../../renderer/workspace/table/views/cards/days.ts';
import { addDays } from '../../../../../../main/shared/days.ts';
import { bookingsOf, byStart } from '../../../../../../renderer/workspace/table/views/cards/bookings.ts';
import { lanesOf } from '../../../../../../renderer/workspace/table/views/cards/lanes.ts';

const rowsOf = (values: readonly unknown[]): readonly TableRow[] =>
  values.flatMap(
    (v, at) => toTableRow({ key: String(at), text: JSON.stringify({ v }), context: '', siblings: 1 }) ?? [],
  );
const valueOf = (row: TableRow): unknown => rowFieldValue(row, 'v');
const keys = (rows: readonly TableRow[]): string => rows.map(({ key }) => key).join('');

test('every record is in exactly one lane', () => {
  const spec = { field: 'v', label: 'v', kind: 'choice', choices: ['none', 'other', '1'] } as const;
  const lanes = lanesOf({ spec, valueOf }, rowsOf(['other', undefined, 'lost', 1, '', null, 'none', ['none']]));
  assert.deepEqual(
    lanes.map(({ label, rows }) => `${label}: ${keys(rows)}`),
    ['No value: 145', 'none: 6', 'other: 0', '1: ', 'Other values: 237'],
  );
  assert.equal(new Set(lanes.map(({ id }) => id)).size, lanes.length);
});

test('a month consists of whole weeks that begin on the locale’s first weekday', () => {
  const corners = (month: string, locale: string): unknown[] => {
    const days = weeksOf(month, firstWeekday(locale)).flat();
    return [days[0], days.at(-1)];
  };
  assert.deepEqual(corners('2027-02', 'de-DE'), ['2027-02-01', '2027-02-28']);
  assert.deepEqual(corners('2027-02', 'en-US'), ['2027-01-31', '2027-03-06']);
  assert.deepEqual(corners('2027-05', 'de-DE'), ['2027-04-26', '2027-06-06']);
  assert.equal(new Set(weeksOf('9999-12', 1).flat()).size, 35);
  assert.deepEqual([addMonths('2027-01', -1), addDays('2028-02-28', 2)], ['2026-12', '2028-03-01']);
});

test('the records of a day are in the order of their times', () => {
  const all = bookingsOf(rowsOf(['2027-04-03 14:30', '2027-04-03T09:00', '2027-04-03']), { valueOf });
  assert.equal(keys([...all.values()].sort(byStart).map(({ row }) => row)), '210');
});

test('every record is on its day, or among those without a date', () => {
  const rows = rowsOf(['2027-04-03', '2027-04-03T14:30', '2027-02-30', 'soon', undefined, 7]);
  assert.deepEqual(
    [...bookingsOf(rows, { valueOf })].map(([key, { firstDay }]) => `${key}: ${firstDay}`),
    ['0: 2027-04-03', '1: 2027-04-03'],
  );
  assert.deepEqual(nearestMonths(['2028-01-01', UNDATED_DAY, '2027-09-09', '2020-02-02'], '2027-04'), [
    '2020-02',
    '2027-09',
  ]);
});

test('a moved timestamp keeps its time', () => {
  assert.equal(withDay('2027-04-03T14:30', '2027-05-01'), '2027-05-01T14:30');
  assert.equal(withDay('soon', '2027-05-01'), '2027-05-01');
});
