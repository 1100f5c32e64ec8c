/** The time that each row occupies in a calendar. Times have no zone, and are computed as if they were in UTC. */
import { type Booking, intersects, type Span, spanOf } from '../../../../../main/shared/table/bookings.ts';
import type { TableColumn } from '../../../../../main/shared/table/columns.ts';
import type { TableRow } from '../../../../../main/shared/table/rows.ts';
import { DAY_MS, formatTime, HOUR_MS, timeMs } from '../../../../../main/shared/time-of-day.ts';
import { dayAt } from '../../../../../main/shared/days.ts';
import { dayOf, formatDay, timePartOrEmpty, withDay } from './days.ts';

export type { Booking, Span };
export { byStart, intersects, overlapsOf, resourcesOf, spanOf } from '../../../../../main/shared/table/bookings.ts';

/** The step by which a booking moves within a day. */
export const SLOT_MS = HOUR_MS / 2;

type Values = Pick<TableColumn, 'valueOf'>;

/** The rows that have a start, by key. */
export function bookingsOf(rows: readonly TableRow[], start: Values, end?: Values): ReadonlyMap<string, Booking> {
  const bookings = new Map<string, Booking>();
  for (const row of rows) {
    const span = spanOf(start.valueOf(row), end?.valueOf(row));
    if (span !== undefined) bookings.set(row.key, { ...span, row });
  }
  return bookings;
}

/** The bookings that touch any of these consecutive days. */
export function during(bookings: readonly Booking[], days: readonly string[]): readonly Booking[] {
  const span = { startMs: Date.parse(days[0] ?? ''), endMs: Date.parse(days.at(-1) ?? '') + DAY_MS };
  return bookings.filter((booking) => intersects(booking, span));
}

/** Whether a week shows the span among its hours rather than above them. */
export function isHourly({ startTime, startMs, endMs }: Span): boolean {
  return startTime !== '' && endMs - startMs < DAY_MS;
}

/** Moves a date by whole minutes, and keeps its spelling. */
export function shiftDateTime(date: string, byMs: number): string {
  const time = timePartOrEmpty(date);
  const ms = Date.parse(dayOf(date)) + timeMs(time) + byMs;
  if (byMs % DAY_MS === 0) return withDay(date, dayAt(ms));
  return dayAt(ms) + (time[0] ?? 'T') + new Date(ms).toISOString().slice(11, 16) + time.slice(6);
}

/** An end without a time stands for the midnight after its day. */
export function shiftedEnd(date: string, byMs: number): string {
  return shiftDateTime(date, timePartOrEmpty(date) === '' && byMs % DAY_MS !== 0 ? byMs + DAY_MS : byMs);
}

/** The times of a span, with its days if it has several. `''` for one whole day. */
export function formatSpan({ firstDay, lastDay, startTime, endTime, endMs }: Span): string {
  const format = (day: string, time: string): string =>
    [firstDay !== lastDay && formatDay(day, { day: 'numeric', month: 'short' }), time && formatTime(time)]
      .filter(Boolean)
      .join(', ');
  const end = format(endTime === '' ? lastDay : dayAt(endMs), endTime);
  return `${format(firstDay, startTime)}${end && ` – ${end}`}`.trim();
}
