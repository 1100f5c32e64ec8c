/** Calendar arithmetic. A day is `2027-04-03` and a month is `2027-04`. It uses UTC, where all days are equally long. */
import { dateFormat } from '../../../../ui/format/date-format.ts';
import { UNDATED_DAY } from '../../../../../main/shared/table/bookings.ts';
import { addDays, dayAt } from '../../../../../main/shared/days.ts';

export { dayOf, timePartOrEmpty, UNDATED_DAY, withDay } from '../../../../../main/shared/table/bookings.ts';

export const WEEK_DAYS = 7;
const MONDAY = 1;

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
