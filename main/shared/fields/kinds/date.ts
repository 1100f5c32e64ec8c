/** A date is a string in ISO 8601, `2026-11-20` or `2026-11-20T14:30`, so the order of day and month is certain. */
import { CalendarDate, type Cell } from '../cell.ts';
import type { CellNotation, ColumnKind, Declared, Notation } from '../kind.ts';
import { t } from '../messages.ts';
import { parseDateToIso, dateTimeOf, splitTime, YEAR_LAST, inferDayOrder } from '../spellings.ts';
import { DAY_MS, dayPart, formatTime, ISO_DATE, timeMs, timePart } from '../../time-of-day.ts';

const YEAR_FIRST = /^(\d{4})[./](\d{1,2})[./](\d{1,2})$/;
const CACHED_DAYS_MAX = 20_000;

export const dateKind: ColumnKind<'date'> = {
  name: 'date',
  label: () => t('dateLabel'),
  recognizes: (value) => typeof value === 'string' && isDate(value),
  isString: true,
  initial: (today) => JSON.stringify(today),
  parse: (input) => (isDate(input) ? JSON.stringify(input) : undefined),
  mistyped: { pattern: /^\d+[-/.\s]/, message: () => t('dateInvalid') },
  format: formatDate,
  sortRank: 20,
  sortKey,
  filter: 'days',
  control: 'calendar',
  placeholder: '2026-12-01',
  fromClipboard(cell, notation) {
    const [rest, time] = splitTime(cell);
    return pastedDay(rest, notation)?.concat(time);
  },
  // A date cell loses the spelling of a time, so a timestamp needs a declared column of dates.
  toCell: (text) => (parseDateToIso(text) === text ? new CalendarDate(text) : text),
  matchesCell: (cell, text, column) =>
    (cell instanceof CalendarDate || !column.isTyped || ISO_DATE.test(String(cell))) &&
    fromCell(cell, text, column) !== undefined,
  fromCell,
};

/** Whether the text is a date that exists: 2026-02-30 is not. */
function isDate(text: string): boolean {
  if (!ISO_DATE.test(text)) return false;
  const month = Number(text.slice(5, 7));
  const day = Number(text.slice(8, 10));
  // Every month has 28 days. This skips the slow `Date` for most cells of a table.
  if (month >= 1 && month <= 12 && day >= 1 && day <= 28) return true;
  const at = new Date(`${dayPart(text)}T00:00:00Z`);
  return !Number.isNaN(at.getTime()) && at.toISOString().startsWith(dayPart(text));
}

function sortKey(date: string): number {
  return Number(dayPart(date).replaceAll('-', '')) + timeMs(timePart(date)) / DAY_MS;
}

function formatDate(date: string): string {
  const time = timePart(date);
  return time === '' ? formatDay(date) : `${formatDay(dayPart(date))}, ${formatTime(time)}`;
}

let dayFormat: Intl.DateTimeFormat | undefined;
/** Many records share a day, and formatting a day takes as long as parsing a record. */
const formattedDays = new Map<string, string>();

/** Formats a day in the locale of the system. */
function formatDay(day: string): string {
  const cached = formattedDays.get(day);
  if (cached !== undefined) return cached;
  dayFormat ??= new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeZone: 'UTC' });
  const formatted = dayFormat.format(new Date(`${day}T00:00:00Z`));
  if (formattedDays.size < CACHED_DAYS_MAX) formattedDays.set(day, formatted);
  return formatted;
}

function pastedDay(cell: string, { isMonthFirst }: Notation): string | undefined {
  const [, year, month = '', day = ''] = YEAR_FIRST.exec(cell) ?? [];
  if (year !== undefined) return iso(year, month, day);
  const [, first = '', mark, second = '', last] = YEAR_LAST.exec(cell) ?? [];
  if (last === undefined) return undefined;
  // Every locale that writes dates with dots puts the day first.
  const isMonth = Number(first) <= 12 && (Number(second) > 12 || (mark !== '.' && isMonthFirst));
  return isMonth ? iso(last, first, second) : iso(last, second, first);
}

function iso(year: string, month: string, day: string): string {
  return [year, month.padStart(2, '0'), day.padStart(2, '0')].join('-');
}

function fromCell(cell: Cell, text: string, { dayOrder }: CellNotation): string | undefined {
  const date = cell instanceof CalendarDate ? cell.iso : dateTimeOf(text, dayOrder);
  return date === 'either' ? undefined : date;
}

export const declaredDate: Declared<string> = {
  icon: 'M5 3h14a2 2 0 0 1 2 2v14a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2V5a2 2 0 0 1 2-2zM8 2v3M16 2v3M3 9h18',
  base: 'date',
  traits: ['state', 'timestamp'],
  width: { minPx: 128 },
  combination: 'none',
  converter(_, texts) {
    const orders = new Set(texts.flatMap((text) => inferDayOrder([text]) ?? []));
    const [order] = orders.size === 1 ? orders : [];
    return (text) => (dateTimeOf(text, order) === 'either' ? undefined : dateTimeOf(text, order));
  },
  type: () => ({
    fits: (value): value is string => dateKind.recognizes(value),
    misfit: () => t('notDate'),
    format: formatDate,
    parse: parseDate,
    toInput: (day) => day,
    sortKey,
    toCell: (day) => new CalendarDate(day),
    control: 'calendar',
  }),
};

/** The notation decides only if day and month could be swapped. */
function parseDate(input: string, { isMonthFirst }: Notation): string | undefined {
  const [date, other] = datesIn(input, isMonthFirst);
  return date === undefined || other !== undefined ? undefined : JSON.stringify(date);
}

/** A day and a month, in digits or with the month's name, before a year of two digits. */
const SHORT_YEAR = /^(?:\d\d?([-/.])\d\d?\1|\d\d?\.?[ -]?\p{L}+\.?[ -]|\p{L}+\.? \d\d?, )\d\d$/u;
/** From this two-digit year on, a birthday in the last century is as likely as a date in this one. */
const EITHER_CENTURY_FROM = 50;

/** All dates that the input can mean. The order of day and month matters only if they could be swapped. */
export function datesIn(input: string, isMonthFirst: boolean | undefined): readonly string[] {
  if (isDate(input)) return [input];
  const [rest, time] = splitTime(input);
  const day = rest.replace(/^(\d\d?\.)\s*(\d\d?\.)\s*/, '$1$2');
  const year = day.slice(-2);
  const centuries = Number(year) < EITHER_CENTURY_FROM ? [20] : [19, 20];
  const days = SHORT_YEAR.test(day) ? centuries.map((century) => `${day.slice(0, -2)}${century}${year}`) : [day];
  const orders = isMonthFirst === undefined ? [false, true] : [isMonthFirst];
  return days
    .flatMap((text) => {
      const found = parseDateToIso(text) ?? [];
      return found === 'either'
        ? orders.flatMap((one) => parseDateToIso(text, one ? 'month-first' : 'day-first') ?? [])
        : found;
    })
    .map((found) => found + time);
}
