/** Names the cell that keeps a column of numbers or dates as text, or whose reading rests on an assumption. */
import type { ColumnSpec } from '../../../contract/index.ts';
import type { Phrase } from '../../../contract/phrase.ts';
import type { SheetWarning } from '../../../contract/exchange/sheet-report.ts';
import { formerNames, hasChoices } from '../../../shared/columns/choices.ts';
import { decimalMarkOf } from '../../../shared/fields/amounts.ts';
import { CalendarDate, cellToText, isEmpty, type Cell } from '../../../shared/fields/cell.ts';
import { baseOf } from '../../../shared/fields/column-types.ts';
import { currencyOf, isSignOf, possibleCurrencies, signIn } from '../../../shared/fields/currencies.ts';
import { columnKindNamed } from '../../../shared/fields/kinds.ts';
import { choiceNamed, foldSpacing, listEntries } from '../../../shared/fields/kinds/choice.ts';
import { dateKind } from '../../../shared/fields/kinds/date.ts';
import { parseDateToIso, withoutTime } from '../../../shared/fields/spellings.ts';
import { firstReadings } from '../../../shared/meaning/values.ts';
import { numberOf, readingsOf } from '../../../shared/merge/amounts.ts';
import { t } from '../../../shared/messages/sheets.ts';
import { isFormulaError, type TableRow } from '../sheet.ts';
import type { Column } from '../table.ts';
import { declaredJson, readCell } from './declared-cells.ts';
import { amountsIn, arePaddedPrices } from './proposals.ts';
import { DECIMAL_MARKS, numberJson } from './spelled-numbers.ts';

interface Filled {
  readonly row: number;
  readonly cell: Cell;
  readonly text: string;
}

/** Leading zeros, a country code or more digits than a number has. Such a cell is text beyond doubt. */
const CODE = /^(?:0\d|\+\d[\d ]{4}|\d{16})[\d ]*$/;
const SAMPLE_CELLS = 200;
const LISTED_LABELS_MAX = 5;
const QUOTED_CHARS_MAX = 60;

export function columnWarning(column: Column, row: number, code: SheetWarning['code'], phrase: Phrase): SheetWarning {
  return { row, column: column.name, code, message: phrase.text, phrase };
}

/** Warns of each column that an export adds while it lacks a declared one, which may be the same under another label. */
export function newColumnWarnings(
  columns: readonly Column[],
  { declared, fields }: { readonly declared: readonly ColumnSpec[]; readonly fields: ReadonlySet<string> | undefined },
  row: number,
): readonly SheetWarning[] {
  const given = new Set(columns.map(({ field }) => field));
  const missing = declared.filter(({ field, deleted }) => deleted !== true && !given.has(field));
  if (missing.length === 0 || fields === undefined) return [];
  const listed = missing.slice(0, LISTED_LABELS_MAX).map(({ label }) => `"${label}"`);
  const names = [...listed, ...(missing.length > listed.length ? ['…'] : [])].join(', ');
  return columns
    .filter(
      ({ isMatched, isBlank, name, field = name }) => isMatched !== true && isBlank !== true && !fields.has(field),
    )
    .map((column) => columnWarning(column, row, 'NEW_COLUMN', t.phrase('newColumn', { column: column.name, names })));
}

export function assumedWarning(column: Column, rows: readonly TableRow[]): SheetWarning | undefined {
  const { assumed, numbers, name, index } = column;
  if (assumed === undefined) return undefined;
  const row = rows.find(({ cells }) => cellToText(cells[index]).trim() === assumed)?.number ?? 0;
  const phrase = t.phrase('markAssumed', { column: name, cell: assumed, number: numbers?.get(assumed) ?? '' });
  return columnWarning(column, row, 'AMBIGUOUS_NUMBER', phrase);
}

/**
 * The warning for numbers in a column whose proposed kind is `date`. A spreadsheet saves a date that has lost its format
 * as a count of days, from an epoch that a text file does not name.
 */
