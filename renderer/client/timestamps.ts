/** Formats past timestamps relative to today, in the local time zone. */
import { dateFormat, type DateLocale } from '../ui/format/date-format.ts';
import { calendarDaysBetween } from '../ui/format/durations.ts';
import { t } from './messages.ts';

interface Formats {
  readonly clock: Intl.DateTimeFormat;
  readonly weekday: Intl.DateTimeFormat;
  readonly thisYear: Intl.DateTimeFormat;
  readonly longAgo: Intl.DateTimeFormat;
}

export function timestampFormats(writing?: DateLocale): Formats {
  return {
    clock: dateFormat({ timeStyle: 'short' }, writing),
    weekday: dateFormat({ weekday: 'long' }, writing),
    thisYear: dateFormat({ day: 'numeric', month: 'long' }, writing),
    longAgo: dateFormat({ day: 'numeric', month: 'long', year: 'numeric' }, writing),
  };
}

/** Formats as "Yesterday, 16:40" or "Yesterday, 4:40 PM", depending on the system's hour cycle. */
export function formatTimestamp(at: string, nowMs: number, formats = timestampFormats()): string {
  return format(new Date(at), nowMs, formats, 'start');
}

/** Like `formatTimestamp`, for use inside a sentence: "as of yesterday, 16:40". */
export function formatTimestampInline(at: string, nowMs: number): string {
  return format(new Date(at), nowMs, timestampFormats(), 'inside');
}

function format(date: Date, nowMs: number, formats: Formats, position: 'start' | 'inside'): string {
  if (Number.isNaN(date.getTime())) return t('unknownTime', { position });
  const time = formats.clock.format(date);
  const days = calendarDaysBetween(date.getTime(), nowMs);
  if (days === 0 || days === 1) return t(days === 0 ? 'today' : 'yesterday', { position, time });
  if (days > 1 && days < 7) return `${formats.weekday.format(date)}, ${time}`;
  const isThisYear = date.getFullYear() === new Date(nowMs).getFullYear();
  return `${(isThisYear ? formats.thisYear : formats.longAgo).format(date)}, ${time}`;
}
