/** Converts between the text of a cell and its value in a column. Each kind's syntax is in `fields/kinds/`. */
import type { ColumnSpec } from '../../contract/data/tables.ts';
import { hasChoices } from '../columns/choices.ts';
import { isEmptyValue, columnTypeOf, baseOf } from '../fields/column-types.ts';
import type { Notation } from '../fields/kind.ts';
import { plainText } from '../fields/kinds.ts';
import { choicesNamed } from '../fields/kinds/choice.ts';
import { datesIn } from '../fields/kinds/date.ts';
import { parseNumberAsJson } from '../fields/kinds/number.ts';
import { t } from '../fields/messages.ts';
import { splitTime } from '../fields/spellings.ts';
import { relativeDay } from '../fields/relative-day.ts';

export interface ValueContext {
  /** The known parts of the writer's notation. Text whose value depends on a missing part is ambiguous. */
  readonly notation: { readonly [Part in keyof Notation]?: Notation[Part] | undefined };
  /** ISO 8601. Enables dates such as `tomorrow 14:00` and `15 Feb`. */
  readonly today?: string | undefined;
  /** The time of day, such as `T14:30`, of such a date if its text has none. */
  readonly time?: string | undefined;
}

export type ValueReading =
  | { readonly json: string }
  /** `reason` is a translated phrase, such as "Not a number". */
  | { readonly problem: 'misfit'; readonly reason: string }
  /** `readings` has the JSON of each possible value. */
  | { readonly problem: 'ambiguous'; readonly readings: readonly string[] };

/** Excludes codes with leading zeros, and those with more digits than a number keeps. */
const PLAIN_NUMBER = /^-?(?:0|[1-9]\d{0,14})(?:[.,]\d+)?$/;
/** Numbers of this size are usually barcodes. */
const CODES_FROM = 1e12;

/**
 * The value of a text in a column. Empty text is the column's blank. A link column reads only ids; `RowTitles` finds
 * the row of a title.
 * @param spec Without a declaration, a plain number is a number, and everything else is text.
 */
export function readValue(text: string, spec: ColumnSpec | undefined, context: ValueContext): ValueReading {
  const readings = [...new Set(readingsIn(text.trim(), spec, context))];
  const [json, other] = readings;
  if (json !== undefined) return other === undefined ? { json } : { problem: 'ambiguous', readings };
  return spec === undefined
    ? { json: JSON.stringify(text) }
    : { problem: 'misfit', reason: columnTypeOf(spec).misfit() };
}

/** The JSON that `readValue` finds, or `undefined` if it has a problem. */
export function valueJson(text: string, spec: ColumnSpec | undefined, context: ValueContext): string | undefined {
  const reading = readValue(text, spec, context);
  return 'json' in reading ? reading.json : undefined;
}

/** Text that `readValue` reads as this value, if the value fits the column. */
export function valueText(value: unknown, spec: ColumnSpec | undefined, notation: Notation): string {
  if (spec !== undefined) return columnTypeOf(spec).toInput(value, notation);
  if (typeof value === 'number') return String(value).replace('.', notation.decimalMark);
  return isEmptyValue(value) ? '' : plainText(value);
}

/** A translated phrase for a text that has no single value. */
export function problemText(reading: Exclude<ValueReading, { json: string }>): string {
  return reading.problem === 'misfit' ? reading.reason : t('eitherValue', firstReadings(reading));
}

/** The first two readings of an ambiguous text, for a message. */
export function firstReadings({ readings }: { readonly readings: readonly string[] }): {
  first: string;
  second: string;
} {
  const [first = '', second = ''] = readings.map((json) => String(JSON.parse(json)));
  return { first, second };
}

/** The JSON that a cell stores. A text with a problem is kept, and the table marks it. */
export function cellJson(text: string, spec: ColumnSpec, context: ValueContext): string {
  return valueJson(text, spec, context) ?? toJson(text);
}

/** The date in a text, in ISO 8601, or `undefined` unless there is exactly one. */
export function readDate(text: string, context: ValueContext): string | undefined {
  const [date, other] = datesMeant(text.trim(), context);
  return other === undefined ? date : undefined;
}

/** The kind of a new column with these cells. A short year needs a declared column, because `1.2.10` may be a version. */
export function kindOfTexts(texts: readonly string[]): 'text' | 'number' | 'date' {
  const filled = texts.flatMap((text) => text.trim() || []);
  const context = { notation: {} };
  if (filled.length === 0) return 'text';
  if (filled.every((text) => Math.abs(Number(valueJson(text, undefined, context))) < CODES_FROM)) return 'number';
  return filled.every((text) => /\d{4}|\p{L}{3}/u.test(text) && readDate(text, context) !== undefined)
    ? 'date'
    : 'text';
}

function datesMeant(text: string, { notation, today, time = '' }: ValueContext): readonly string[] {
  const [rest, ownTime] = splitTime(text);
  const day = today === undefined ? undefined : relativeDay(rest, today);
  return day === undefined ? datesIn(text, notation.isMonthFirst) : [day + (ownTime || time)];
}

function readingsIn(text: string, spec: ColumnSpec | undefined, context: ValueContext): readonly string[] {
  const { notation } = context;
  if (text !== '' && baseOf(spec?.kind) === 'date') return datesMeant(text, context).map(toJson);
  if (spec === undefined && !PLAIN_NUMBER.test(text)) return [];
  const parse = spec === undefined ? parseNumberAsJson : columnTypeOf(spec).parse;
  const marks = notation.decimalMark === undefined ? (['.', ','] as const) : [notation.decimalMark];
  const found = marks.flatMap((decimalMark) => parse(text, { decimalMark, isMonthFirst: false }) ?? []);
  if (found.length === 0 && spec !== undefined && hasChoices(spec))
    return choicesNamed(spec, text).map((choice) => toJson(spec.kind === 'choice' ? choice : [choice]));
  // Two spellings of one number are one reading.
  return Number(found[0]) === Number(found[1]) ? found.slice(0, 1) : found;
}

function toJson(value: unknown): string {
  return JSON.stringify(value);
}
