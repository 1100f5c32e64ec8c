/** Reads and writes the cells whose meaning depends on their column's declaration. */
import type { ColumnSpec, DeclaredKind } from '../../../contract/index.ts';
import type { Phrase } from '../../../contract/phrase.ts';
import type { SheetWarning } from '../../../contract/exchange/sheet-report.ts';
import { currentChoice } from '../../../shared/columns/choices.ts';
import { cellToText, isEmpty, type Cell } from '../../../shared/fields/cell.ts';
import { columnTypeOf, declaredKind, baseOf } from '../../../shared/fields/column-types.ts';
import { signIn } from '../../../shared/fields/currencies.ts';
import type { ColumnKindName } from '../../../shared/fields/kinds.ts';
import { splitChoices, stringsIn } from '../../../shared/fields/kinds/choice.ts';
import { peopleText } from '../../../shared/fields/kinds/person.ts';
import { t as fieldText } from '../../../shared/fields/messages.ts';
import { PLAIN_NOTATION } from '../../../shared/fields/notation.ts';
import { inferDayOrder, splitTime } from '../../../shared/fields/spellings.ts';
import { firstReadings, readValue, valueText, type ValueReading } from '../../../shared/meaning/values.ts';
import { t } from '../../../shared/messages/sheets.ts';
import type { CellNotation } from '../../../shared/fields/kind.ts';
import { readingsOf, type DecimalMark } from '../../../shared/merge/amounts.ts';

/** The kind that reads the cells of a declared column. */
export function readingKind(kind: DeclaredKind): ColumnKindName {
  return baseOf(kind) ?? 'text';
}

/** Whether a cell has another unit than its column, which a number would lose. */
export function isForeign(cell: Cell | undefined, spec: ColumnSpec): boolean {
  const { acceptsUnit } = declaredKind(spec.kind);
  if (acceptsUnit === undefined || typeof cell !== 'string') return false;
  return [signIn(cell), /%/.exec(cell)?.[0]].some((unit) => unit !== undefined && !acceptsUnit(unit, spec));
}

/** Digits and separators, without a unit, a plus sign, brackets or leading zeros. */
export const BARE_NUMBER = /^-?(?!0\d)\d[\d.,'’\s]*$/;

/** Whether a column shows the number in `text` with all its characters. Declared decimals allow padding and grouping. */
export function isExactNumber(text: string, mark: DecimalMark | undefined, { decimals }: ColumnSpec): boolean {
  return readingsOf(text, mark).some(
    (amount) =>
      !amount.isFormatted ||
      String(amount.value) === text ||
      (decimals !== undefined && amount.decimals <= decimals && BARE_NUMBER.test(text)),
  );
}

/** The part of an imported column that decides the value of a cell. */
interface ReadColumn extends CellNotation {
  readonly name: string;
  readonly kind: ColumnKindName;
  readonly spec?: ColumnSpec;
  readonly readAs?: ColumnSpec;
}

/** Reads a filled cell as typed text, in the notation that its column reveals. A file has no today. */
export function readCell(cell: Cell | undefined, column: ReadColumn): ValueReading | undefined {
  const { readAs, kind, decimalMark, dayOrder } = column;
  // A workbook's own numbers have no notation.
  if (readAs === undefined || isEmpty(cell) || (kind === 'number' && typeof cell !== 'string')) return undefined;
  const text = cellToText(cell);
  const ownOrder = kind === 'date' && /[-/]/.test(text) ? inferDayOrder([text.trim()]) : undefined;
  // A date that contradicts the order of its column casts doubt on the others, so it needs a warning.
  if (dayOrder && ownOrder && ownOrder !== dayOrder) return undefined;
  return readValue(text, readAs, { notation: { decimalMark, isMonthFirst: dayOrder && dayOrder === 'month-first' } });
}

/** The JSON of a cell, or `undefined` unless `readCell` finds one value. */
export function declaredJson(cell: Cell | undefined, column: ReadColumn): string | undefined {
  const reading = readCell(cell, column);
  return reading !== undefined && 'json' in reading ? reading.json : undefined;
}

export interface CellWarning {
  readonly code: SheetWarning['code'];
  readonly phrase: Phrase;
}

/** Spreadsheets put the two-digit years from 30 on into the last century, and `26-03-24` may begin with its year. */
function hasDoubtfulYear(text: string): boolean {
  return /^(?:(?!\d{4}).*\D[3-9]\d|\d\d-\d\d-\d\d)$/.test(splitTime(text.trim())[0]);
}

/**
 * The warning for a cell of a declared column.
 * @param written Returns what the write stores in the field, or `undefined` if the field does not change.
 */
export function cellWarning(
  cell: Cell | undefined,
  column: ReadColumn,
  written: () => Cell | undefined,
): CellWarning | undefined {
  const { kind, name, readAs } = column;
  if (isEmpty(cell) || (kind !== 'number' && readAs === undefined)) return undefined;
  const values = { column: name, cell: cellToText(cell) };
  if (kind === 'number')
    return written() === cell ? { code: 'NOT_A_NUMBER', phrase: t.phrase('keptAsText', values) } : undefined;
  const reading = readCell(cell, column) ?? {};
  const isYearAssumed = kind === 'date' && hasDoubtfulYear(values.cell);
  // An unknown choice joins its column.
  const isDoubtful = isYearAssumed || 'readings' in reading || (kind !== 'text' && !('json' in reading));
  const value = isDoubtful ? cellToText(written()) : '';
  if (value === '') return undefined;
  if (kind === 'date' && value !== values.cell)
    return { code: 'AMBIGUOUS_DATE', phrase: fieldText.phrase('cellAssumed', { ...values, value }) };
  return textWarning(values, column);
}

function textWarning(values: { readonly column: string; readonly cell: string }, column: ReadColumn): CellWarning {
  const reading = readCell(values.cell, column);
  if (reading === undefined || !('readings' in reading))
    return { code: 'LEFT_AS_TEXT', phrase: fieldText.phrase('cellMisfit', values) };
  const phrase = fieldText.phrase('cellAmbiguous', { ...values, ...firstReadings(reading) });
  return { code: column.kind === 'date' ? 'AMBIGUOUS_DATE' : 'LEFT_AS_TEXT', phrase };
}

/** The current names of the choices in a cell, including those that the column lacks. */
export function currentCellChoices(spec: ColumnSpec, cell: Cell | undefined): readonly string[] {
  if (isEmpty(cell)) return [];
  const text = cellToText(cell);
  return spec.kind === 'choices' ? splitChoices(spec, text.trim()) : [currentChoice(spec, text)];
}

/** The choices that an import stores for a cell. */
export function importedChoices(cell: Cell | undefined, column: ReadColumn): readonly string[] {
  const json = declaredJson(cell, column);
  if (json !== undefined) return stringsIn(json) ?? [String(JSON.parse(json))];
  return column.spec === undefined ? [] : currentCellChoices(column.spec, cell);
}

/** The cell for a stored name, or for the JSON of several. @param person Returns a person's current name. */
export function peopleCell(spec: ColumnSpec, stored: string, person: (name: string) => string = String): string {
  return peopleText(spec, [...new Set((stringsIn(stored) ?? [stored]).map((name) => person(name)))]);
}

/** The cell for an array of choices, or `undefined` if the JSON is anything else. */
export function choicesCell(spec: ColumnSpec, json: string): string | undefined {
  const names = stringsIn(json)?.map((name) => currentChoice(spec, name));
  return names && (columnTypeOf(spec).fits(names) ? valueText(names, spec, PLAIN_NOTATION) : names.join(', '));
}
