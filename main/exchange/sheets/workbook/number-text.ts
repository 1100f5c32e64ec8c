/**
 * Applies a number format, for the preview and the import. numfmt loses or doubles the sign of some negative numbers,
 * so it gets only one section and the number's magnitude.
 */
import * as numfmt from 'numfmt';
import type { DisplayLocale } from './display-locale.ts';
import { DIGITS, hasToken, sectionsOf, type Section, type Tokens } from './format-sections.ts';

type Token = Tokens[number];

interface Renderer extends Section {
  /** `undefined` if the section cannot show this magnitude. */
  readonly render: (size: number) => string | undefined;
  /** A minus sign is true only below this magnitude: a date or AM/PM has none, and a clock drops whole days. */
  readonly signedBelow: number;
  /** Whether a magnitude with this text is too small to get a minus sign. */
  readonly isZero: (size: number, text: string) => boolean;
}

/** A generous bound: Excel allows 255 characters in a format code. */
export const CODE_CHARS_MAX = 2_048;
/** The precision of spreadsheets. */
const PRECISION = 15;
/** A smaller number with many digits is shown with an exponent. */
const TINY = 1e-4;
const DAY_MS = 86_400_000;
/** The days from the start of the 1900 date system to that of the 1904 system. */
const DAYS_TO_1904 = 1_462;
/** The serial number of 1 March 1900. Excel and LibreOffice differ by a day before it, but not in the weekday. */
const CALENDAR_START = 61;
/** The serial number of 1 January 10000. */
const CALENDAR_END = 2_958_466;
/** Marks the end of the digits in numfmt's output. No XML file can have this character. */
const DIGITS_END = '\uFFFF';
/** Other numerals and calendars, eras, and a lower-case exponent. numfmt accepts these, but ignores or misreads them. */
const UNSUPPORTED = /^(?:\[DBNum|[beg]+$|b[12]$|e[-+])/i;
/** Locale codes whose upper bytes name other numerals, or a calendar that is not Gregorian. */
const FOREIGN_LOCALE = /-(?!0?[01]?0[01]\w{4}$|0?[01]\w{4}$)[\da-f]{5,8}$|,/i;

export class NumberText {
  readonly #locale: DisplayLocale;
  readonly #is1904: boolean;
  readonly #renderers: readonly Renderer[];
  readonly #textCode: string | undefined;

  constructor(code: string, locale: DisplayLocale, is1904 = false) {
    this.#locale = locale;
    this.#is1904 = is1904;
    const { numbers, text } = sectionsOf(numfmt.tokenize(code.length > CODE_CHARS_MAX ? '@' : code || 'General'));
    this.#renderers = numbers.map((section) => ({ ...section, ...this.#rendererOf(section.tokens) }));
    const textCode = text && `;;;${text.map(({ raw }) => raw).join('')}`;
    this.#textCode = textCode !== undefined && numfmt.isValidFormat(textCode) ? textCode : undefined;
  }

  /**
   * A negative number gets a minus sign, unless its section marks it in another way than by colour.
   * @returns `undefined` if the format is unknown or has no true text for this number.
   */
  ofNumber(number: number): string | undefined {
    const section = this.#renderers.find(({ accepts }) => accepts(number));
    const size = Math.abs(number);
    if (section === undefined || (number < 0 && !section.isNegative && size >= section.signedBelow)) return undefined;
    // Spaces around a number only align it.
    const text = section.render(size)?.trim();
    return text === undefined || number >= 0 || section.marksSign || section.isZero(size, text) ? text : `-${text}`;
  }

  ofText(text: string): string {
    return this.#textCode === undefined ? text : this.#format(this.#textCode, text);
  }

  #rendererOf(tokens: Tokens): Omit<Renderer, keyof Section> {
    const isTime = hasToken(tokens, numfmt.TOKEN_DATETIME, numfmt.TOKEN_DURATION);
    const code = tokens.map((token) => (isTime ? this.#timeCode(token, tokens) : withoutLocale(token))).join('');
    if (!isSupported(tokens, code, isTime)) return { signedBelow: 0, render: () => undefined, isZero: () => false };
    if (!isTime) {
      const render = this.#numberRenderer(tokens, code);
      const zero = render(0).trim();
      return { signedBelow: Infinity, render, isZero: (_, text) => text === zero };
    }
    return this.#timeRenderer(tokens, code);
  }

  #timeCode({ type, raw }: Token, tokens: Tokens): string {
    const isSeparator = type === numfmt.TOKEN_SLASH && !hasToken(tokens, numfmt.TOKEN_LOCALE, numfmt.TOKEN_DURATION);
    return isSeparator ? `"${this.#locale.dateSeparator}"` : raw;
  }

  #numberRenderer(tokens: Tokens, code: string): (size: number) => string {
    if (code === '') return () => '';
    if (!hasToken(tokens, numfmt.TOKEN_GENERAL)) return this.#digitsRenderer(tokens);
    const around = tokens.map((token) => (token.type === numfmt.TOKEN_GENERAL ? '@' : withoutLocale(token))).join('');
    if (around === '@') return (size) => plainNumber(size, this.#locale);
    return (size) => this.#format(around, plainNumber(size, this.#locale));
  }

  /** As in LibreOffice, a decimal mark needs a decimal, and a zero before an exponent has one digit. */
  #digitsRenderer(tokens: Tokens): (size: number) => string {
    const isScientific = hasToken(tokens, numfmt.TOKEN_EXP);
    const last = tokens.findLastIndex(({ type }) => DIGITS.includes(type));
    const mayLackDecimals = tokens[last]?.type === numfmt.TOKEN_HASH && hasToken(tokens, numfmt.TOKEN_POINT);
    const parts = tokens.map(withoutLocale);
    const end = last + (tokens[last + 1]?.type === numfmt.TOKEN_SCALE ? 2 : 1);
    const code = mayLackDecimals ? parts.toSpliced(end, 0, `"${DIGITS_END}"`).join('') : parts.join('');
    const zeroCode = isScientific ? code.replace(/^#+(?=0)/, '') : code;
    const looseMark = new RegExp(`[${this.#locale.decimalMark}]?${DIGITS_END}`);
    return (size) => this.#format(size === 0 ? zeroCode : code, size).replace(looseMark, '');
  }

  /** As in LibreOffice, a duration is rounded, and a clock shows the second that has begun. */
  #timeRenderer(tokens: Tokens, code: string): Omit<Renderer, keyof Section> {
    const { year, month, day, hours, seconds } = numfmt.getFormatDateInfo(code);
    const isDuration = hasToken(tokens, numfmt.TOKEN_DURATION);
    // numfmt reports a month for `mm:ss`.
    const hasDate = !isDuration && (year || day || (month && !seconds));
    const isWeekday = tokens.every(({ type, raw }) => type !== numfmt.TOKEN_DATETIME || /^(?:ddd|aaa)/i.test(raw));
    const stepMs = 1_000 / 10 ** Math.min(3, tokens.filter(({ type }) => type === numfmt.TOKEN_ZERO).length);
    const shownMs = (size: number): number => {
      const roundedMs = Math.round((size * DAY_MS) / stepMs) * stepMs;
      const isMidnight = hasDate && hours && roundedMs % DAY_MS === 0;
      const lastMs = Math.floor(Math.round(size * DAY_MS) / 1_000) * 1_000 + 1_000 - stepMs;
      return isDuration || isMidnight ? roundedMs : Math.min(roundedMs, lastMs);
    };
    const render = (size: number): string | undefined => {
      const serial = shownMs(size) / DAY_MS + (hasDate && this.#is1904 ? DAYS_TO_1904 : 0);
      // Without a year, such a number is more likely a count of days than a date.
      if (hasDate && !isWeekday && serial < CALENDAR_START) return year ? undefined : plainNumber(size, this.#locale);
      return serial < CALENDAR_END ? this.#format(code, serial) : undefined;
    };
    const signedBelow = isDuration ? Infinity : hasDate || hasToken(tokens, numfmt.TOKEN_AMPM) ? 0 : 1;
    return { signedBelow, render, isZero: (size) => shownMs(size) === 0 };
  }

  #format(code: string, value: number | string): string {
    return numfmt.format(code, value, { locale: this.#locale.id, throws: false });
  }
}

/** Shows all digits. numfmt's `General` fits a number into 11 characters, so a copied barcode would lose digits. */
export function plainNumber(number: number, { decimalMark }: DisplayLocale): string {
  const rounded = Number.isSafeInteger(number) ? number : Number(number.toPrecision(PRECISION));
  const size = Math.abs(rounded);
  const isTiny = size < TINY && Number(rounded.toFixed(PRECISION)) !== rounded;
  const isHuge = size >= 10 ** PRECISION && !Number.isSafeInteger(rounded);
  return (isTiny || isHuge ? rounded.toExponential() : String(rounded))
    .replace(/e([-+])(\d+)/, (_, sign: string, digits: string) => `E${sign}${digits.padStart(2, '0')}`)
    .replace('.', decimalMark);
}

/** Keeps only the currency of `[$€-407]`. Its locale would replace the reader's separators. */
function withoutLocale({ type, value, raw }: Token): string {
  return type === numfmt.TOKEN_LOCALE ? `[$${value.replace(/-.*/s, '')}]` : raw;
}

function isSupported(tokens: Tokens, code: string, isTime: boolean): boolean {
  const isNumber = !isTime && hasToken(tokens, ...DIGITS);
  const isUnsupported = ({ type, raw, value }: Token): boolean => {
    if (type === numfmt.TOKEN_LOCALE) return isTime && FOREIGN_LOCALE.test(value);
    // Outside a number, an unquoted letter may be another program's code, such as `WW` for the week.
    if (type === numfmt.TOKEN_CHAR) return !isNumber && /[a-z]/i.test(raw) && raw !== 'T';
    return UNSUPPORTED.test(raw) && !raw.startsWith('E');
  };
  const points = tokens.filter(({ type }) => type === numfmt.TOKEN_POINT).length;
  return numfmt.isValidFormat(code) && !tokens.some(isUnsupported) && (isTime || points < 2);
}
