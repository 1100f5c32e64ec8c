/** Formats durations and absences, and counts calendar days. */
import { dateFormat } from './date-format.ts';
import { t } from '../messages.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../main/shared/time-of-day.ts';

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
