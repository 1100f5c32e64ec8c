/**
 * Reads what a cell of a CSV file means, so that `12.5` equals `12.50`, and `3/4/26` equals `2026-03-04`. Codes such as
 * `007`, `+4930123` and `1E5` are texts, and a unit is part of its number.
 */
import { booleanOf, parseDateToIso, splitTime, withFullYear } from '../fields/spellings.ts';
import { readAmount, type DecimalMark } from '../merge/amounts.ts';

/** 0 reads a decimal point, and the day before the month. 1 reads a decimal comma, and the month before the day. */
export type Convention = 0 | 1;
export const CONVENTIONS = [0, 1] as const;

export interface Readings {
  readonly kind: 'number' | 'date' | 'other';
  /** The meaning under each convention; `undefined` if the text is invalid under it. */
  readonly meanings: readonly [string | undefined, string | undefined];
}

const CODE = /^\+|^[^\d.,]*0\d|\d[eE][-+]?\d/;
const NO_UNIT = /[-\u2212\d.,'’\s()]/g;

export function readCell(text: string): Readings {
  if (!/\d/.test(text)) return plain(String(booleanOf(text) ?? text));
  const numbers = [numberIn(text, '.'), numberIn(text, ',')] as const;
  if (numbers.some(Boolean)) return { kind: 'number', meanings: numbers };
  // The space lets a time stand alone.
  const [rest, written] = splitTime(` ${text}`);
  const time = written.replace(/^(T\d\d:\d\d):00$/, '$1');
  if (rest === '') return plain(time);
  const date = withFullYear(rest.slice(1));
  const days = [parseDateToIso(date, 'day-first'), parseDateToIso(date, 'month-first')];
  const [first, second] = days.map((day) => day && day + time.replace(/^T00:00$/, ''));
  return days.some(Boolean) ? { kind: 'date', meanings: [first, second] } : plain(text);
}

/** Returns `undefined` for an ambiguous text, such as `1.200` or `03/04/2026`, if the convention is unknown. */
export function meaningOf({ meanings }: Readings, convention: Convention | undefined): string | undefined {
  const [first, second] = meanings;
  if (first === undefined || second === undefined || first === second) return first ?? second;
  return convention === undefined ? undefined : meanings[convention];
}

/** Like `meaningOf`, but an ambiguous text equals those with the same two readings: `03/04/2026` equals `3/4/26`. */
export function comparedMeaningOf(readings: Readings, convention: Convention | undefined): string {
  return meaningOf(readings, convention) ?? readings.meanings.join('|');
}

/** The convention under which more of these cells are valid. */
export function evidentConvention(cells: readonly Readings[]): Convention | undefined {
  const lead = cells.reduce((sum, { meanings: [a, b] }) => sum + Number(a !== undefined) - Number(b !== undefined), 0);
  return lead === 0 ? undefined : lead > 0 ? 0 : 1;
}

function plain(meaning: string): Readings {
  return { kind: 'other', meanings: [meaning, meaning] };
}

function numberIn(text: string, mark: DecimalMark): string | undefined {
  const amount = CODE.test(text) ? undefined : readAmount(text, mark);
  return amount?.isExact === true ? `${amount.shown}${text.replaceAll(NO_UNIT, '')}` : undefined;
}
