/** A workbook stores dates, times and codes as numbers. Only the number format of a cell tells them apart (ECMA-376, part 1, 18.8.30). */
import * as numfmt from 'numfmt';
import type { AmountFormat, UnitFormat } from '../sheet.ts';
import { isMagnitude, signedText, wordsIn } from '../columns/units.ts';
import type { TimeFormat } from '../workbook/dates.ts';
import type { Cell } from '../../../shared/fields/cell.ts';
import { currencyInLocale, currencyOf, signIn } from '../../../shared/fields/currencies.ts';
import type { GridCell } from '../workbook/grid.ts';
import { DisplayLocale } from '../workbook/display-locale.ts';
import { DIGITS, LITERALS, sectionsOf, type Tokens } from '../workbook/format-sections.ts';
import { CODE_CHARS_MAX, NumberText } from '../workbook/number-text.ts';
import type { Package } from '../workbook/package.ts';

/** A code with leading zeros, such as `"D-"00000`. */
export interface CodeFormat {
  readonly kind: 'code';
  /** Its literal text, with `null` for each digit. */
  readonly pattern: readonly (string | null)[];
}

/** A format under which a cell stays a number. */
interface NumericFormat {
  readonly kind: 'amount';
  readonly amount?: AmountFormat | undefined;
  readonly unit?: UnitFormat | undefined;
  /** A format with optional digits that can add a leading zero, such as `0#" "##`. */
  readonly mask?: NumberText;
  /** The format, if it can display a sign or word. It applies if there is no `unit`. */
  readonly signed?: NumberText | undefined;
  /** The displayed digits are not the stored ones, as in `10%` or `2M`. */
  readonly isScaled?: true;
}

export interface DeclaredFormat {
  readonly id: number;
  /** `undefined` for a built-in format. */
  readonly customCode: string | undefined;
}

/** `undefined` for a plain number. */
export type NumberFormat = TimeFormat | CodeFormat | NumericFormat | undefined;

/** Built-in formats of East Asian and Thai locales, whose codes depend on the locale. */
const LOCALE_DATES: readonly number[] = [
  27, 28, 29, 30, 31, 34, 35, 36, 50, 51, 52, 53, 54, 55, 56, 57, 58, 71, 72, 73, 74, 77, 81,
];
const LOCALE_TIMES: readonly number[] = [32, 33, 75, 76, 78, 80];
const THAI_DURATION = 79;
/** The common formats that the Thai ones for numbers repeat. */
const THAI_NUMBERS: Readonly<Record<number, number>> = { 59: 1, 60: 2, 61: 3, 62: 4, 67: 9, 68: 10, 69: 12, 70: 13 };
/** LibreOffice's codes for the week, the quarter and the weekday. */
const LIBREOFFICE_DATE_CODES = /WW|QQ?|N{2,4}/g;
/** LibreOffice's modifiers for numerals and calendars. They change only how a value is shown. */
const LIBREOFFICE_MODIFIERS = /\[(?:NatNum|~)[^[\]]*\]/gi;
/** Later built-in formats belong to East Asian and Thai locales. */
const COMMON_ID_MAX = 49;
/** Imported text has the same separators on every device. */
const IMPORT_LOCALE = new DisplayLocale('en-US');

const NOT_AMOUNTS: readonly string[] = [numfmt.TOKEN_PERCENT, numfmt.TOKEN_EXP];
const DECIMALS_MAX = 15;

/** The number format of each cell style, indexed by a cell's `s` attribute. */
export async function readDeclaredFormats(archive: Package, part: string): Promise<readonly DeclaredFormat[]> {
  const codes = new Map<number, string>();
  const ids: number[] = [];
  await archive.parse(part, {
    open(name, { numFmtId, formatCode = '' }, parent) {
      if (name === 'numFmt' && parent === 'numFmts') codes.set(Number(numFmtId), formatCode);
      if (name === 'xf' && parent === 'cellXfs') ids.push(Number(numFmtId));
    },
  });
  return ids.map((id) => ({ id, customCode: codes.get(id) }));
}

/** Styles with the same format get the same object. */
export function numberFormatsOf(declared: readonly DeclaredFormat[]): readonly NumberFormat[] {
  const distinct = new Map(declared.map((format) => [format.id, format]));
  const formats = new Map([...distinct].map(([id, format]) => [id, formatOf(format)]));
  return declared.map(({ id }) => formats.get(id));
}

