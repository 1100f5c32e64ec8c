/** The spans, overlaps and positions of a calendar's bookings. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { columnTypeOf } from '../../../../../../main/shared/fields/column-types.ts';
import { undeclaredColumn } from '../../../../../../main/shared/table/columns.ts';
import { toTableRow } from '../../../../../../main/shared/table/rows.ts';
import {
  bookingsOf,
  byStart,
  datesBetween,
  during,
  endAt,
  intersects,
  overlapsOf,
  resizedEnd,
  shiftDateTime,
  shiftedEnd,
  SLOT_MS,
  spanOf,
  type Booking,
} from '../../../../../../renderer/workspace/table/views/cards/bookings.ts';
import { barsOf, hoursOf, type CardBox } from '../../../../../../renderer/workspace/table/views/cards/card-boxes.ts';
import { addDays } from '../../../../../../main/shared/days.ts';

const column = (name: string) => undeclaredColumn({ name, isNumeric: false });
const DAY = '2027-03-28';
const WEEK = Array.from({ length: 7 }, (_, at) => addDays(DAY, at));
const anyDate = fc.integer({ min: -8, max: 32 }).map((at) => shiftDateTime(DAY, at * 12 * SLOT_MS));
const anyBookings = fc.array(fc.tuple(anyDate, anyDate, fc.constantFrom('A', 'B')), { minLength: 1 }).map(booked);

function booked(cells: readonly (readonly unknown[])[]): readonly Booking[] {
  const rows = cells.flatMap(
    ([start, end, what], at) =>
      toTableRow({ key: String(at), text: JSON.stringify({ start, end, what }), context: '', siblings: 1 }) ?? [],
  );
  return [...bookingsOf(rows, column('start'), column('end')).values()].sort(byStart);
}

function assertApart(boxes: readonly CardBox[]): void {
  const isBefore = (a: CardBox, b: CardBox): boolean => a.left + a.width <= b.left + 1e-9 || a.top + a.height <= b.top;
  for (const a of boxes) assert.ok(boxes.every((b) => a === b || isBefore(a, b) || isBefore(b, a)));
}

test('an end includes its day, but not its minute', () => {
  assert.equal(spanOf(DAY, '2027-03-31')?.lastDay, '2027-03-31');
  assert.equal(spanOf(DAY, '2027-03-31T00:00')?.lastDay, '2027-03-30');
  const adjacent = booked([
    [`${DAY}T09:00`, `${DAY}T11:00`, 'A'],
    [`${DAY} 11:00`, DAY, 'A'],
  ]);
  assert.equal(overlapsOf(adjacent, column('what')).size, 0);
});

test('a row whose end is missing or too early stays on its first day', () => {
  const spans = [undefined, 'soon', '2027-03-27'].map((end) => spanOf(DAY, end));
  assert.ok(spans.every((span) => span?.lastDay === DAY));
  assert.deepEqual(
    spans.map((span) => span?.isReversed),
    [false, false, true],
  );
});

test('exactly the bookings that share time and resource overlap', async () => {
  await fc.assert(
    fc.property(anyBookings, (all) => {
      const overlaps = overlapsOf(all, column('what'));
      for (const a of all) {
        const others = all.filter((b) => a !== b && a.row.values['what'] === b.row.values['what'] && intersects(a, b));
        const found = overlaps.get(a.row.key);
        assert.ok(found === undefined ? others.length === 0 : others.includes(found));
      }
    }),
  );
});

test('a renamed choice is the same resource, and an empty cell is none', () => {
  const formerChoices = [{ name: 'Old', choice: 'A' }];
  const spec = { field: 'what', label: 'What', kind: 'choices', choices: ['A', 'B', 'C'], formerChoices } as const;
  const all = booked([['Old'], ['B', 'A'], ['C'], [], [], '', ''].map((what) => [DAY, DAY, what]));
  assert.deepEqual([...overlapsOf(all, { ...column('what'), spec, type: columnTypeOf(spec) }).keys()].sort(), [
    '0',
    '1',
  ]);
});

test('a moved booking keeps its length and its spelling', async () => {
  assert.equal(shiftDateTime(`${DAY} 23:45:07.5`, SLOT_MS), '2027-03-29 00:15:07.5');
  await fc.assert(
    fc.property(anyDate, anyDate, fc.integer({ min: -20, max: 20 }), (start, end, steps) => {
      fc.pre(start < end);
      const byMs = steps * 8 * SLOT_MS;
      const { startMs, endMs } = spanOf(start, end) ?? assert.fail();
      const moved = spanOf(shiftDateTime(start, byMs), shiftedEnd(end, byMs));
      assert.deepEqual([moved?.startMs, moved?.endMs], [startMs + byMs, endMs + byMs]);
    }),
  );
});

test('each booking is drawn or counted on each of its days, and no card covers another', async () => {
  await fc.assert(
    fc.property(anyBookings, (all) => {
      const days = barsOf(all, WEEK, 3, '0');
      const bars = days.flatMap(({ boxes }, left) => boxes.map((box) => ({ ...box, left })));
      assertApart(bars);
      for (const [at, { day, hidden }] of days.entries()) {
        const drawn = bars.filter(({ left, width }) => left <= at && at < left + width);
        assert.equal(drawn.length + hidden, during(all, [day]).length);
        assert.ok(drawn.every(({ top }) => top < (hidden > 0 ? 2 : 3)));
        assertApart(hoursOf(all, day, '0').boxes);
      }
    }),
  );
});

test('a selection covers its first and last slot or day, in either direction', () => {
  assert.deepEqual(datesBetween(`${DAY}T23:30`, `${DAY}T09:00`), [`${DAY}T09:00`, '2027-03-29T00:00']);
  assert.deepEqual(datesBetween('2027-03-30', DAY), [DAY, '2027-03-30']);
});

test('a dragged end keeps its spelling, and never reaches the start', () => {
  const nine = `${DAY}T09:00`;
  for (const [start, end, place, expected] of [
    [nine, `${DAY} 10:15`, `${DAY}T11:00`, `${DAY} 11:30`],
    [nine, `${DAY}T12:00`, `${DAY}T07:00`, `${DAY}T09:30`],
    [nine, undefined, `${DAY}T10:00`, `${DAY}T10:30`],
    [nine, '2027-03-01', `${DAY}T10:00`, `${DAY}T10:30`],
    [nine, DAY, `${DAY}T22:00`, `${DAY}T22:30`],
    [nine, '2027-03-30T08:00', DAY, undefined],
    [DAY, undefined, '2027-03-30', '2027-03-30'],
    [DAY, '2027-03-30', '2027-03-01', DAY],
  ] as const)
    assert.equal(endAt(spanOf(start, end) ?? assert.fail(), end, place), expected, `${start} ${end} ${place}`);
  const half = `${DAY}T09:30`;
  assert.equal(resizedEnd(spanOf(nine, half) ?? assert.fail(), half, -SLOT_MS), undefined);
});