export function serialWarning(
  column: Column,
  declared: ColumnSpec | undefined,
  rows: readonly TableRow[],
): SheetWarning | undefined {
  if (baseOf(declared?.kind) !== 'date' || column.kind !== 'number' || column.spec !== undefined) return undefined;
  const [first] = filledIn(column, rows);
  if (first === undefined) return undefined;
  const phrase = t.phrase('numbersInDates', { column: column.name, cell: first.text });
  return columnWarning(column, first.row, 'AMBIGUOUS_DATE', phrase);
}

/** Names the first cell of a declared numeric column whose value depends on the unknown decimal mark. */
export function markWarning(column: Column, rows: readonly TableRow[]): SheetWarning | undefined {
  if (column.kind !== 'number' || column.readAs === undefined || column.decimalMark !== undefined) return undefined;
  for (const { row, cell, text } of filledIn(column, rows)) {
    const reading = /[.,]/.test(text) ? readCell(cell, column) : undefined;
    if (reading === undefined || !('readings' in reading)) continue;
    const phrase = t.phrase('textAmbiguous', { column: column.name, cell: text, ...firstReadings(reading) });
    return columnWarning(column, row, 'AMBIGUOUS_NUMBER', phrase);
  }
  return undefined;
}

/** The warning for a text column that is read as numbers, if a cell such as `1.0` may be a code instead. */
export function spellingWarning(column: Column, rows: readonly TableRow[]): SheetWarning | undefined {
  if (column.isTyped || column.kind !== 'text') return undefined;
  for (const { row, text } of filledIn(column, rows)) {
    if (!/^-?\d/.test(text) || DECIMAL_MARKS.some((mark) => numberOf(text, mark) !== undefined)) continue;
    const [json] = DECIMAL_MARKS.flatMap((mark) => numberJson(text, mark, false) ?? []);
    if (json !== undefined) return readAsNumber(column, { row, text }, json);
  }
  return undefined;
}

/** The warning for a new column that is read as amounts by a single spelling, such as a repeated `1.00`. */
export function soleAmountWarning(column: Column, rows: readonly TableRow[]): SheetWarning | undefined {
  if (column.isTyped || column.kind !== 'text') return undefined;
  const filled = filledIn(column, rows);
  const [first] = filled;
  if (first === undefined || filled.some(({ text }) => text !== first.text)) return undefined;
  const isRead = amountsIn(filled.map(({ text }) => text))?.isPlain === true;
  return isRead ? readAsNumber(column, first, first.text.replace(',', '.')) : undefined;
}

/** The warning for a new column of prices such as `1,50` and `2,5`, which could also be lists. */
export function mixedAmountWarning(column: Column, rows: readonly TableRow[]): SheetWarning | undefined {
  if (column.isTyped || column.kind !== 'text') return undefined;
  const filled = filledIn(column, rows);
  const texts = filled.map(({ text }) => text);
  const padded = filled.find(({ text }) => /^-?\d+,\d+0$/.test(text));
  const isMixed = padded !== undefined && arePaddedPrices(texts) && decimalMarkOf(texts) === undefined;
  return isMixed && amountsIn(texts)?.isPlain === true
    ? readAsNumber(column, padded, padded.text.replace(',', '.'))
    : undefined;
}

export function barcodeWarning(column: Column, rows: readonly TableRow[]): SheetWarning | undefined {
  const [first] = filledIn(column, rows);
  const warning = first && leftAsText(column, first, 'textBarcode');
  return (
    warning && { ...warning, message: `${warning.message} To import numbers, declare it as a number column first.` }
  );
}

/** Names the first formula of a column, since a record stores only its result. */
export function formulaWarnings(column: Column, rows: readonly TableRow[]): readonly SheetWarning[] {
  const first = rows.find(({ formulas }) => formulas?.includes(column.index) === true);
  if (first === undefined) return [];
  return [columnWarning(column, first.number, 'FORMULA_RESULTS', t.phrase('formulaResults', { column: column.name }))];
}

/** A symbol such as `kr`, whose currency neither the file nor the system's region tells. */
export interface OpenSign {
  readonly sign: string;
  /** The first row that has it. */
  readonly row: number;
  /** The user's answer: a currency that the symbol can mean, or `''` for none. */
  readonly chosen: string | undefined;
}