/** `undefined` if the id is unassigned, or if its code depends on the system of whoever saved the file. */
export function builtInCode(id: number, locale?: string): string | undefined {
  const common = THAI_NUMBERS[id] ?? id;
  const isCommon = common <= COMMON_ID_MAX && !LOCALE_DATES.includes(id) && !LOCALE_TIMES.includes(id);
  return isCommon ? numfmt.getFormatFromId(common, locale) : undefined;
}

/** Digits fill the pattern from its end; surplus digits go to its first place. */
export function formatCode(digits: string, { pattern }: CodeFormat): string {
  const places = pattern.filter((part) => part === null).length;
  const padded = digits.padStart(places, '0');
  const surplus = padded.length - places + 1;
  const filling = [padded.slice(0, surplus), ...padded.slice(surplus)].values();
  return pattern.map((part) => part ?? filling.next().value).join('');
}

/** @param shown The cell's text, if the file stores it. Its leading zeros may be missing from the saved format. */
export function describeNumber(
  value: Cell,
  format: NumberFormat,
  shown?: string,
): Pick<GridCell, 'amountFormat' | 'display'> {
  if (format?.kind !== 'amount' || typeof value !== 'number') return { amountFormat: undefined, display: undefined };
  const { amount, unit, mask, signed, isScaled } = format;
  const display = unit ?? signedText(signed?.ofNumber(value) ?? shown ?? '', value);
  if (amount !== undefined || unit?.after || isScaled || value <= 0) return { amountFormat: amount, display };
  const text = shown?.trim() ?? mask?.ofNumber(value) ?? '';
  const isPadded = /^0+(\d+)$/.exec(text.replace(/\D/g, ''))?.[1] === String(value);
  return { amountFormat: undefined, display: isPadded ? text : display };
}

function formatOf({ id, customCode }: DeclaredFormat): NumberFormat {
  if (customCode === undefined && LOCALE_DATES.includes(id)) return { kind: 'date' };
  if (customCode === undefined && LOCALE_TIMES.includes(id)) return { kind: 'time' };
  if (customCode === undefined && id === THAI_DURATION) return { kind: 'duration' };
  const code = customCode?.replace(LIBREOFFICE_MODIFIERS, '') ?? builtInCode(id) ?? 'General';
  return formatOfCode(code, customCode !== undefined);
}

/** @param isCustom The workbook spells out the code, so its currency is known. */
export function formatOfCode(code: string, isCustom: boolean): NumberFormat {
  if (code.length > CODE_CHARS_MAX) return undefined;
  const { type } = numfmt.getFormatInfo(code.replace(LIBREOFFICE_DATE_CODES, 'd'));
  if (type === 'error') return undefined;
  const tokens = numfmt.tokenize(code);
  const has = (wanted: string): boolean => tokens.some((token) => token.type === wanted);
  if (type !== 'date' && type !== 'datetime' && type !== 'time')
    return codeFormat(tokens) ?? numericFormat(code, tokens, isCustom);
  return {
    kind: has(numfmt.TOKEN_DURATION) ? 'duration' : type === 'time' ? 'time' : 'date',
    showsFractions: has(numfmt.TOKEN_ZERO),
  };
}

/** A format is a code if its first section has only literals and at least two zeros, unless it is a quantity such as `00" kg"`. */
function codeFormat(tokens: Tokens): CodeFormat | undefined {
  const pattern: (string | null)[] = [];
  for (const { type, value } of tokens) {
    if (type === numfmt.TOKEN_BREAK) break;
    if (type === numfmt.TOKEN_ZERO) pattern.push(null);
    else if (LITERALS.includes(type)) pattern.push(String(value));
    else if (type !== numfmt.TOKEN_LOCALE || !String(value).startsWith('-')) return undefined;
  }
  const end = pattern.lastIndexOf(null) + 1;
  const isQuantity = pattern.slice(0, end).join('') === '' && pattern.slice(end).join('').trim() !== '';
  return pattern.filter((part) => part === null).length > 1 && !isQuantity ? { kind: 'code', pattern } : undefined;
}

/**
 * The fixed decimals, the currency and the unit in a format's first section.
 * @param isCustom The currency of a built-in format is that of the reader's system, so it is unknown.
 */
