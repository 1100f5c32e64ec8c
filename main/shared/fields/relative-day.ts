/** Parses the dates that depend on today. */
import { DAY_MS } from '../time-of-day.ts';
import { addDays, dayAt } from '../days.ts';
import { parseDateToIso } from './spellings.ts';

/** The words of every language are understood, because a team may use several. */
const NEAR_DAYS = new Map([
  ['today', 0],
  ['heute', 0],
  ['tomorrow', 1],
  ['morgen', 1],
  ['yesterday', -1],
  ['gestern', -1],
  ['übermorgen', 2],
  ['vorgestern', -2],
]);
/** In the order of `getUTCDay`. */
const WEEKDAYS = [
  /^(?:sun|sunday|so|sonntag)$/,
  /^(?:mon|monday|mo|montag)$/,
  /^(?:tue|tues|tuesday|di|dienstag)$/,
  /^(?:wed|wednesday|mi|mittwoch)$/,
  /^(?:thu|thurs|thursday|do|donnerstag)$/,
  /^(?:fri|friday|fr|freitag)$/,
  /^(?:sat|saturday|sa|samstag|sonnabend)$/,
];
const UNITS = [
  { name: /^(?:days?|tag(?:en?)?)$/, days: 1, months: 0 },
  { name: /^(?:weeks?|wochen?)$/, days: 7, months: 0 },
  { name: /^(?:months?|monat(?:en?)?)$/, days: 0, months: 1 },
  { name: /^(?:years?|jahr(?:en?)?)$/, days: 0, months: 12 },
];
/** From one to twelve. */
const COUNTS = [
  ['a', 'one', 'einem', 'einer'],
  ['two', 'zwei'],
  ['three', 'drei'],
  ['four', 'vier'],
  ['five', 'fünf'],
  ['six', 'sechs'],
  ['seven', 'sieben'],
  ['eight', 'acht'],
  ['nine', 'neun'],
  ['ten', 'zehn'],
  ['eleven', 'elf'],
  ['twelve', 'zwölf'],
];

/**
 * The day that input such as `tomorrow`, `Friday`, `15 Feb` or `in 2 weeks` names. A weekday is the next one after today.
 * @param today ISO 8601, as the result is.
 */
export function relativeDay(input: string, today: string): string | undefined {
  const text = input.normalize('NFC').trim().toLowerCase().replaceAll(/\s+/g, ' ');
  const near = NEAR_DAYS.get(text);
  if (near !== undefined) return addDays(today, near);
  const [, direction, count = '', unit = ''] =
    /^(in|vor) (\S+) (\S+)$/.exec(text.replace(/^(.+) ago$/, 'vor $1')) ?? [];
  if (direction !== undefined) return addUnits(today, countOf(count) * (direction === 'in' ? 1 : -1), unit);
  const [, next, last, word = ''] = /^(?:(next|nächste[nrs]?) |(last|letzte[nrs]?) )?(\S+)$/.exec(text) ?? [];
  const sign = last === undefined ? 1 : -1;
  const weekday = WEEKDAYS.findIndex((name) => name.test(word));
  if (weekday < 0) return (next ?? last) === undefined ? nearestDay(text, today) : addUnits(today, sign, word);
  return addDays(today, sign * ((sign * (weekday - new Date(today).getUTCDay()) + 7) % 7 || 7));
}

/** Gives `15 Feb` or `15.2.` the year that puts it nearest to today. */
function nearestDay(text: string, today: string): string | undefined {
  const start = /^\d+\. ?\d+\.$/.test(text) ? text.replace(' ', '') : `${text} `;
  const distance = (day: string): number => Math.abs(Date.parse(day) - Date.parse(today));
  return [1, 0, -1]
    .flatMap((offset) => parseDateToIso(`${start}${Number(today.slice(0, 4)) + offset}`, 'day-first') ?? [])
    .toSorted((a, b) => distance(a) - distance(b))[0];
}

/** Returns `NaN` for another word. Three digits keep the year within four. */
function countOf(word: string): number {
  return /^\d{1,3}$/.test(word) ? Number(word) : COUNTS.findIndex((words) => words.includes(word)) + 1 || NaN;
}

/** A month after January 31 is the last day of February. */
function addUnits(day: string, count: number, word: string): string | undefined {
  const unit = UNITS.find(({ name }) => name.test(word));
  if (unit === undefined || Number.isNaN(count)) return undefined;
  const from = new Date(day);
  const year = from.getUTCFullYear();
  const month = from.getUTCMonth() + count * unit.months;
  const ms = Math.min(Date.UTC(year, month, from.getUTCDate()), Date.UTC(year, month + 1, 0));
  return dayAt(ms + count * unit.days * DAY_MS);
}
