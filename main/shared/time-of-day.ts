/**
 * A stored date may have a time of day, without a time zone: `2026-05-01T14:30` or `2026-05-01 14:30:05.25`. Its first
 * ten characters are always the day.
 */

const DAY_CHARS = 10;
export const MINUTE_MS = 60_000;
export const HOUR_MS = 3_600_000;
export const DAY_MS = 86_400_000;
/** The form of a stored date. It does not check that the day exists. */
export const ISO_DATE = /^\d{4}-\d{2}-\d{2}(?:[T ](?:[01]\d|2[0-3]):[0-5]\d(?::[0-5]\d(?:\.\d{1,9})?)?)?$/;

export function dayPart(date: string): string {
  return date.slice(0, DAY_CHARS);
}

/** The time with its separator, such as `T14:30`, or `''`. */
export function timePart(date: string): string {
  return date.slice(DAY_CHARS);
}

/** The milliseconds since midnight of a `timePart`. */
export function timeMs(time: string): number {
  if (time === '') return 0;
  return (Number(time.slice(1, 3)) * 60 + Number(time.slice(4, 6))) * 60_000 + Number(time.slice(7)) * 1_000;
}

/** The milliseconds since 1970, as if the date were in UTC. */
export function dateMs(date: string): number {
  return Date.parse(dayPart(date)) + timeMs(timePart(date));
}

const formats = new Map<string, Intl.DateTimeFormat>();

/** Formats a `timePart` in the system's locale. Seconds are shown unless they are zero. */
export function formatTime(time: string): string {
  const ms = timeMs(time);
  const timeStyle = ms % 60_000 === 0 ? 'short' : 'medium';
  const format = formats.get(timeStyle) ?? new Intl.DateTimeFormat(undefined, { timeStyle, timeZone: 'UTC' });
  formats.set(timeStyle, format);
  return format.format(ms);
}
