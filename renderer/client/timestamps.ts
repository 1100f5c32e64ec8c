/** Times of the past in words. Days are those of this device, and the clock is that of its reader. */
import { dateFormat, type DateWriting } from '../ui/english-dates.ts';

const DAY_MS = 86_400_000;

interface Formats {
  readonly clock: Intl.DateTimeFormat;
  readonly weekday: Intl.DateTimeFormat;
  readonly thisYear: Intl.DateTimeFormat;
  readonly longAgo: Intl.DateTimeFormat;
}

export function momentFormats(writing?: DateWriting): Formats {
  return {
    clock: dateFormat({ timeStyle: 'short' }, writing),
    weekday: dateFormat({ weekday: 'long' }, writing),
    thisYear: dateFormat({ day: 'numeric', month: 'long' }, writing),
    longAgo: dateFormat({ day: 'numeric', month: 'long', year: 'numeric' }, writing),
  };
}

const READERS = momentFormats();

/** "Yesterday, 16:40", or "Yesterday, 4:40 PM" by the clock of the reader. */
export function momentWords(at: string, nowMs: number, formats = READERS): string {
  const date = new Date(at);
  if (Number.isNaN(date.getTime())) return 'Unknown time';
  return `${dayWords(date, new Date(nowMs), formats)}, ${formats.clock.format(date)}`;
}

/** "Monday, 14 December 2026 at 23:59": what somebody has typed. */
export function wholeMoment(ms: number): string {
  return dateFormat({ dateStyle: 'full', timeStyle: 'short' }).format(ms);
}

/** The same within a sentence: "as of yesterday, 16:40". */
export function momentWithin(at: string, nowMs: number): string {
  return momentWords(at, nowMs).replace(/^(?:Today|Yesterday|Unknown)/, (word) => word.toLowerCase());
}

function dayWords(date: Date, now: Date, { weekday, thisYear, longAgo }: Formats): string {
  // A day may have 23 or 25 hours.
  const days = Math.round((startOf(now) - startOf(date)) / DAY_MS);
  if (days === 0) return 'Today';
  if (days === 1) return 'Yesterday';
  if (days > 1 && days < 7) return weekday.format(date);
  return (date.getFullYear() === now.getFullYear() ? thisYear : longAgo).format(date);
}

function startOf(date: Date): number {
  return new Date(date.getFullYear(), date.getMonth(), date.getDate()).getTime();
}
