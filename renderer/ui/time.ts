/** Relative times and durations as text. */
import { dateFormat } from './date-format.ts';
import { t } from './messages.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
/** Applies to the near future too, because the writer's clock may be ahead. */
const JUST_NOW_MS = 45_000;

/**
 * Uses catalogue messages instead of `Intl.RelativeTimeFormat`, which takes as long to construct as a whole list takes
 * to render.
 */
const MINUTES = { unitMs: MINUTE_MS, past: 'minutesAgo', future: 'inMinutes' } as const;
const UNITS = [
  { unitMs: 365 * DAY_MS, past: 'yearsAgo', future: 'inYears' },
  { unitMs: 30 * DAY_MS, past: 'monthsAgo', future: 'inMonths' },
  { unitMs: 7 * DAY_MS, past: 'weeksAgo', future: 'inWeeks' },
  { unitMs: DAY_MS, past: 'daysAgo', future: 'inDays' },
  { unitMs: HOUR_MS, past: 'hoursAgo', future: 'inHours' },
] as const;

export function relativeTime(atMs: number, nowMs: number): string {
  if (Number.isNaN(atMs)) return t('unknownTime');
  const offsetMs = atMs - nowMs;
  if (Math.abs(offsetMs) < JUST_NOW_MS) return t('justNow');
  const { unitMs, past, future } = UNITS.find((unit) => Math.abs(offsetMs) >= unit.unitMs) ?? MINUTES;
  return t(offsetMs < 0 ? past : future, { count: Math.abs(Math.round(offsetMs / unitMs)) });
}

export function exactTime(at: string): string {
  const date = new Date(at);
  return Number.isNaN(date.getTime()) ? at : dateFormat({ dateStyle: 'full', timeStyle: 'medium' }).format(date);
}

/** Formats a duration in its largest unit: "4 s", "3 min". */
export function formatDuration(ms: number): string {
  if (ms < 1_000) return t('underASecond');
  if (ms < MINUTE_MS) return t('seconds', { count: Math.round(ms / 1_000) });
  if (ms < HOUR_MS) return t('minutes', { count: Math.round(ms / MINUTE_MS) });
  if (ms < DAY_MS) return t('hours', { count: Math.round(ms / HOUR_MS) });
  return t('days', { count: Math.round(ms / DAY_MS) });
}

/** Formats a past time to follow "Last seen": "at 14:02", "yesterday", "on Monday", "on 3 March". */
export function formatLastSeen(atMs: number, nowMs: number): string {
  const days = calendarDaysBetween(atMs, nowMs);
  if (days <= 0) return t('atTime', { time: dateFormat({ timeStyle: 'short' }).format(atMs) });
  if (days === 1) return t('daysAgo', { count: 1 });
  const format =
    days < 7
      ? dateFormat({ weekday: 'long' })
      : dateFormat({ day: 'numeric', month: 'long', ...(days > 300 && { year: 'numeric' }) });
  return t('onDay', { day: format.format(atMs) });
}

/** Counts in the local time zone. The result is rounded because a day can have 23 or 25 hours. */
export function calendarDaysBetween(fromMs: number, toMs: number): number {
  return Math.round((new Date(toMs).setHours(0, 0, 0, 0) - new Date(fromMs).setHours(0, 0, 0, 0)) / DAY_MS);
}
