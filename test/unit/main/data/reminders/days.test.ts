import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { localDay } from '../../../../../main/base/formats/timestamp.ts';
import { isDay, type Repeat } from '../../../../../main/data/reminders/days.ts';
import { addDays } from '../../../../../main/shared/days.ts';
import { MARK_DONE, UNDO_DONE } from '../../../../../main/data/reminders/done.ts';

type Dated = Parameters<typeof MARK_DONE>[0];

function advance(now: Dated, repeat: Repeat): Dated {
  return MARK_DONE(now, now.date, repeat) ?? assert.fail(`${now.date} did not advance`);
}

function series(first: string, repeat: Repeat, count: number): readonly string[] {
  let now: Dated = { date: first, state: undefined };
  return Array.from({ length: count }, () => (now = advance(now, repeat)).date);
}

test('the day of the month survives short months', () => {
  const monthly = { every: 1, unit: 'month' } as const;
  assert.deepEqual(series('2027-01-31', monthly, 4), ['2027-02-28', '2027-03-31', '2027-04-30', '2027-05-31']);
  assert.deepEqual(series('2028-01-30', monthly, 2), ['2028-02-29', '2028-03-30']);
  assert.deepEqual(series('2027-02-28', monthly, 1), ['2027-03-28']);
  assert.deepEqual(series('2027-07-31', { every: 2, unit: 'month' }, 3), ['2027-09-30', '2027-11-30', '2028-01-31']);
});

test('a leap day returns in the next leap year', () => {
  assert.deepEqual(series('2028-02-29', { every: 1, unit: 'year' }, 4), [
    '2029-02-28',
    '2030-02-28',
    '2031-02-28',
    '2032-02-29',
  ]);
  assert.deepEqual(series('2028-02-22', { every: 1, unit: 'week' }, 2), ['2028-02-29', '2028-03-07']);
});

test('a date that somebody entered replaces the remembered day', () => {
  const entered = { date: '2027-04-30', state: 'nominal 2027-02-31' };
  assert.deepEqual(advance(entered, { every: 1, unit: 'month' }), { date: '2027-05-30', state: undefined });
});

test('undo reverts any number of advances', async () => {
  const repeats = fc.record({
    every: fc.integer({ min: 1, max: 30 }),
    unit: fc.constantFrom('day', 'week', 'month', 'year'),
  });
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: 1_500 }), repeats, (offset, repeat) => {
      let now: Dated = { date: addDays('2027-01-01', offset), state: undefined };
      for (let turn = 0; turn < 12; turn += 1) {
        const next = advance(now, repeat);
        assert.ok(isDay(next.date) && next.date > now.date);
        assert.deepEqual(UNDO_DONE(next, now.date, repeat), now);
        now = next;
      }
    }),
    { numRuns: 500 },
  );
});

test('a date does not advance beyond the year 9999', () => {
  for (const unit of ['day', 'month'] as const)
    assert.throws(() => series('9999-12-31', { every: 1, unit }, 1), { code: 'BAD_REQUEST' });
});

test('the day is that of the time zone', () => {
  const at = Date.parse('2027-04-03T23:30:00Z');
  const days = ['Pacific/Auckland', 'America/Los_Angeles'].map((zone) => {
    process.env['TZ'] = zone;
    return localDay(at);
  });
  assert.deepEqual(days, ['2027-04-04', '2027-04-03']);
});
