/**
 * Parses dates and booleans as English, German and French spreadsheets write them. It never guesses the order of day
 * and month in a date such as `03/04/2026`.
 */
import { ISO_DATE } from '../time-of-day.ts';

/** Which of the first two numbers of a date is the day. */
export type DayOrder = 'day-first' | 'month-first';

const TRUE_FALSE: readonly (readonly [string, string])[] = [
  ['true', 'false'],
  ['wahr', 'falsch'],
  ['vrai', 'faux'],
  // Airtable's checkboxes.
  ['checked', 'unchecked'],
];
/** Every date begins or ends with its year. One test spares most texts the four patterns. */
const HAS_YEAR = /^\d{4}\D|\D\d{4}$/;
const YEAR_FIRST = /^(\d{4})([-/.])(\d{1,2})\2(\d{1,2})$/;
export const YEAR_LAST = /^(\d{1,2})([-/.])(\d{1,2})\2(\d{4})$/;
const SHORT_YEAR = /^(\d{1,2}([-/.])\d{1,2}\2)(\d{2})(?!\d)/;
const TIME_BEHIND =
  /(?:T|,?\s(?:at |um |à )?)(\d{1,2})(:[0-5]\d(?::[0-5]\d(?:\.\d{1,9})?)?)(?:\s?([ap])\.?m\.?| Uhr)?$/i;
/** Spreadsheets read the year 29 as 2029, and 30 as 1930. */
const LAST_OF_2000 = 29;
const DAY_NAMED = /^(\d{1,2})(?:\.|er|st|nd|rd|th)?[\s-]*(\p{L}+)\.?,?[\s-]*(\d{4})$/u;
const MONTH_NAMED = /^(\p{L}+)\.?\s*(\d{1,2})(?:st|nd|rd|th)?,?\s+(\d{4})$/u;

/** Spreadsheets write TRUE and FALSE in the user's language. */
export function booleanOf(text: string): boolean | undefined {
  const word = text.toLowerCase();
  const [pair] = TRUE_FALSE.filter((words) => words.includes(word));
  return pair === undefined ? undefined : pair[0] === word;
}

/** Parses a date into ISO 8601. Returns `either` if day and month could be swapped and `order` is not given. */
export function parseDateToIso(text: string, order?: DayOrder): string | 'either' | undefined {
  if (!HAS_YEAR.test(text)) return undefined;
  const [, year, , month, day] = YEAR_FIRST.exec(text) ?? [];
  if (year !== undefined) return isoOf(year, Number(month), Number(day));
  const [, first, mark, second, last] = YEAR_LAST.exec(text) ?? [];
  // Every locale that writes dates with dots puts the day first.
  return last === undefined
    ? dateInWords(text)
    : dateInNumbers(last, Number(first), Number(second), mark === '.' ? 'day-first' : order);
}

/** Like `parseDateToIso`, but a time of day may follow. A text in ISO 8601 keeps its spelling. */
export function dateTimeOf(text: string, order?: DayOrder): string | 'either' | undefined {
  const [rest, time] = splitTime(text);
  const day = parseDateToIso(rest, order);
  if (day === undefined || day === 'either') return day;
  return ISO_DATE.test(text) ? text : day + time;
}

/** Splits `3/14/2026 2:30pm` into `3/14/2026` and `T14:30`. Without a valid time, the second part is empty. */
export function splitTime(text: string): readonly [rest: string, time: string] {
  const [match, written, minutes = '', half] = (text.includes(':') ? TIME_BEHIND.exec(text) : null) ?? [];
  const shown = Number(written);
  if (match === undefined || shown > (half === undefined ? 23 : 12)) return [text, ''];
  const hours = half === undefined ? shown : (shown % 12) + (half.toLowerCase() === 'p' ? 12 : 0);
  return [text.slice(0, -match.length).trimEnd(), `T${String(hours).padStart(2, '0')}${minutes}`];
}