/** Returns `undefined` unless the column's amounts all have such a symbol, or none. */
export function openSignIn(
  column: Column,
  rows: readonly TableRow[],
  answer: string | undefined,
): OpenSign | undefined {
  const signAt = ({ cells, displays }: TableRow): string | undefined => {
    const [cell, display] = [cells[column.index], displays?.[column.index]];
    if (typeof display === 'object' && 'before' in display)
      return display.currency ?? (display.before + display.after).trim();
    return !column.isTyped && typeof cell === 'string' && readingsOf(cell.trim(), undefined).length > 0
      ? signIn(cell)
      : undefined;
  };
  const first = rows.slice(0, SAMPLE_CELLS).find((row) => signAt(row) !== undefined);
  const sign = first && signAt(first);
  if (first === undefined || !sign || signIn(sign) !== sign || currencyOf(sign) !== undefined) return undefined;
  const [currency] = possibleCurrencies(sign);
  if (currency === undefined || !rows.every((row) => isSignOf(signAt(row) ?? sign, currency))) return undefined;
  const isOpen =
    column.isTyped ||
    amountsIn(
      filledIn(column, rows)
        .map(({ text }) => text)
        .filter((text) => column.kind === 'text' || /\d/.test(text)),
      undefined,
      currency,
    ) !== undefined;
  const chosen = answer === '' || isSignOf(sign, answer ?? '') ? answer : undefined;
  return isOpen ? { sign, row: first.number, chosen } : undefined;
}

export function currencyWarning(column: Column, open: OpenSign | undefined): SheetWarning | undefined {
  if (open === undefined || open.chosen !== undefined) return undefined;
  const { sign, row } = open;
  const phrase = t.phrase('currencyUnknown', { column: column.name, sign, codes: possibleCurrencies(sign).join(', ') });
  const hint = 'To import money, declare the column with its currency first.';
  return { ...columnWarning(column, row, 'AMBIGUOUS_CURRENCY', phrase), message: `${phrase.text} ${hint}` };
}

function readAsNumber(column: Column, { row, text }: Omit<Filled, 'cell'>, json: string): SheetWarning {
  const phrase = t.phrase('readAsNumber', { column: column.name, cell: text, number: String(Number(json)) });
  const hint = 'Use keepText=true or --keep-text to keep the text.';
  return { ...columnWarning(column, row, 'READ_AS_NUMBER', phrase), message: `${phrase.text} ${hint}` };
}

/** Names each spelling that is read as a choice in another letter case, since `MW` is not `mW`. */
export function choiceWarnings(column: Column, rows: readonly TableRow[]): readonly SheetWarning[] {
  const { readAs: spec } = column;
  if (spec === undefined || !hasChoices(spec)) return [];
  const seenCells = new Set<string>();
  const seenNames = new Set([...(spec.choices ?? []), ...formerNames(spec).keys()].map(foldSpacing));
  const warnings: SheetWarning[] = [];
  for (const { row, text } of filledIn(column, rows)) {
    if (seenCells.has(text)) continue;
    seenCells.add(text);
    for (const cell of (spec.kind === 'choices' ? listEntries(spec, text) : [text]).map(foldSpacing)) {
      const choice = seenNames.has(cell) ? undefined : choiceNamed(spec, cell);
      if (choice === undefined) continue;
      seenNames.add(cell);
      const phrase = t.phrase('readAsChoice', { column: column.name, cell, choice });
      warnings.push(columnWarning(column, row, 'READ_AS_CHOICE', phrase));
    }
  }
  return warnings;
}

/** The warning for amounts in a column that an earlier file has made text. */
export function textColumnWarning(column: Column, rows: readonly TableRow[]): SheetWarning | undefined {
  const [first] = filledIn(column, rows);
  return first && leftAsText(column, first, 'textColumn');
}

/**
 * Returns `undefined` unless at least half of the first cells resemble numbers, or dates.
 * @param needsOption Whether the option `amounts` would make the column numeric.
 */
