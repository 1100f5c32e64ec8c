/** The way the system's locale writes numbers and dates. */
import type { Notation } from './kind.ts';

/** The notation of JSON and ISO 8601. */
export const PLAIN_NOTATION: Notation = { decimalMark: '.', isMonthFirst: false };

/** @param locale Defaults to the system's. */
export function notationIn(locale?: string): Notation {
  const number = new Intl.NumberFormat(locale).formatToParts(1.5);
  const date = new Intl.DateTimeFormat(locale, { day: 'numeric', month: 'numeric' }).formatToParts();
  return {
    decimalMark: number.some(({ type, value }) => type === 'decimal' && value === ',') ? ',' : '.',
    isMonthFirst: date.findIndex(({ type }) => type === 'month') < date.findIndex(({ type }) => type === 'day'),
  };
}

let system: Notation | undefined;

export function systemNotation(): Notation {
  return (system ??= notationIn());
}
