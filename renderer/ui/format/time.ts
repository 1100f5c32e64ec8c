/** Relative and exact times as text. */
import { dateFormat } from './date-format.ts';
import { t } from '../messages.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../main/shared/time-of-day.ts';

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
