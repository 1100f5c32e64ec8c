/** Calendar days without a time zone. */

const DAY_MS = 86_400_000;
const ISO_DAY = /^\d{4}-\d{2}-\d{2}$/;
/** The Gregorian calendar repeats after 400 years. */
const DAYS_IN_400_YEARS = 146_097;

export class Day {
  /** Days since 1970-01-01. */
  readonly serial: number;

  constructor(serial: number) {
    this.serial = serial;
  }

  /** Months and days beyond their range carry over: month 13 is January of the next year. */
  static of(year: number, month: number, day: number): Day {
    // `Date.UTC` reads the years 0 to 99 as 1900 to 1999.
    return new Day(Date.UTC(year + 400, month - 1, day) / DAY_MS - DAYS_IN_400_YEARS);
  }

  /** Returns `undefined` unless the text is an existing day in ISO 8601. */
  static parse(text: string): Day | undefined {
    if (text.length !== 10 || !ISO_DAY.test(text)) return undefined;
    const month = Number(text.slice(5, 7));
    const dayOfMonth = Number(text.slice(8));
    if (month < 1 || month > 12 || dayOfMonth < 1) return undefined;
    const day = Day.of(Number(text.slice(0, 4)), month, dayOfMonth);
    return day.isInRange && (dayOfMonth <= 28 || day.parts.day === dayOfMonth) ? day : undefined;
  }

  /** Whether the year is between 1 and 9999. */
  get isInRange(): boolean {
    return this.serial >= -719_162 && this.serial <= 2_932_896;
  }

  get parts(): { readonly year: number; readonly month: number; readonly day: number } {
    const date = new Date(this.serial * DAY_MS);
    return { year: date.getUTCFullYear(), month: date.getUTCMonth() + 1, day: date.getUTCDate() };
  }

  /** Monday is 0. */
  get weekday(): number {
    return (((this.serial + 3) % 7) + 7) % 7;
  }

  get iso(): string {
    const { year, month, day } = this.parts;
    return `${String(year).padStart(4, '0')}-${month < 10 ? '0' : ''}${month}-${day < 10 ? '0' : ''}${day}`;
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
