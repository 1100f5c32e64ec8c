/** A number keeps its JSON spelling, such as `1.50` or `2e3`. */
import type { ColumnSpec } from '../../../contract/data/tables.ts';
import { parseExactAmount, numberOf, readAmount, decimalMarkIn } from '../../merge/amounts.ts';
import { amountOf, decimalMarkOf, LEADING_ZERO, unitIn } from '../amounts.ts';
import { decimalsOf, signIn, symbolOf } from '../currencies.ts';
import type { ColumnKind, Declared, Notation, ValueType, SheetFormat } from '../kind.ts';
import { t } from '../messages.ts';
import { systemNotation } from '../notation.ts';

const JSON_NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/;
const PLAIN_DECIMAL = /^-?\d+(?:\.\d+)?$/;
/** Digits with separators. A leading zero marks a code, not a number. */
const GROUPED = /^[-+\u2212]?(?!0\d)\d(?:[\d.,'’\s]*\d)?$/;

export const numberKind: ColumnKind<'number'> = {
  name: 'number',
  label: () => t('numberLabel'),
  recognizes: (value) => typeof value === 'number',
  isString: false,
  initial: () => '0',
  parse: (input) => (JSON_NUMBER.test(input.trim()) ? input.trim() : undefined),
  mistyped: {
    pattern: /^[-+]?[\d.,\s]+$/,
    message: (input) => t(input === '' ? 'numberMissing' : /^-?\d+,\d+$/.test(input) ? 'numberComma' : 'numberInvalid'),
  },
  format: (text) => text,
  sortRank: 10,
  sortKey: Number,
  filter: 'numbers',
  control: 'line',
  fromClipboard(cell, { decimalMark, isFormatted }) {
    const isLocalized = GROUPED.test(cell) && (isFormatted || !PLAIN_DECIMAL.test(cell));
    const amount = isLocalized ? readAmount(cell, decimalMark) : undefined;
    return amount?.isExact === true ? amount.value.toFixed(amount.decimals) : undefined;
  },
  // A German spreadsheet would read 3.5 as a date.
  toClipboard: (text, { decimalMark }) => (PLAIN_DECIMAL.test(text) ? text.replace('.', decimalMark) : text),
  toCell(text) {
    const number = Number(text);
    // A double would lose digits of a long integer.
    return Number.isInteger(number) && !Number.isSafeInteger(number) ? text : number;
  },
  matchesCell: (cell, text, { isTyped, decimalMark }) =>
    typeof cell === 'number' || (!isTyped && numberOf(text, decimalMark) !== undefined),
  fromCell: (cell, text, { decimalMark }) => (typeof cell === 'number' ? cell : parseExactAmount(text, decimalMark)),
};

/** The defaults of the kinds that store a number. */
export const NUMERIC: Omit<Declared<number>, 'icon'> = {
  base: 'number',
  combination: 'none',
  sheetFormat: ({ decimals }) => amountSheetFormat(decimals),
  converter(spec, texts) {
    const mark = decimalMarkOf(texts, spec.currency) ?? decimalMarkIn(texts);
    const units = new Set(texts.map(unitIn).filter((unit) => unit !== ''));
    // Dropping a unit must not make different amounts look alike, and `50%` could mean 50 or 0.5.
    const canDrop = (unit: string): boolean => this.acceptsUnit?.(unit, spec) ?? (units.size === 1 && unit !== '%');
    return (text) => {
      const unit = unitIn(text);
      if (LEADING_ZERO.test(text) || (unit !== '' && !canDrop(unit))) return undefined;
      const isAsShown = mark === undefined || readAmount(text, mark)?.shown === amountOf(text, mark);
      return isAsShown ? parseExactAmount(text, mark) : undefined;
    };
  },
  type: numberType,
};

export const declaredNumber: Declared<number> = {
  ...NUMERIC,
  icon: 'M4 9h16M4 15h16M10 3 8 21M16 3l-2 18',
  traits: ['timestamp'],
};

/** A number that the table changes by additions, which all count if they are made apart. */
export const declaredCount: Declared<number> = {
  ...NUMERIC,
  icon: 'M12 3v14M5 10h14M5 21h14',
  width: { controlsPx: 56 },
  combination: 'sum',
  type: (spec) => ({ ...numberType(spec), blank: '0' }),
};

export function numberType(spec: ColumnSpec): ValueType<number> {
  return {
    fits: (value): value is number => typeof value === 'number',
    misfit: () => t('notNumber'),
    format: numberFormat({ decimals: spec.decimals }),
    parse: parseNumberAsJson,
    toInput: (value, { decimalMark }, written = String(value)) => written.replace('.', decimalMark),
    sortKey: (value) => value,
    toCell: (value) => value,
    control: 'line',
  };
}

/** The most decimals that `Intl` shows in every engine. */
const DECIMALS_MAX = 20;
export const CURRENCY_CODE = /^[A-Z]{3}$/;
const formats = new Map<string, Intl.NumberFormat>();

/** Formats in the system's locale. Without settings, the digits are not grouped, because the number may be a year. */
export function numberFormat({
  decimals,
  currency = '',
}: {
  readonly decimals?: number | undefined;
  readonly currency?: string | undefined;
}): (value: number) => string {
  const isMoney = CURRENCY_CODE.test(currency);
  if (decimals === undefined && !isMoney) return (value) => String(value).replace('.', systemNotation().decimalMark);
  const digits = decimals === undefined ? undefined : Math.max(0, Math.min(DECIMALS_MAX, decimals));
  const id = `${digits}${currency}`;
  const format =
    formats.get(id) ??
    new Intl.NumberFormat(undefined, {
      ...(isMoney && { style: 'currency', currency }),
      minimumFractionDigits: digits,
      maximumFractionDigits: digits,
      signDisplay: 'negative',
    });
  formats.set(id, format);
  return (value) => format.format(value);
}

export function amountSheetFormat(declared: number | undefined, currency?: string): SheetFormat | undefined {
  const decimals = declared ?? (currency === undefined ? undefined : decimalsOf(currency));
  if (decimals === undefined) return undefined;
  const digits = `#,##${(0).toFixed(decimals)}`;
  if (currency === undefined) return { decimals, code: digits };
  const symbol = symbolOf(currency);
  return { decimals, currency, code: symbol === undefined ? `${digits}\\ [$${currency}]` : `"${symbol}"${digits}` };
}

/** The notation decides only if the text has two readings, as `1.500` has. Trailing zeros are kept. */
export function parseNumberAsJson(input: string, { decimalMark }: Notation): string | undefined {
  // Storing only the number would lose the currency or unit.
  if (signIn(input) !== undefined) return undefined;
  const local = readAmount(input, decimalMark);
  const json = local === undefined || decimalMark === '.' ? input : input.replace(',', '.');
  if (JSON_NUMBER.test(json) && (local === undefined || local.value === Number(json)))
    return Number.isFinite(Number(json)) ? json : undefined;
  const amount = local ?? readAmount(input, decimalMark === '.' ? ',' : '.');
  if (amount?.isExact !== true) return undefined;
  const padded = amount.value.toFixed(Math.min(DECIMALS_MAX, amount.decimals));
  return Number(padded) === amount.value ? padded : String(amount.value);
}