function numericFormat(code: string, all: Tokens, isCustom: boolean): NumberFormat {
  const tokens = firstSection(all);
  const hasSign = all.some(
    (token) => token.type === numfmt.TOKEN_PERCENT || (isCustom && wordsIn(literalOf(token) ?? '').length > 0),
  );
  const signed = hasSign ? new NumberText(code, IMPORT_LOCALE) : undefined;
  const scaled = { kind: 'amount', signed, isScaled: true } as const;
  if (tokens.some(({ type }) => NOT_AMOUNTS.includes(type))) return scaled;
  const unit = isCustom ? signedUnitFormat(all) : undefined;
  // The decimals of a scaled number are not those of the stored one.
  if (thousandsIn(tokens) > 0) return unit === undefined ? scaled : { kind: 'amount', unit };
  const decimals = fixedDecimals(tokens);
  const sign = isCustom ? signIn(tokens.map((token) => literalOf(token) ?? ' ').join('')) : undefined;
  const currency = unit?.currency ?? (sign && currencyOf(sign));
  const amount = { ...(decimals > 0 && decimals <= DECIMALS_MAX && { decimals }), ...(currency && { currency }) };
  if (Object.keys(amount).length > 0) return { kind: 'amount', amount, unit, signed };
  return { kind: 'amount', unit, signed, ...(isMask(tokens) && { mask: new NumberText(code, IMPORT_LOCALE) }) };
}

function firstSection(tokens: Tokens): Tokens {
  const end = tokens.findIndex(({ type }) => type === numfmt.TOKEN_BREAK);
  return end < 0 ? tokens : tokens.slice(0, end);
}

function fixedDecimals(tokens: Tokens): number {
  const point = tokens.findIndex(({ type }) => type === numfmt.TOKEN_POINT);
  const fraction = point < 0 ? [] : tokens.slice(point + 1).map(({ type }) => type);
  const isFixed = !fraction.includes(numfmt.TOKEN_HASH) && !fraction.includes(numfmt.TOKEN_QMARK);
  return isFixed ? fraction.filter((type) => type === numfmt.TOKEN_ZERO).length : 0;
}

function thousandsIn(tokens: Tokens): number {
  return tokens.reduce((sum, { type, raw }) => sum + (type === numfmt.TOKEN_SCALE ? raw.length : 0), 0);
}

/** The second section formats negative numbers, unless the format has conditions. */
function signedUnitFormat(all: Tokens): UnitFormat | undefined {
  const first = firstSection(all);
  const shown = unitFormat(first);
  if (shown === undefined) return undefined;
  const unit = { ...shown, before: shown.before.replace(/^[\s+-]+/, '') };
  const [, section] = sectionsOf(all).numbers;
  if (section?.marksSign !== true || all.some(({ type }) => type === numfmt.TOKEN_CONDITION)) return unit;
  const negative = unitFormat(section.tokens);
  return negative === undefined ? unit : { ...unit, negative };
}

function unitFormat(tokens: Tokens): UnitFormat | undefined {
  const textOf = (part: Tokens): string => part.map((token) => literalOf(token) ?? '').join('');
  const first = tokens.findIndex(isDigit);
  const before = textOf(tokens.slice(0, first)).trimStart();
  const after = textOf(tokens.slice(tokens.findLastIndex(isDigit) + 1)).trimEnd();
  // Under a condition, the other sections may have other units.
  const isConditional = tokens.some(({ type }) => type === numfmt.TOKEN_CONDITION);
  if (first < 0 || !(isConditional ? /\p{Sc}/u : /[\p{L}\p{Sc}]/u).test(before + after)) return undefined;
  const thousands = thousandsIn(tokens);
  if (isMagnitude((before + after).trim(), thousands)) return undefined;
  const decimals = Math.min(fixedDecimals(tokens), DECIMALS_MAX);
  const [currency] = tokens.flatMap(({ type, value }) => {
    const [symbol = '', ...locale] = String(value).split('-');
    return type === numfmt.TOKEN_LOCALE ? (currencyInLocale(symbol, locale.at(-1) ?? '') ?? []) : [];
  });
  return {
    before,
    after,
    decimals,
    thousands,
    currency,
    isGrouped: tokens.some(({ type }) => type === numfmt.TOKEN_GROUP),
  };
}

/** Whether an integer format without grouping has a zero before its last digit. */
function isMask(tokens: Tokens): boolean {
  return (
    !tokens.some(({ type }) => type === numfmt.TOKEN_POINT || type === numfmt.TOKEN_GROUP) &&
    tokens
      .slice(0, tokens.findLastIndex(isDigit))
      .some((token) => token.type === numfmt.TOKEN_ZERO || literalOf(token)?.includes('0') === true)
  );
}

function isDigit({ type }: Tokens[number]): boolean {
  return DIGITS.includes(type);
}

function literalOf({ type, value }: Tokens[number]): string | undefined {
  if (type === numfmt.TOKEN_LOCALE) return String(value).replace(/-.*/s, '');
  return LITERALS.includes(type) ? String(value) : undefined;
}
