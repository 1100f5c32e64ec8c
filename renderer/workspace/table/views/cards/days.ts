/** Calendar arithmetic. A day is `2027-04-03` and a month is `2027-04`. It uses UTC, where all days are equally long. */
import { dateFormat } from '../../../../ui/format/date-format.ts';
import { ISO_DATE, timePart } from '../../../../../main/shared/time-of-day.ts';
import { addDays, dayAt } from '../../../../../main/shared/days.ts';

/** Stands for the day of records whose value is empty or no date. */
export const UNDATED_DAY = '';
export const WEEK_DAYS = 7;
const MONDAY = 1;
/** Matches a date, or the date part of a timestamp such as `2026-03-02T14:30`. */
const DAY = /^\d{4}-\d{2}-\d{2}(?![^T ])/;

export const monthOf = (day: string): string => day.slice(0, -3);

export function addMonths(month: string, count: number): string {
  const first = new Date(`${month}-01`);
  return monthOf(dayAt(first.setUTCMonth(first.getUTCMonth() + count)));
}

export function formatDay(day: string, options: Intl.DateTimeFormatOptions): string {
  return dateFormat({ ...options, timeZone: 'UTC' }).format(Date.parse(day));
}

/** The first day of the week, from 1 for Monday to 7 for Sunday. Monday if the browser does not know it. */
export function firstWeekday(locale: string): number {
  const info: Intl.Locale & { getWeekInfo?: () => { readonly firstDay: number } } = new Intl.Locale(locale);
  return info.getWeekInfo?.().firstDay ?? MONDAY;
}

/** The whole weeks that cover a month. */
export function weeksOf(month: string, firstDay: number): readonly (readonly string[])[] {
  const first = `${month}-01`;
  const before = (new Date(first).getUTCDay() - firstDay + WEEK_DAYS) % WEEK_DAYS;
  const length = Number(addDays(`${addMonths(month, 1)}-01`, -1).slice(-2));
  return Array.from({ length: Math.ceil((before + length) / WEEK_DAYS) }, (_week, week) =>
    Array.from({ length: WEEK_DAYS }, (_day, day) => addDays(first, week * WEEK_DAYS + day - before)),
  );
}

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

/** The months with records that are closest before and after a month. */
export function nearestMonths(days: Iterable<string>, month: string): readonly string[] {
  const months = [...days]
    .filter((day) => day !== UNDATED_DAY)
    .map(monthOf)
    .toSorted();
  return [months.findLast((other) => other < month), months.find((other) => other > month)].filter(
    (other) => other !== undefined,
  );
}
