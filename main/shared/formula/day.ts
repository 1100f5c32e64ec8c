/**
 * Calendar days, which never depend on the device's time zone. They use integer arithmetic, because a table converts
 * tens of thousands at once.
 */
import { DAY_MS, ISO_DATE, timeMs, timePart } from '../time-of-day.ts';

/** The calculations count from 0000-03-01, so that a leap day ends its year. This is the number of 1970-01-01. */
const EPOCH = 719_468;
/** Splits off the zone of a time: `Z`, `+01:00`, `+0100` or `+01`. */
const ZONED = /^(\d{4}-\d\d-\d\d[T ][\d:.]+)(Z|[+-](?:[01]\d|2[0-3])(?::?[0-5]\d)?)$/;

/** Whether the value is a text that has the form of a time with a zone. */
export function isZoned(value: unknown): value is string {
  return typeof value === 'string' && ZONED.test(value);
}

export class Day {
  /** Days since 1970-01-01. */
  readonly serial: number;
  /** The time of day as it was written, such as `T14:30`, or `''`. */
  readonly time: string;
  /** The zone as it was written, such as `Z` or `+01:00`, or `''`. The day and the time are those in that zone. */
  readonly zone: string;

  constructor(serial: number, time = '', zone = '') {
    this.serial = serial;
    this.time = time;
    this.zone = zone;
  }

  /** Months and days beyond their range carry over: month 13 is January of the next year. */
  static of(year: number, month: number, day: number): Day {
    const months = year * 12 + month - 3;
    const years = Math.floor(months / 12);
    return new Day(daysInYears(years) + daysInMonths(months - years * 12) + day - 1 - EPOCH);
  }

  /** Returns `undefined` unless the text is an existing day in ISO 8601. */
  static parse(text: string): Day | undefined {
    if (ISO_DATE.test(text)) return Day.#read(text, '');
    const [, local = '', zone = ''] = ZONED.exec(text) ?? [];
    return ISO_DATE.test(local) ? Day.#read(local, zone) : undefined;
  }

  static #read(text: string, zone: string): Day | undefined {
    const month = twoDigits(text, 5);
    const dayOfMonth = twoDigits(text, 8);
    if (month < 1 || month > 12 || dayOfMonth < 1) return undefined;
    const day = Day.of(twoDigits(text, 0) * 100 + twoDigits(text, 2), month, dayOfMonth);
    if (!day.isInRange || (dayOfMonth > 28 && day.parts.day !== dayOfMonth)) return undefined;
    const time = timePart(text);
    return time === '' ? day : new Day(day.serial, time, zone);
  }

  /** A day without a time counts as midnight, and a time without a zone is in the zone of the other one. */
  msSince(start: Day): number {
    const shift = this.zone === '' || start.zone === '' ? 0 : offsetMs(this.zone) - offsetMs(start.zone);
    // Adding a time to the milliseconds since 1970 would lose its nanoseconds.
    const nanoseconds = Math.round((timeMs(this.time) - timeMs(start.time)) * 1e6);
    return (this.serial - start.serial) * DAY_MS - shift + nanoseconds / 1e6;
  }

  /** A fraction of a day moves the time, to the nearest second. A day without a time stays whole. */
  plusDays(days: number): Day {
    const whole = Math.floor(days);
    if (this.time === '' || whole === days) return new Day(this.serial + whole, this.time, this.zone);
    const ms = Math.round((timeMs(this.time) + (days - whole) * DAY_MS) / 1_000) * 1_000;
    const time = timePart(new Date(ms).toISOString()).replace(/(?::00)?\.000Z$/, '');
    return new Day(this.serial + whole + Math.floor(ms / DAY_MS), time, this.zone);
  }

  /** Whether the year is between 1 and 9999. */
  get isInRange(): boolean {
    return this.serial >= -719_162 && this.serial <= 2_932_896;
  }

  get parts(): { readonly year: number; readonly month: number; readonly day: number } {
    const days = this.serial + EPOCH;
    // The estimate is at most one year too low.
    const estimate = Math.floor(days / 365.2425);
    const years = daysInYears(estimate + 1) <= days ? estimate + 1 : estimate;
    const dayOfYear = days - daysInYears(years);
    const months = Math.floor((5 * dayOfYear + 2) / 153);
    return {
      year: months < 10 ? years : years + 1,
      month: ((months + 2) % 12) + 1,
      day: dayOfYear - daysInMonths(months) + 1,
    };
  }

  /** Monday is 0. */
  get weekday(): number {
    return (((this.serial + 3) % 7) + 7) % 7;
  }

  get iso(): string {
    const { year, month, day } = this.parts;
    return `${String(year).padStart(4, '0')}${month < 10 ? '-0' : '-'}${month}${day < 10 ? '-0' : '-'}${day}${this.time}${this.zone}`;
  }

  /** The last day of the month that is `months` later. */
  endOfMonth(months: number): Day {
    const { year, month } = this.parts;
    return Day.of(year, month + months + 1, 0);
  }

  /** The same day `months` later, or the last day of that month if it is shorter. */
  plusMonths(months: number): Day {
    const { year, month, day } = this.parts;
    const same = Day.of(year, month + months, day);
    return day <= 28 ? same : new Day(Math.min(same.serial, this.endOfMonth(months).serial));
  }
}

function offsetMs(zone: string): number {
  if (zone === 'Z') return 0;
  const minutes = twoDigits(zone, 1) * 60 + (zone.length > 3 ? twoDigits(zone, zone.length - 2) : 0);
  return (zone.startsWith('-') ? -minutes : minutes) * 60_000;
}

function daysInYears(years: number): number {
  return years * 365 + Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
}

/** The days in the first months from March on. Every five months have 153 days. */
function daysInMonths(months: number): number {
  return Math.floor((153 * months + 2) / 5);
}

function twoDigits(text: string, at: number): number {
  return (text.charCodeAt(at) - 48) * 10 + text.charCodeAt(at + 1) - 48;
}