export function textWarning(
  column: Column,
  rows: readonly TableRow[],
  needsOption: () => boolean,
): SheetWarning | undefined {
  const filled = filledIn(column, rows);
  const sample = filled.slice(0, SAMPLE_CELLS);
  const isUsual = (resembles: (one: Filled) => boolean): boolean =>
    sample.filter(resembles).length * 2 >= sample.length;
  if (isUsual(resemblesDate)) return dateWarning(column, filled);
  const isNumeric = isUsual(resemblesNumber) && !sample.some(({ text }) => CODE.test(text));
  return isNumeric ? numberWarning(column, filled, needsOption) : undefined;
}

/** Names the cells that the kind which the user chose cannot read. */
export function misfitWarning(column: Column, rows: readonly TableRow[]): SheetWarning | undefined {
  const { fromCell } = columnKindNamed(column.kind);
  const misfits = filledIn(column, rows).filter(
    ({ cell, text }) =>
      (declaredJson(cell, column) ?? column.numbers?.get(text) ?? fromCell(cell, text, column)) === undefined,
  );
  return misfits[0] && leftAsText(column, misfits[0], 'textInChosen', misfits.length);
}

function filledIn(column: Column, rows: readonly TableRow[]): readonly Filled[] {
  return rows.flatMap(({ number, cells }): readonly Filled[] => {
    const cell = cells[column.index] ?? null;
    return isEmpty(cell) || isFormulaError(cell) ? [] : [{ row: number, cell, text: cellToText(cell).trim() }];
  });
}

function resemblesDate({ cell, text }: Filled): boolean {
  return (
    cell instanceof CalendarDate || parseDateToIso(withoutTime(text.replace(/[T ]\d\d?:\d\d.*/, ''))) !== undefined
  );
}

function resemblesNumber({ text }: Filled): boolean {
  return readingsOf(text.normalize('NFKC'), undefined).length > 0;
}

function dateWarning(column: Column, filled: readonly Filled[]): SheetWarning | undefined {
  const other = filled.find((one) => !resemblesDate(one));
  const found = other ?? filled.find(({ cell, text }) => !dateKind.matchesCell(cell, text, column));
  return found && leftAsText(column, found, column.isTyped && other === undefined ? 'textInWorkbook' : 'textNotDate');
}

function numberWarning(
  column: Column,
  filled: readonly Filled[],
  needsOption: () => boolean,
): SheetWarning | undefined {
  const other = filled.find((one) => !resemblesNumber(one));
  if (other !== undefined) return leftAsText(column, other, 'textNotNumber');
  if (column.isTyped) {
    const stored = filled.find(({ cell }) => typeof cell === 'string');
    return stored && leftAsText(column, stored, 'textInWorkbook');
  }
  const found =
    filled.find(({ text }) => DECIMAL_MARKS.every((mark) => numberJson(text, mark, false) === undefined)) ??
    filled.find(({ text }) => !/^-?\d+$/.test(text));
  if (found === undefined) return undefined;
  const [first, second] = readingsOf(found.text, column.decimalMark).map(({ value }) => String(value));
  if (first !== undefined && second !== undefined) {
    const phrase = t.phrase('textAmbiguous', { column: column.name, cell: found.text, first, second });
    return columnWarning(column, found.row, 'AMBIGUOUS_NUMBER', phrase);
  }
  return leftAsText(column, found, needsOption() ? 'textAmount' : 'textNotNumber');
}

function leftAsText(
  column: Column,
  { row, text }: Filled,
  id: 'textInWorkbook' | 'textNotDate' | 'textNotNumber' | 'textAmount' | 'textColumn' | 'textInChosen' | 'textBarcode',
  count = 1,
): SheetWarning {
  const cell = text.length > QUOTED_CHARS_MAX ? `${text.slice(0, QUOTED_CHARS_MAX)}…` : text;
  return columnWarning(column, row, 'LEFT_AS_TEXT', t.phrase(id, { column: column.name, cell, count }));
}
