/** Arithmetic on ISO 8601 days. It uses UTC, where every day has the same length. */
import { DAY_MS } from './time-of-day.ts';

/** The day in UTC at `ms` since 1970. */
export function dayAt(ms: number): string {
  return new Date(ms).toISOString().replace(/T.*/, '');
}

export function addDays(day: string, count: number): string {
  return dayAt(Date.parse(day) + count * DAY_MS);
}
