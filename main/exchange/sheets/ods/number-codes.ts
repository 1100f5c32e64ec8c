/** Spells the parts of a data style as an XLSX format code (OpenDocument 1.3, part 3, 16.29). */
import type { Attributes } from '../workbook/package.ts';

const DIGITS_MAX = 30;
/** The short and the long code of each part of a date. */
const DATE_CODES: Readonly<Record<string, readonly [string, string]>> = {
  day: ['d', 'dd'],
  month: ['m', 'mm'],
  year: ['yy', 'yyyy'],
  'day-of-week': ['ddd', 'dddd'],
  'week-of-year': ['WW', 'WW'],
  quarter: ['Q', 'QQ'],
  era: ['g', 'ggg'],
  hours: ['h', 'hh'],
  minutes: ['m', 'mm'],
  seconds: ['s', 'ss'],
  'am-pm': ['AM/PM', 'AM/PM'],
};

/**
 * @param isElapsed The part is the largest unit of a duration.
 * @returns `undefined` if the element is no part of a date or a time.
 */
export function dateCode(name: string, attributes: Attributes, isElapsed: boolean): string | undefined {
  if (!Object.hasOwn(DATE_CODES, name)) return undefined;
  const letters = DATE_CODES[name]?.[attributes['number:style'] === 'long' ? 1 : 0] ?? '';
  const code = attributes['number:textual'] === 'true' ? `mm${letters}` : letters;
  const decimals = '0'.repeat(digitsOf(attributes['number:decimal-places']));
  return (isElapsed ? `[${code}]` : code) + (decimals && `.${decimals}`);
}

/** @param embedded Literal text inside the number, by the count of integer digits to its right. */
export function numberCode(
  attributes: Attributes,
  embedded: ReadonlyMap<number, string>,
  isPercentage: boolean,
): string {
  const isGrouped = attributes['number:grouping'] === 'true';
  const thousands = digitsOf(Math.ceil(Math.log10(Number(attributes['number:display-factor'])) / 3));
  const zeros = digitsOf(attributes['number:min-integer-digits']);
  const isGeneral = !('number:decimal-places' in attributes) && zeros < 2 && embedded.size + thousands === 0;
  if (isGeneral) return isGrouped || isPercentage ? `${isGrouped ? '#,##' : ''}0.${'#'.repeat(10)}` : 'General';
  const length = Math.max(1, zeros, ...[...embedded.keys()].map((position) => digitsOf(position) + 1));
  const digits = Array.from({ length }, (_, at) => {
    const position = length - at - 1;
    return (position < zeros ? '0' : '#') + literal(embedded.get(position) ?? '');
  });
  return (isGrouped ? '#,##' : '') + digits.join('') + decimalsCode(attributes) + ','.repeat(thousands);
}

export function scientificCode(attributes: Attributes): string {
  const zeros = '0'.repeat(digitsOf(attributes['number:min-integer-digits']) || 1);
  const sign = attributes['number:forced-exponent-sign'] === 'false' ? '-' : '+';
  const exponent = '0'.repeat(digitsOf(attributes['number:min-exponent-digits']) || 1);
  const whole = zeros.padStart(digitsOf(attributes['number:exponent-interval']), '#');
  return `${whole}${decimalsCode(attributes)}E${sign}${exponent}`;
}

export function fractionCode(attributes: Attributes): string {
  const zeros = attributes['number:min-integer-digits'];
  const whole = zeros === undefined ? '' : `${'0'.repeat(digitsOf(zeros)) || '#'} `;
  const places = attributes['number:max-denominator-value']?.length ?? attributes['number:min-denominator-digits'];
  const denominator = Math.trunc(Number(attributes['number:denominator-value'])) || '?'.repeat(digitsOf(places) || 1);
  return `${whole}${'?'.repeat(digitsOf(attributes['number:min-numerator-digits']) || 1)}/${denominator}`;
}

export function literal(text: string): string {
  return text === '' ? '' : `"${text.replaceAll('"', '"\\""')}"`;
}

function decimalsCode(attributes: Attributes): string {
  const places = digitsOf(attributes['number:decimal-places']);
  const replacement = attributes['number:decimal-replacement'];
  const declared = attributes['number:min-decimal-places'] ?? attributes['loext:min-decimal-places'];
  // Dashes replace only decimals that are all zero.
  const fixed = replacement?.trim() ? places : digitsOf(declared ?? (replacement === undefined ? places : 0));
  return places === 0 ? '' : `.${'0'.repeat(Math.min(places, fixed)).padEnd(places, replacement === ' ' ? '?' : '#')}`;
}

function digitsOf(attribute: string | number | undefined): number {
  return Math.min(DIGITS_MAX, Math.max(0, Math.trunc(Number(attribute)) || 0));
}
