/** Arithmetic on ISO 8601 days. It uses UTC, where every day has the same length. */
import type { Reminder } from '../../contract/index.ts';
import { DAY_MS } from '../../shared/time-of-day.ts';
import { addDays } from '../../shared/days.ts';

export type Repeat = NonNullable<Reminder['repeat']>;

export function daysBetween(from: string, to: string): number {
  return (Date.parse(to) - Date.parse(from)) / DAY_MS;
}

/**
 * Returns the next (1) or previous (-1) occurrence, or `undefined` outside the years 0 to 9999. Argument and result are
 * nominal days, which may exceed their month: a month after 2027-01-31 is 2027-02-31, and another month later is
 * 2027-03-31.
 */
export function step(nominal: string, { every, unit }: Repeat, direction: 1 | -1): string | undefined {
  const [year, month, day] = partsOf(nominal);
  const count = every * direction;
  const months = year * 12 + month - 1 + count * (unit === 'year' ? 12 : 1);
  const next =
    unit === 'day' || unit === 'week'
      ? addDays(clamped(nominal), count * (unit === 'week' ? 7 : 1))
      : format(Math.floor(months / 12), (months % 12) + 1, day);
  return isNominal(next) ? next : undefined;
}

export function isNominal(text: string): boolean {
  return /^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$/.test(text);
}

/** The real day for a nominal one: 2027-02-31 becomes 2027-02-28. */
export function clamped(nominal: string): string {
  const [year, month, day] = partsOf(nominal);
  const last = new Date(0);
  last.setUTCFullYear(year, month, 0);
  return format(year, month, Math.min(day, last.getUTCDate()));
}

/** Whether the text is a day that exists. */
export function isDay(text: string): boolean {
  return isNominal(text) && (text.slice(8) <= '28' || clamped(text) === text);
}

function partsOf(day: string): readonly [number, number, number] {
  return [Number(day.slice(0, 4)), Number(day.slice(5, 7)), Number(day.slice(8))];
}

function format(year: number, month: number, day: number): string {
  return `${String(year).padStart(4, '0')}-${String(month).padStart(2, '0')}-${String(day).padStart(2, '0')}`;
}
