/** The time that each row occupies in a calendar. Times have no zone, and are computed as if they were in UTC. */
import { type Booking, intersects, type Span, spanOf } from '../../../../../main/shared/table/bookings.ts';
import type { TableColumn } from '../../../../../main/shared/table/columns.ts';
import type { TableRow } from '../../../../../main/shared/table/rows.ts';
import { dateMs, DAY_MS, formatTime, HOUR_MS, timeMs } from '../../../../../main/shared/time-of-day.ts';
import { dayAt } from '../../../../../main/shared/days.ts';
import { dayOf, formatDay, UNDATED_DAY, timePartOrEmpty, withDay } from './days.ts';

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

/** The start and the end that cover two slots or two days, in either order, and all between them. */
export function datesBetween(one: string, other: string): readonly [start: string, end: string] {
  const [first, last] = one < other ? [one, other] : [other, one];
  return [first, timePartOrEmpty(last) === '' ? last : shiftDateTime(last, SLOT_MS)];
}

/** Whether the span has no length of its own: it is a time without an end, or its end is ignored. */
function isOpenEnded(span: Span): boolean {
  return span.isReversed || span.endMs - span.startMs === 1;
}

/**
 * Moves only the end of a span.
 * @param stored The value of the end column.
 * @returns `undefined` if the span would not end after its start.
 */
export function resizedEnd(span: Span, stored: unknown, byMs: number): string | undefined {
  const start = span.firstDay + span.startTime;
  const end = shiftedEnd(isOpenEnded(span) || dayOf(stored) === UNDATED_DAY ? start : String(stored), byMs);
  const resized = spanOf(start, end);
  return dayOf(end) === UNDATED_DAY || resized === undefined || isOpenEnded(resized) ? undefined : end;
}

/** Like `resizedEnd`, so that the span ends in a slot or on a day. It keeps at least its first slot or day. */
export function endAt(span: Span, stored: unknown, place: string): string | undefined {
  if (timePartOrEmpty(place) === '')
    return resizedEnd(span, stored, Math.max(dateMs(place), dateMs(span.firstDay)) - dateMs(span.lastDay));
  const endMs = Math.max(dateMs(place), span.startMs) + SLOT_MS;
  return resizedEnd(span, stored, endMs - (isOpenEnded(span) ? span.startMs : span.endMs));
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
