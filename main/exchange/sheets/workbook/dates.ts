/** Dates, times and durations of a workbook: serial numbers that count days, or ISO 8601 (ECMA-376, part 1, 18.17.4). None has a time zone. */
import { CalendarDate, type Cell } from '../../../shared/fields/cell.ts';

export interface TimeFormat {
  readonly kind: 'date' | 'time' | 'duration';
  readonly showsFractions?: boolean;
}

const DAY_MS = 86_400_000;
/** Serial 0 of the 1900 date system, for dates from March 1900 on. */
const EPOCH_1900_MS = Date.UTC(1899, 11, 30);
const EPOCH_1904_MS = Date.UTC(1904, 0, 1);
/** The 1900 date system counts a 29 February 1900, which did not exist. */
const FALSE_LEAP_DAY = 60;
/**
 * In a time format, a value of up to this many days is an overflowing sum, such as 22:00 + 8:00. A larger value is a
 * date that the format hides.
 */
const OVERFLOW_DAYS_MAX = 366;
const RANGE_MS = { from: Date.parse('0001-01-01'), to: Date.UTC(10_000, 0, 1) } as const;
const ISO_DATE_TIME = /^(\d{4}-\d\d-\d\d)?[T ]?(?:(\d\d):(\d\d)(?::(\d\d(?:\.\d+)?))?)?(?:Z|[+-]\d\d:\d\d)?$/;
const ISO_DURATION = /^(-)?P(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d+)?)S)?)?$/;

/** Returns a date, or the text of a time or a duration. A number outside the calendar's range is returned unchanged. */
export function fromSerial(serial: number, format: TimeFormat, is1904: boolean): Cell {
  const ms = rounded(serial * DAY_MS, format);
  const days = Math.floor(ms / DAY_MS);
  if (format.kind === 'duration') return clockText(ms);
  if (format.kind === 'time' ? days <= OVERFLOW_DAYS_MAX : days === 0 && !is1904) return clockText(ms % DAY_MS);
  if (is1904) return dateAt(EPOCH_1904_MS + ms) ?? serial;
  if (days === FALSE_LEAP_DAY) return withTime('1900-02-29', ms % DAY_MS);
  return dateAt(EPOCH_1900_MS + ms + (days > 0 && days < FALSE_LEAP_DAY ? DAY_MS : 0)) ?? serial;
}

/** @returns the text itself if it is not ISO 8601. */
export function fromIso(text: string, format: TimeFormat = { kind: 'date', showsFractions: true }): Cell {
  const duration = durationMs(text);
  if (duration !== undefined) return clockText(rounded(Math.abs(duration), format) * Math.sign(duration));
  const [match, date, ...clock] = ISO_DATE_TIME.exec(text) ?? [];
  if (match === undefined) return text;
  const timeMs = rounded(msOf(clock), format);
  if (date === undefined) return clockText(timeMs);
  const ms = Date.parse(date) + timeMs;
  if (Number.isNaN(ms)) return text;
  return format.kind === 'date' ? (dateAt(ms) ?? text) : fromSerial((ms - EPOCH_1900_MS) / DAY_MS, format, false);
}

/** Reads an ISO 8601 duration as a time of day or a duration, as the format shows it. */
export function fromDuration(text: string, format: TimeFormat): Cell {
  const ms = durationMs(text);
  return ms === undefined || ms < 0 ? fromIso(text, format) : fromSerial(ms / DAY_MS, format, false);
}

/** The serial number of an ISO 8601 date, time or duration. `NaN` for other text, and for a date without one. */
export function serialOf(text: string, is1904: boolean): number {
  const duration = durationMs(text);
  if (duration !== undefined) return duration / DAY_MS;
  const [match, date, ...clock] = ISO_DATE_TIME.exec(text) ?? [];
  if (!match) return NaN;
  if (date === undefined) return msOf(clock) / DAY_MS;
  const serial = (Date.parse(date) + msOf(clock) - (is1904 ? EPOCH_1904_MS : EPOCH_1900_MS)) / DAY_MS;
  return serial >= (is1904 ? 0 : FALSE_LEAP_DAY + 1) ? serial : NaN;
}

function durationMs(text: string): number | undefined {
  const [match, sign, days = 0, ...parts] = ISO_DURATION.exec(text) ?? [];
  const ms = (Number(days) * DAY_MS + msOf(parts)) * (sign === undefined ? 1 : -1);
  return match === undefined || !Number.isFinite(ms) ? undefined : ms;
}

function msOf([hours = '0', minutes = '0', seconds = '0']: readonly (string | undefined)[]): number {
  return ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1_000;
}

function rounded(ms: number, { showsFractions }: TimeFormat): number {
  return showsFractions === true ? Math.round(ms) : Math.round(ms / 1_000) * 1_000;
}

function dateAt(ms: number): CalendarDate | undefined {
  if (ms < RANGE_MS.from || ms >= RANGE_MS.to) return undefined;
  const midnight = Math.floor(ms / DAY_MS) * DAY_MS;
  return new CalendarDate(withTime(new Date(midnight).toISOString().slice(0, 10), ms - midnight));
}

function withTime(date: string, timeMs: number): string {
  return timeMs === 0 ? date : `${date}T${clockText(timeMs)}`;
}

/** `09:15`, `30:05:20` or `00:01:23.4`. */
function clockText(ms: number): string {
  const size = Math.abs(ms);
  const hours = String(Math.floor(size / 3_600_000)).padStart(2, '0');
  const rest = new Date(size % 3_600_000)
    .toISOString()
    .slice(14, 23)
    .replace(/\.?0{1,3}$/, '')
    .replace(/:00$/, '');
  return `${ms < 0 ? '-' : ''}${hours}:${rest}`;
}
