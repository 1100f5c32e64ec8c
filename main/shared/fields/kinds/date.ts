/** A date is a string in ISO 8601, `2026-11-20`, so the order of day and month never has to be guessed. */
import { CalendarDate, type Cell } from '../cell.ts';
import type { CellNotation, ColumnKind, Declared, Notation } from '../kind.ts';
import { t } from '../messages.ts';
import { dateOf, withFullYear, YEAR_LAST } from '../spellings.ts';

const ISO_DAY = /^\d{4}-\d{2}-\d{2}$/;
const YEAR_FIRST = /^(\d{4})[./](\d{1,2})[./](\d{1,2})$/;
const CACHED_DAYS_MAX = 20_000;

export const dateKind: ColumnKind<'date'> = {
  name: 'date',
  label: () => t('kindDate'),
  recognizes: (value) => typeof value === 'string' && isDay(value),
  isString: true,
  initial: (today) => JSON.stringify(today),
  parse: (input) => (isDay(input) ? JSON.stringify(input) : undefined),
  mistyped: { pattern: /^\d+[-/.\s]/, message: () => t('dateInvalid') },
  format: formatDay,
  sortRank: 20,
  sortKey: (text) => Number(text.replaceAll('-', '')),
  filter: 'days',
  control: 'calendar',
  placeholder: '2026-12-01',
  fromClipboard,
  toCell: (text) => (dateOf(text) === text ? new CalendarDate(text) : text),
  matchesCell: (cell, text, column) =>
    (cell instanceof CalendarDate || !column.isTyped) && fromCell(cell, text, column) !== undefined,
  fromCell,
};

/** Whether the text is a day that exists: 2026-02-30 is not. */
function isDay(text: string): boolean {
  if (!ISO_DAY.test(text)) return false;
  const month = Number(text.slice(5, 7));
  const day = Number(text.slice(8));
  // Every month has 28 days. This skips the slow `Date` for most cells of a table.
  if (month >= 1 && month <= 12 && day >= 1 && day <= 28) return true;
  const at = new Date(`${text}T00:00:00Z`);
  return !Number.isNaN(at.getTime()) && at.toISOString().startsWith(text);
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

function fromClipboard(cell: string, { isMonthFirst }: Notation): string | undefined {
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
  const date = cell instanceof CalendarDate ? cell.iso : dateOf(text, dayOrder);
  return date === 'either' ? undefined : date;
}

export const declaredDate: Declared<string> = {
  name: 'date',
  label: dateKind.label,
  combination: 'none',
  type: () => ({
    fits: (value): value is string => dateKind.recognizes(value),
    misfit: () => t('notDate'),
    format: formatDay,
    parse: parseDay,
    toInput: (day) => day,
    sortKey: (day) => Number(day.replaceAll('-', '')),
    toCell: (day) => new CalendarDate(day),
    filter: 'days',
    control: 'calendar',
  }),
};

/** The notation decides only if day and month could be swapped. */
export function parseDay(input: string, { isMonthFirst }: Notation): string | undefined {
  const text = withFullYear(input);
  const found = dateOf(text);
  const day = found === 'either' ? dateOf(text, isMonthFirst ? 'month-first' : 'day-first') : found;
  // Spreadsheets read the year 35 as 1935, but a due date means 2035.
  return day === undefined || (text !== input && day < '2000') ? undefined : JSON.stringify(day);
}