function dateInNumbers(
  year: string,
  first: number,
  second: number,
  order: DayOrder | undefined,
): string | 'either' | undefined {
  const dayFirst = isoOf(year, second, first);
  const monthFirst = isoOf(year, first, second);
  if (order !== undefined) return order === 'day-first' ? dayFirst : monthFirst;
  return dayFirst !== undefined && monthFirst !== undefined && dayFirst !== monthFirst
    ? 'either'
    : (dayFirst ?? monthFirst);
}

function dateInWords(text: string): string | undefined {
  const [, day, month, year] = DAY_NAMED.exec(text) ?? [];
  if (year !== undefined) return isoOf(year, monthNumber(month ?? ''), Number(day));
  const [, word = '', number, ofYear] = MONTH_NAMED.exec(text) ?? [];
  return ofYear === undefined ? undefined : isoOf(ofYear, monthNumber(word), Number(number));
}

/** Parses a date without a year, such as `1-Mar`, `01. Feb` or `MARCH1`, into `day.month`. */
export function dayAndMonth(text: string): string | undefined {
  const [, before = '', word = '', after = ''] = /^(\d{0,2})[\s.-]*(\p{L}+)[\s.-]*(\d{0,2})$/u.exec(text) ?? [];
  const day = Number(before + after);
  const month = (before === '') === (after === '') ? 0 : monthNumber(word);
  return month > 0 && day > 0 && day <= 31 ? `${day}.${month}` : undefined;
}

/** Expands a two-digit year: `3/4/26` becomes `3/4/2026`. */
export function withFullYear(text: string): string {
  return text.replace(
    SHORT_YEAR,
    (_, before: string, __, year: string) => `${before}${Number(year) > LAST_OF_2000 ? 19 : 20}${year}`,
  );
}

/** Drops the time and expands the year: `3/4/26 14:30` becomes `3/4/2026`. */
export function withoutTime(text: string): string {
  return withFullYear(splitTime(text)[0]);
}

/** Infers the order of day and month from the first unambiguous date, such as `31/12/2026`. */
export function inferDayOrder(texts: Iterable<string>): DayOrder | undefined {
  for (const text of texts) {
    const [, first, , second] = YEAR_LAST.exec(withoutTime(text)) ?? [];
    if (Number(first) > 12) return 'day-first';
    if (Number(second) > 12) return 'month-first';
  }
  return undefined;
}

function isoOf(year: string, month: number, day: number): string | undefined {
  const date = new Date(Date.UTC(Number(year), month - 1, day));
  const exists =
    date.getUTCMonth() === month - 1 && date.getUTCDate() === day && date.getUTCFullYear() === Number(year);
  return exists ? date.toISOString().slice(0, 10) : undefined;
}

/** The number of the month, or 0 if the word is not a month name. */
export function monthNumber(word: string): number {
  months ??= monthNames();
  return months.get(foldName(word)) ?? 0;
}

let months: ReadonlyMap<string, number> | undefined;

function monthNames(): ReadonlyMap<string, number> {
  const names = new Map<string, number>();
  for (const language of ['en', 'de', 'fr']) {
    for (const month of ['long', 'short'] as const) {
      const format = new Intl.DateTimeFormat(language, { month, timeZone: 'UTC' });
      for (let number = 1; number <= 12; number += 1)
        names.set(foldName(format.format(Date.UTC(2026, number - 1, 1))), number);
    }
  }
  // Spellings that spreadsheets use in addition to those of `Intl`.
  for (const [short, number] of [
    ['mrz', 3],
    ['jän', 1],
    ['jänner', 1],
    ['fevr', 2],
    ['sep', 9],
    ['jui', 6],
  ] as const)
    names.set(foldName(short), number);
  return names;
}

/** Removes dots and accents, and converts to lowercase. */
function foldName(word: string): string {
  return word
    .normalize('NFD')
    .replace(/\p{M}|\./gu, '')
    .toLowerCase();
}
