/** The time that a row books, and the rows that overlap. Times have no zone, and are computed as if they were in UTC. */
import { dayAt } from '../days.ts';
import { isEmptyValue } from '../fields/column-types.ts';
import { DAY_MS, ISO_DATE, timeMs, timePart } from '../time-of-day.ts';
import type { TableColumn } from './columns.ts';
import { rowFieldValue, type TableRow } from './rows.ts';

/** Stands for the day of records whose value is empty or no date. */
export const UNDATED_DAY = '';
/** Matches a date, or the date part of a timestamp such as `2026-03-02T14:30`. */
const DAY = /^\d{4}-\d{2}-\d{2}(?![^T ])/;

export interface Span {
  readonly startMs: number;
  /** Exclusive, and greater than `startMs`. */
  readonly endMs: number;
  readonly firstDay: string;
  readonly lastDay: string;
  /** Each is a `timePart`, or `''` for a whole day. */
  readonly startTime: string;
  readonly endTime: string;
  /** The stored end precedes the start, and is ignored. */
  readonly isReversed: boolean;
}

export interface Booking extends Span {
  readonly row: TableRow;
}

type Resource = Pick<TableColumn, 'name' | 'spec' | 'type' | 'valueOf'>;

export function dayOf(value: unknown): string {
  const [day] = (typeof value === 'string' ? DAY.exec(value) : null) ?? [];
  if (day === undefined) return UNDATED_DAY;
  // `Date.parse` rolls 30 February over into March.
  return new Date(day).getUTCDate() === Number(day.slice(-2)) ? day : UNDATED_DAY;
}

/** The value after a move to another day. A timestamp keeps its time. */
export function withDay(value: unknown, day: string): string {
  return typeof value === 'string' && dayOf(value) !== UNDATED_DAY ? value.replace(DAY, day) : day;
}

/** The `timePart` of a date, or `''` for any other value. */
export function timePartOrEmpty(value: unknown): string {
  return typeof value === 'string' && ISO_DATE.test(value) ? timePart(value) : '';
}

/** An end without a time includes its day. Without an end, a day lasts all day and a time is an instant. */
export function spanOf(start: unknown, end: unknown): Span | undefined {
  const [firstDay, startTime, endDay, endTime] = [
    dayOf(start),
    timePartOrEmpty(start),
    dayOf(end),
    timePartOrEmpty(end),
  ];
  if (firstDay === UNDATED_DAY) return undefined;
  const startMs = Date.parse(firstDay) + timeMs(startTime);
  const endMs = Date.parse(endDay) + (endTime === '' ? DAY_MS : timeMs(endTime));
  if (endMs > startMs)
    return { startMs, endMs, firstDay, lastDay: dayAt(endMs - 1), startTime, endTime, isReversed: false };
  return {
    startMs,
    endMs: startMs + (startTime === '' ? DAY_MS : 1),
    firstDay,
    lastDay: firstDay,
    startTime,
    endTime: '',
    isReversed: endDay !== UNDATED_DAY && (endDay < firstDay || endMs < startMs),
  };
}

/** The earlier start comes first, then the longer span. */
export function byStart(a: Span, b: Span): number {
  return a.startMs - b.startMs || b.endMs - a.endMs;
}

export function intersects(a: Span, b: Pick<Span, 'startMs' | 'endMs'>): boolean {
  return a.startMs < b.endMs && b.startMs < a.endMs;
}

/** Identifies what a row books. Links are compared by id, because two linked rows may share a title. */
export function resourcesOf(column: Resource, row: TableRow): readonly string[] {
  const isLink = column.spec?.kind === 'link';
  const value = isLink ? rowFieldValue(row, column.name) : column.valueOf(row);
  const names = [value].flat().flatMap((one) => {
    if (isEmptyValue(one) || (typeof one !== 'string' && typeof one !== 'number')) return [];
    if (isLink) return String(one);
    // Formatting resolves the former name of a renamed choice.
    const name = column.type?.format(Array.isArray(value) ? [one] : one) ?? String(one);
    return column.spec?.choices === undefined ? name.trim().toLowerCase() || [] : name;
  });
  return [...new Set(names)];
}

/** Maps the key of each booking that overlaps others of its resource to one of them. */
export function overlapsOf<One extends Booking>(bookings: Iterable<One>, column: Resource): ReadonlyMap<string, One> {
  const overlaps = new Map<string, One>();
  const lastToEnd = new Map<string, One>();
  for (const booking of [...bookings].sort(byStart)) {
    for (const resource of resourcesOf(column, booking.row)) {
      const other = lastToEnd.get(resource);
      if (other !== undefined && intersects(other, booking))
        overlaps.set(booking.row.key, other).set(other.row.key, booking);
      if (other === undefined || booking.endMs > other.endMs) lastToEnd.set(resource, booking);
    }
  }
  return overlaps;
}
