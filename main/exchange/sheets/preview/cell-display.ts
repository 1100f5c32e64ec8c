/** The displayed text of a workbook's cells. Where a format is unknown, it is the plain value. */
import * as numfmt from 'numfmt';
import { cellToText, type Cell } from '../../../shared/fields/cell.ts';
import type { CellRun } from '../ods/tables.ts';
import { SYSTEM_CURRENCY, type DataFormat } from '../ods/styles.ts';
import { fromSerial, serialOf } from '../workbook/dates.ts';
import { DisplayLocale } from '../workbook/display-locale.ts';
import { NumberText, plainNumber } from '../workbook/number-text.ts';
import type { CellContext, WorksheetCell } from '../xlsx/cells.ts';
import { builtInCode, type DeclaredFormat } from '../xlsx/number-formats.ts';

type Display = readonly [text: string, isNumber: boolean];

/** The built-in formats that follow the system's short date. */
const SHORT_DATE_ID = 14;
const SHORT_DATE_TIME_ID = 22;
/** Each program fills these built-in formats with the currency of its own system. */
const CURRENCY_IDS: readonly number[] = [5, 6, 7, 8, 42, 44];
const TEMPORAL_KINDS: readonly unknown[] = ['date', 'time', 'duration'];
const CURRENCY_SYMBOL = /\p{L}{0,3}\p{Sc}|\p{L}{1,4}\.?/u;
const NUMERIC_DATE = /^(d{1,2}|m{1,2}|y+)"[^"]+"(d{1,2}|m{1,2})"[^"]+"(d{1,2}|y+)$/;

export class XlsxDisplay {
  readonly #context: CellContext;
  readonly #locale: DisplayLocale;
  /** By the id of the format. */
  readonly #formats = new Map<number, NumberText>();

  constructor(context: CellContext, locale: string) {
    this.#context = context;
    this.#locale = new DisplayLocale(locale);
  }

  of({ type, style, stored, text, value }: WorksheetCell): Display {
    const format = this.#formatOf(this.#context.declaredFormats[style] ?? { id: 0, customCode: undefined });
    if (text !== undefined) return [format.ofText(text), false];
    if (typeof value === 'boolean') return [String(value).toUpperCase(), false];
    if (type === 'd') {
      const serial = serialOf(stored, this.#context.is1904);
      const isFormatted = Number.isFinite(serial) && TEMPORAL_KINDS.includes(this.#context.formats[style]?.kind);
      return [(isFormatted ? format.ofNumber(serial) : undefined) ?? cellToText(value), true];
    }
    const number = type === 'n' && stored !== '' ? Number(stored) : NaN;
    if (!Number.isFinite(number)) return [cellToText(value), false];
    const isTime = this.#context.formats[style]?.kind === 'time';
    return [format.ofNumber(number) ?? plainText(isTime ? withWholeDays(value, number) : value, this.#locale), true];
  }

  #formatOf({ id, customCode }: DeclaredFormat): NumberText {
    let format = this.#formats.get(id);
    if (format === undefined) {
      format = new NumberText(customCode ?? this.#builtInCode(id), this.#locale, this.#context.is1904);
      this.#formats.set(id, format);
    }
    return format;
  }

  /** Under `@`, a number is shown as its plain value. */
  #builtInCode(id: number): string {
    if (id === SHORT_DATE_ID) return this.#locale.shortDateCode();
    if (id === SHORT_DATE_TIME_ID) return `${this.#locale.shortDateCode()} ${builtInCode(20, this.#locale.id)}`;
    if (CURRENCY_IDS.includes(id) && numfmt.getLocale(this.#locale.id)?.currency !== '$') return '@';
    return builtInCode(id, this.#locale.id) ?? '@';
  }
}

export class OdsDisplay {
  readonly #locale: DisplayLocale;
  readonly #formats = new Map<string, NumberText>();

  constructor(locale: string) {
    this.#locale = new DisplayLocale(locale);
  }

  /** The file's own text of a number has the separators of whoever saved it, and may lack the sign. */
  of({ value, shown, number }: CellRun): Display {
    if (number === undefined && typeof value === 'boolean') return [String(value).toUpperCase(), false];
    if (number === undefined || typeof value === 'boolean') return [shown ?? cellToText(value), number !== undefined];
    const { serial, format, isTime } = number;
    const keepsText = format?.hasOwnLanguage === true || (format?.isMask === true && serial > 0);
    if (keepsText && shown !== undefined) return [shown.trim(), true];
    const isFormatted = Number.isFinite(serial) && format?.hasOwnLanguage === false;
    const text = isFormatted ? this.#formatOf(format, shown).ofNumber(serial) : undefined;
    return [text ?? plainText(isTime ? withWholeDays(value, serial) : value, this.#locale), true];
  }

  #formatOf({ code, hasLocalOrder }: DataFormat, shown = ''): NumberText {
    const symbol = code.includes(SYSTEM_CURRENCY) ? (CURRENCY_SYMBOL.exec(shown)?.[0] ?? '') : '';
    const id = `${hasLocalOrder} ${symbol} ${code}`;
    let text = this.#formats.get(id);
    if (text === undefined) {
      const ordered = hasLocalOrder ? this.#inLocalOrder(code) : code;
      text = new NumberText(ordered.split(SYSTEM_CURRENCY).join(`[$${symbol}]`), this.#locale);
      this.#formats.set(id, text);
    }
    return text;
  }

  /** The reader's way to write names and hours is unknown. Under `@`, such a date is shown as its plain value. */
  #inLocalOrder(code: string): string {
    const [, ...parts] = NUMERIC_DATE.exec(code) ?? [];
    const [day, month, year] = ['d', 'm', 'y'].map((letter) => parts.find((part) => part.startsWith(letter)));
    return day && month && year ? this.#locale.shortDateCode({ day, month, year }) : '@';
  }
}

/** The import reads a time of day without its whole days. */
function withWholeDays(value: Cell, serial: number): Cell {
  const isClock = typeof value === 'string' && Number.isFinite(serial);
  return isClock ? fromSerial(serial, { kind: 'duration', showsFractions: true }, false) : value;
}

function plainText(value: Cell, locale: DisplayLocale): string {
  return typeof value === 'number' ? plainNumber(value, locale) : cellToText(value);
}
