/**
 * Parses past times as people type them: "10 minutes ago", "last Monday", "21.12. 16:40", "Dec 3 at 4pm". English is
 * always understood. Weekdays, months and relative times are also read in the languages of the system and the window.
 */
/* eslint-disable ringleaf/no-bare-text -- The literals here are input grammar, not displayed text. */
import { systemNotation } from '../../../main/shared/fields/notation.ts';
import { t } from './messages.ts';
import { languageTag } from '../../../main/shared/i18n/translator.ts';

/** The longest retention period of a history. */
const YEARS_MAX = 10;
const MINUTE_MS = 60_000;
const DAY_MS = 1_440 * MINUTE_MS;
const MONTH_DAYS = 30;
/** The shortest accepted prefix of a name: "mon" is Monday, but "mo" could mean month. */
const LETTERS_MIN = 3;

type Unit = 'minute' | 'hour' | 'day' | 'week' | 'month' | 'year';
const UNITS: Readonly<Record<Unit, RegExp>> = {
  minute: /^(?:m|mins?|minutes?)$/,
  hour: /^(?:h|hrs?|hours?)$/,
  day: /^(?:d|days?)$/,
  week: /^(?:w|wks?|weeks?)$/,
  month: /^(?:mo|months?)$/,
  year: /^(?:y|yrs?|years?)$/,
};
const UNIT_NAMES = ['minute', 'hour', 'day', 'week', 'month', 'year'] as const;
const NUMBERS = ['', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten', 'eleven', 'twelve'];
const AMOUNTS: Readonly<Record<string, number>> = {
  a: 1,
  an: 1,
  'half a': 0.5,
  'half an': 0.5,
  'a quarter of an': 0.25,
  'a couple of': 2,
};
/** Matches "an hour and 10 minutes ago". */
const TWO_SPANS = /^(.+?) and (?!a half)(.+ (?:ago|earlier))$/;
const LAST_SPAN = /^(?:the )?(?:last|past) (week|month|year)$/;
const SPAN = /^(?:about )?(.+?) ?([a-z]+)( and a half)? (?:ago|earlier)$/;

interface Clock {
  readonly hour: number;
  readonly minute: number;
  readonly second: number;
}
/** Matches "16:40", "4.40 pm", "9am", "at 9" and "9 Uhr". `splitClock` rejects a bare number. */
const CLOCK = String.raw`(?:(at|um) )?(\d\d?)(?:[:.](\d\d)(?::(\d\d))?)?(?: ?(?:([ap])\.? ?m\.?|(uhr)))?`;
const CLOCK_LAST = new RegExp(`(?:^|[ ,]+)${CLOCK}$`);
const CLOCK_FIRST = new RegExp(`^${CLOCK}[ ,]+(?=\\D)`);
const NAMED_CLOCK = /(?:^| )(?:at )?(noon|midnight)$/;
/** Matches "yesterday 16". */
const BARE_HOUR = /^(\D+) (\d\d?)$/;

/** Matches "yesterday evening". */
const PART_OF_DAY = /^(.+) (morning|afternoon|evening|night)$/;
/** Without a clock time, a part of the day means its end. */
const PART_ENDS: Readonly<Record<string, number>> = { morning: 12, afternoon: 18, evening: 24, night: 24 };
const NIGHT_OVER = 6;
/** Ambiguous input: "20.12" is a date, but "16.40" is a time. */
const POINTED = /^\d\d?\.\d\d?$/;

/** Filler words around the name of a day. */
const AROUND = /(?:^| )(?:on|of|the|this|last|past|am|letzte[nr]?|vergangene[nr]?|le|dernier|el|pasado)(?= |$)/g;
const IS_LAST = /(?:^| )(?:last|past|letzte[nr]?|vergangene[nr]?|dernier|pasado)(?= |$)/;
const DAYS_AGO: Readonly<Record<string, number>> = {
  today: 0,
  morning: 0,
  afternoon: 0,
  evening: 0,
  yesterday: 1,
  'day before yesterday': 2,
};
const ISO_DAY = /^(\d{4})[-/.](\d\d?)[-/.](\d\d?)$/;
const NUMBERED_DAY = /^(\d\d?)([./-])(\d\d?)(?:[./-](\d{4}|\d\d)?)?$/;
const NAMED_DAY = /^(?:(\d\d?)\.? ?(\p{L}+)|(\p{L}+)\.? (\d\d?))\.?,?(?: (\d{4}))?$/u;

/** Returns wall-clock milliseconds, or an error message if the text is not a past time. */
export function parsePastTime(
  text: string,
  nowMs: number,
  monthFirst = systemNotation().isMonthFirst,
): number | string {
  const said = text
    .trim()
    .toLowerCase()
    .replace(/\s+/gu, ' ')
    .replace(/^(\d{4}-\d\d?-\d\d?)t/, '$1 ')
    .replace(/(\d)(?:st|nd|rd|th)\b/g, '$1')
    .replace(/\blast night\b/, 'yesterday night')
    .replace(/\bthis (?=morning|afternoon|evening)/, 'today ');
  const now = new Date(nowMs);
  const span = readSpan(said, now);
  if (span !== undefined) return span;
  const isDay = POINTED.test(said) && (readDate(said, now, monthFirst) ?? []).length > 0;
  const { rest, clock } = isDay ? { rest: said, clock: undefined } : splitClock(said);
  const [, dayWords = rest, part] = PART_OF_DAY.exec(rest) ?? [];
  const bare = clock === undefined ? BARE_HOUR.exec(said) : null;
  const days =
    rest === '' && clock !== undefined ? [dayBefore(now, 0), dayBefore(now, 1)] : readDay(dayWords, now, monthFirst);
  if (days === undefined)
    return bare === null ? t('timeUnknown') : parsePastTime(`${bare[1] ?? ''} ${bare[2] ?? ''}:00`, nowMs, monthFirst);
  return latestOf(days, clock, part, now);
}

/** Returns the latest candidate time in the past, or an error message. */
function latestOf(
  days: readonly Date[],
  clock: Clock | undefined,
  part: string | undefined,
  now: Date,
): number | string {
  if (days.length === 0 || (clock !== undefined && !isTime(clock))) return t('timeInvalid');
  const moments = days.map((day) => momentOf(day, clock, part));
  return (
    moments.find((at) => at <= now.getTime()) ??
    (clock === undefined && days[0]?.getTime() === dayBefore(now, 0).getTime()
      ? t('todayNeedsTime')
      : t('timeInFuture'))
  );
}

/** A day without a clock time means the end of that day. */
function momentOf(day: Date, clock: Clock | undefined, part: string | undefined): number {
  const at = (hour: number, minute = 0, second = 0): number =>
    new Date(day.getFullYear(), day.getMonth(), day.getDate(), hour, minute, second).getTime();
  if (clock === undefined) return at(PART_ENDS[part ?? ''] ?? 24) - 1;
  return at(hourIn(part, clock.hour), clock.minute, clock.second);
}

/** Converts the hour in "yesterday evening at 8" to 24-hour time. The early hours of a night belong to the next day. */
function hourIn(part: string | undefined, hour: number): number {
  if (part === undefined || part === 'morning' || hour >= 12) return hour;
  return part === 'night' && hour < NIGHT_OVER ? hour + 24 : hour + 12;
}

/** Parses relative times such as "2 hours ago" and "half an hour ago". */
function readSpan(said: string, now: Date): number | undefined {
  const last = LAST_SPAN.exec(said);
  if (last !== null) return readSpan(`a ${last[1] ?? ''} ago`, now);
  const [, first, second] = TWO_SPANS.exec(said) ?? [];
  if (first !== undefined && second !== undefined) {
    const then = readSpan(second, now);
    return then === undefined ? undefined : readSpan(`${first} ago`, new Date(then));
  }
  const [, words = '', name = '', half] = SPAN.exec(said) ?? [];
  const unit = UNIT_NAMES.find((one) => UNITS[one].test(name));
  const number = /^\d+(?:[.,]\d+)?$/.test(words)
    ? Number(words.replace(',', '.'))
    : (AMOUNTS[words] ?? (NUMBERS.indexOf(words) || -1));
  if (unit !== undefined && number > 0) return before(now, number + (half === undefined ? 0 : 0.5), unit);
  const count = Number(/\d+/.exec(said)?.[0] ?? 0);
  const own = count === 0 ? undefined : UNIT_NAMES.find((one) => spansOf(count, one).includes(said));
  return own === undefined ? undefined : before(now, count, own);
}

/** Uses calendar arithmetic for days, because a day may have 23 or 25 hours. */
function before(now: Date, count: number, unit: Unit): number {
  if (unit === 'minute' || unit === 'hour') return now.getTime() - count * MINUTE_MS * (unit === 'hour' ? 60 : 1);
  const at = new Date(now);
  if (unit === 'day' || unit === 'week') {
    const days = count * (unit === 'week' ? 7 : 1);
    at.setDate(at.getDate() - Math.trunc(days));
    return at.getTime() - (days % 1) * DAY_MS;
  }
  const months = count * (unit === 'year' ? 12 : 1);
  at.setDate(1);
  at.setMonth(at.getMonth() - Math.trunc(months));
  // Clamp the day: one month before 31 December is 30 November.
  at.setDate(Math.min(now.getDate(), new Date(at.getFullYear(), at.getMonth() + 1, 0).getDate()));
  at.setDate(at.getDate() - Math.round((months % 1) * MONTH_DAYS));
  return at.getTime();
}

/** The system's language and the window's. */
const languages = (): readonly (string | undefined)[] => [undefined, languageTag()];

function spansOf(count: number, unit: Unit): readonly string[] {
  const spans = languages().flatMap((language) =>
    (['long', 'short', 'narrow'] as const).map((style) => new Intl.RelativeTimeFormat(language, { style })),
  );
  return spans.map((format) => format.format(-count, unit).toLowerCase().replace(/\s+/gu, ' '));
}

/** Separates the time of day from the rest of the text. */
function splitClock(said: string): { readonly rest: string; readonly clock: Clock | undefined } {
  const named = NAMED_CLOCK.exec(said);
  if (named !== null)
    return {
      rest: said.slice(0, named.index).trim(),
      clock: { hour: named[1] === 'noon' ? 12 : 0, minute: 0, second: 0 },
    };
  for (const form of [CLOCK_LAST, CLOCK_FIRST]) {
    const [all, at, hour, minute, second, half, uhr] = form.exec(said) ?? [];
    if (all === undefined || (at ?? minute ?? half ?? uhr) === undefined) continue;
    const rest = (form === CLOCK_LAST ? said.slice(0, -all.length) : said.slice(all.length)).replace(/,$/, '').trim();
    return {
      rest,
      clock: { hour: hourOf(Number(hour), half), minute: Number(minute ?? 0), second: Number(second ?? 0) },
    };
  }
  return { rest: said, clock: undefined };
}

/** @param half "a" for a.m., "p" for p.m., or `undefined` for 24-hour time. */
function hourOf(hour: number, half: string | undefined): number {
  if (half === undefined) return hour;
  return hour > 12 ? Number.NaN : (hour % 12) + (half === 'p' ? 12 : 0);
}

function isTime({ hour, minute, second }: Clock): boolean {
  return hour < 24 && minute < 60 && second < 60;
}

/**
 * Returns the candidate days, latest first. The list is empty for an invalid date, and `undefined` if the text is not a
 * date.
 */
function readDay(said: string, now: Date, monthFirst: boolean): readonly Date[] | undefined {
  const words = said.replace(AROUND, '').trim();
  const ago = DAYS_AGO[words] ?? spokenAgo(words);
  if (ago >= 0) return [dayBefore(now, ago)];
  const weekday = weekdayOf(words);
  if (weekday >= 0) {
    const since = (now.getDay() - weekday + 7) % 7;
    return since === 0 && IS_LAST.test(said) ? [dayBefore(now, 7)] : [dayBefore(now, since), dayBefore(now, since + 7)];
  }
  const span = readSpan(words, now);
  return span === undefined ? readDate(words, now, monthFirst) : [dayBefore(new Date(span), 0)];
}

/** Parses localized words such as "gestern" or "anteayer" as a number of days ago. Returns -1 for other text. */
function spokenAgo(words: string): number {
  const formats = languages().map((language) => new Intl.RelativeTimeFormat(language, { numeric: 'auto' }));
  return [0, 1, 2].findIndex((ago) => formats.some((format) => format.format(-ago, 'day').toLowerCase() === words));
}

function readDate(words: string, now: Date, monthFirst: boolean): readonly Date[] | undefined {
  const iso = ISO_DAY.exec(words);
  if (iso !== null) return dayOn(now, Number(iso[3]), Number(iso[2]), iso[1]);
  const numbered = NUMBERED_DAY.exec(words);
  if (numbered !== null) {
    const [, first, mark, second, year] = numbered;
    const [a, b] = [Number(first), Number(second)];
    // Dates with dots always start with the day. A number above 12 cannot be the month.
    const isDaySecond = b > 12 || (mark !== '.' && monthFirst && a <= 12);
    return isDaySecond ? dayOn(now, b, a, year) : dayOn(now, a, b, year);
  }
  const named = NAMED_DAY.exec(words);
  const month = named === null ? -1 : indexIn(months, named[2] ?? named[3] ?? '');
  return named === null || month < 0 ? undefined : dayOn(now, Number(named[1] ?? named[4]), month + 1, named[5]);
}

/** Without a year, returns the most recent such date. */
function dayOn(now: Date, day: number, month: number, written: string | undefined): readonly Date[] {
  const year = written === undefined ? now.getFullYear() : Number(written) + (written.length === 2 ? 2000 : 0);
  const date = new Date(year, month - 1, day);
  const latest = written === undefined && date > now ? new Date(year - 1, month - 1, day) : date;
  const isThere = latest.getMonth() === month - 1 && latest.getDate() === day && now.getFullYear() - year <= YEARS_MAX;
  return isThere ? [latest] : [];
}

/** Midnight at the start of the day `days` before `date`. */
function dayBefore(date: Date, days: number): Date {
  return new Date(date.getFullYear(), date.getMonth(), date.getDate() - days);
}

type Names = readonly (readonly string[])[];

/** Lists the lowercase names of weekdays or months in each accepted language. */
function namesOf(count: number, options: Intl.DateTimeFormatOptions, at: (index: number) => Date): () => Names {
  return () =>
    ['en', ...languages()].map((language) => {
      const format = new Intl.DateTimeFormat(language, options);
      return Array.from({ length: count }, (_, index) => format.format(at(index)).toLowerCase());
    });
}

/** 1 February 2026 is a Sunday. */
const weekdays = namesOf(7, { weekday: 'long' }, (index) => new Date(2026, 1, 1 + index));
const shortWeekdays = namesOf(7, { weekday: 'short' }, (index) => new Date(2026, 1, 1 + index));
const months = namesOf(12, { month: 'long' }, (index) => new Date(2026, index, 1));

/** Also accepts a language's own abbreviations, such as "Mo" in German. */
function weekdayOf(word: string): number {
  const long = indexIn(weekdays, word);
  const matchesWord = (name: string): boolean => name.replace('.', '') === word.replace('.', '');
  return long >= 0
    ? long
    : (shortWeekdays()
        .map((some) => some.findIndex(matchesWord))
        .find((index) => index >= 0) ?? -1);
}

/** @param word A name or a prefix of one. */
function indexIn(names: () => Names, word: string): number {
  if (word.length < LETTERS_MIN) return -1;
  return (
    names()
      .map((some) => some.findIndex((name) => name.startsWith(word)))
      .find((index) => index >= 0) ?? -1
  );
}
