/**
 * Models how a spreadsheet interprets text when it opens a CSV file. Saving the file then reformats cells that the user
 * never edited:
 *
 *     in the CSV file     read as           saved as
 *     007, 1.10, 2E3      a number          7, 1.1, 2.00E+03
 *     4006381333931       a long number     4.00638E+12
 *     2026-03-02          a date            02.03.2026, 3/2/26
 *     2026-03-02 14:30    a timestamp       02.03.2026 14:30
 *     1-2, MARCH1         a day             2-Jan, 01. Feb, 1-Mar
 *     8:30                a time            08:30
 *     true                a boolean         TRUE, WAHR
 *
 * A "reading" is one such interpretation, as a canonical string.
 */
import { numberOf, readingsOf } from '../../shared/merge/amounts.ts';
import { CalendarDate, cellToText, type Cell } from '../../shared/fields/cell.ts';
import {
  booleanOf,
  parseDateToIso,
  dayAndMonth,
  monthNumber,
  splitTime,
  withFullYear,
  type DayOrder,
} from '../../shared/fields/spellings.ts';

const NUMBER = /^[-+]?[\d.,]+(?:e[-+]?\d+)?$/i;
/** A number with an exponent, or with zeros in place of the digits that a spreadsheet drops. */
const SHORTENED = /^-?(?:\d(?:[.,]\d+)?E[-+]\d+|[1-9]\d{14}0+)$/;
const DAY_OF_MONTH = /^(\d{1,2})[-/.](\d{1,2})\.?$/;
const TIME = /^0?(\d{1,2}:\d{2}(?::\d{2})?)$/;
const SECONDS = /(?<=:\d{2}):\d{2}(?:\.\d+)?$/;
const FRACTION = /\.\d+$/;
const WITHOUT_SECONDS = /(?:^| )\d{1,2}:\d{2}$/;
/** Spreadsheets write smaller numbers with all their digits. */
const LONG_FROM = 1e11;
const DIGITS_OF_LONG = 6;
/** The significant digits that a spreadsheet keeps. */
const DIGITS_MAX = 15;

interface ColumnFormat {
  readonly isTyped: boolean;
  readonly dayOrder?: DayOrder;
}

/** Whether every reading of the cell is also a reading of the text. */
export function matchesText(cell: Cell | undefined, column: ColumnFormat, text: string): boolean {
  const cellReadings = readingsOfCell(cell, column);
  const readings = cellReadings.length === 0 ? [] : readingsOfText(text);
  return cellReadings.length > 0 && cellReadings.every((reading) => readings.includes(reading));
}

/** Whether the text is an amount, or has digits and no word but a month, an exponent or part of a time. */
export function resemblesNumberOrDate(text: string): boolean {
  if (!/\d/.test(text) || /[[{\n]/.test(text)) return false;
  const words = text.match(/\p{L}+/gu) ?? [];
  const fits = (word: string): boolean => /^(?:e|t|[ap]m)$/i.test(word) || monthNumber(word) > 0;
  return words.every(fits) || readingsOf(text.trim(), undefined).length > 0;
}

/** Every reading of a stored text, in any locale. An ambiguous date such as 3/4/2026 has no reading as a date. */
export function readingsOfText(text: string): readonly string[] {
  const numbers = NUMBER.test(text) ? readingsOf(text, undefined).map(({ value }) => value) : [];
  const [, first, second] = DAY_OF_MONTH.exec(text) ?? [];
  const days =
    first === undefined || second === undefined
      ? [dayAndMonth(text)]
      : [`${Number(first)}.${Number(second)}`, `${Number(second)}.${Number(first)}`];
  const [timestamp, other] = timestampsIn(text);
  const timestamps =
    timestamp === undefined || other !== undefined
      ? []
      : [withSeconds(timestamp), withSeconds(timestamp).slice(CENTURY)];
  // Spreadsheets leave out the seconds, or their fraction.
  const times = [...timestamps, timeIn(text)].flatMap((time) => [
    time,
    time?.replace(FRACTION, ''),
    time?.replace(SECONDS, ':00'),
  ]);
  return distinct([...numbers.map(plain), ...numbers.filter(isLong).map(long), ...days, ...times, booleanIn(text)]);
}

/**
 * The readings of a cell that a spreadsheet saved. Empty for text that it would never produce, such as `007` or `1.10`.
 */
export function readingsOfCell(cell: Cell | undefined, { isTyped, dayOrder }: ColumnFormat): readonly string[] {
  const text = cellToText(cell).trim();
  if (typeof cell === 'number') return [plain(cell)];
  if (cell instanceof CalendarDate) return timestampsIn(text).map(withSeconds);
  const shortened = SHORTENED.test(text) ? Number(text.replace(',', '.')) : undefined;
  if (shortened !== undefined) return [isLong(shortened) ? long(shortened) : plain(shortened)];
  if (isTyped) return [];
  const number = numberOf(text, '.') ?? numberOf(text, ',');
  if (number !== undefined) return [plain(number)];
  const timestamps = timestampsIn(text, dayOrder).map((timestamp) =>
    withSeconds(timestamp).slice(withFullYear(text) === text ? 0 : CENTURY),
  );
  return distinct([...timestamps, dayAndMonth(text), timeIn(text), booleanIn(text)]);
}

/** The number of leading digits that a two-digit year omits. */
const CENTURY = 2;

/**
 * Parses a date or a timestamp into `2026-03-02` or `2026-03-02 09:15`. Returns two results if the order of day and
 * month is ambiguous.
 */
export function timestampsIn(text: string, order?: DayOrder): readonly string[] {
  const [date, time] = splitTime(text);
  const orders = order === undefined ? (['day-first', 'month-first'] as const) : [order];
  const days = distinct(orders.map((each) => parseDateToIso(withFullYear(date), each)));
  return time === '' ? days : days.map((day) => `${day} ${time.slice(1)}`);
}

const plain = (value: number): string => `number ${Number(value.toPrecision(DIGITS_MAX))}`;
const long = (value: number): string => `long ${value.toPrecision(DIGITS_OF_LONG)}`;
const isLong = (value: number): boolean => Math.abs(value) >= LONG_FROM;

function withSeconds(time: string): string {
  return WITHOUT_SECONDS.test(time) ? `${time}:00` : time;
}

function timeIn(text: string): string | undefined {
  const [, time] = TIME.exec(text) ?? [];
  return time && withSeconds(time);
}

function booleanIn(text: string): string | undefined {
  // To a spreadsheet, `checked` is an ordinary word.
  return /checked/i.test(text) ? undefined : booleanOf(text)?.toString();
}

function distinct(readings: readonly (string | undefined)[]): readonly string[] {
  return [...new Set(readings.filter((reading) => reading !== undefined))];
}
