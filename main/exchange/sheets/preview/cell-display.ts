/** Applies the number formats of an XLSX file, which stores no displayed text. */
import * as numfmt from 'numfmt';
import { cellToText } from '../../../shared/fields/cell.ts';
import type { CellContext, WorksheetCell } from '../xlsx/cells.ts';
import { codeOf, type DeclaredFormat } from '../xlsx/number-formats.ts';

/** The built-in formats that follow the system's short date. */
const SHORT_DATE_ID = 14;
const SHORT_DATE_TIME_ID = 22;
/** The days from the start of the 1900 date system to that of the 1904 system. */
const DAYS_TO_1904 = 1_462;
const UNIX_EPOCH_SERIAL = 25_569;
const DAY_MS = 86_400_000;
/** The precision of spreadsheets. */
const DIGITS = 15;
/** A smaller number with many digits is shown with an exponent. */
const TINY = 1e-4;

interface Style {
  /** `undefined` for `General`, and for a code that is invalid. */
  readonly code: string | undefined;
  readonly isDate: boolean;
}

export class CellDisplay {
  readonly #context: CellContext;
  readonly #locale: string;
  readonly #decimalMark: string;
  readonly #styles = new Map<number, Style>();

  constructor(context: CellContext, locale: string) {
    this.#context = context;
    this.#locale = numfmt.getLocale(locale) ? locale : 'en-US';
    this.#decimalMark = numfmt.getLocale(this.#locale)?.decimal ?? '.';
  }

  of({ type, style, stored, text, value }: WorksheetCell): readonly [text: string, isNumber: boolean] {
    const { code, isDate } = this.#styleOf(style);
    if (text !== undefined) return [code?.includes('@') === true ? this.#format(code, text) : text, false];
    if (typeof value === 'boolean') return [String(value).toUpperCase(), false];
    const number = type === 'd' ? serialOf(stored, code) : type === 'n' && stored !== '' ? Number(stored) : NaN;
    if (!Number.isFinite(number)) return [cellToText(value), type === 'd'];
    if (code === undefined || code === '@') return [this.#general(number), true];
    const offset = isDate && type === 'n' && this.#context.is1904 ? DAYS_TO_1904 : 0;
    // Spaces around a number only align it.
    return [this.#format(code, number + offset).trim(), true];
  }

  #format(code: string, value: number | string): string {
    return numfmt.format(code, value, { locale: this.#locale, throws: false });
  }

  /** Shows all digits. numfmt's `General` fits a number into 11 characters, so a copied barcode would lose digits. */
  #general(number: number): string {
    const rounded = Number.isSafeInteger(number) ? number : Number(number.toPrecision(DIGITS));
    const size = Math.abs(rounded);
    const isTiny = size < TINY && Number(rounded.toFixed(DIGITS)) !== rounded;
    const isHuge = size >= 10 ** DIGITS && !Number.isSafeInteger(rounded);
    return (isTiny || isHuge ? rounded.toExponential() : String(rounded))
      .replace(/e([-+])(\d+)/, (_, sign: string, digits: string) => `E${sign}${digits.padStart(2, '0')}`)
      .replace('.', this.#decimalMark);
  }

  #styleOf(index: number): Style {
    let style = this.#styles.get(index);
    if (style === undefined) {
      const code = this.#codeOf(this.#context.declaredFormats[index]);
      const isUsable = !/^(?:general)?$/i.test(code) && numfmt.isValidFormat(code);
      style = { code: isUsable ? code : undefined, isDate: this.#context.formats[index]?.kind === 'date' };
      this.#styles.set(index, style);
    }
    return style;
  }

  #codeOf(format: DeclaredFormat | undefined): string {
    if (format === undefined) return '';
    if (format.customCode === undefined && format.id === SHORT_DATE_ID) return shortDateCode(this.#locale);
    if (format.customCode === undefined && format.id === SHORT_DATE_TIME_ID)
      return `${shortDateCode(this.#locale)} h:mm`;
    return codeOf(format);
  }
}

/** The serial number of an ISO 8601 date, if a format can display it. */
function serialOf(iso: string, code: string | undefined): number {
  return code === undefined ? NaN : UNIX_EPOCH_SERIAL + Date.parse(/T[\d:.]+$/.test(iso) ? `${iso}Z` : iso) / DAY_MS;
}

function shortDateCode(locale: string): string {
  const [tag] = /^[a-z]{2,3}(?:-[A-Z]{2}\b)?/.exec(locale) ?? ['en-US'];
  const options = { dateStyle: 'short', calendar: 'gregory', numberingSystem: 'latn', timeZone: 'UTC' } as const;
  return new Intl.DateTimeFormat(tag, options)
    .formatToParts(0)
    .map(({ type, value }) => {
      if (type === 'year') return 'yyyy';
      return type === 'day' || type === 'month' ? type.charAt(0).repeat(value.length) : `"${value}"`;
    })
    .join('');
}
