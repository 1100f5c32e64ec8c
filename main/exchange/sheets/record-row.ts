/**
 * Converts between table rows and records. An import changes only the fields whose cells differ in meaning. An
 * equivalent value keeps its type and spelling.
 */
import { isDeepStrictEqual } from 'node:util';
import {
  hasSameDigits,
  couldBeDisplayedAs,
  couldBeWrittenAs,
  readingsOf,
  type Amount,
} from '../../shared/merge/amounts.ts';
import { insertMember } from '../../shared/merge/json-edit.ts';
import { appendMembers, replaceAll, type Edit } from '../../shared/merge/json-bulk-edit.ts';
import { hasRepeatedNames, parseSource, type SourceNode, type SourceObject } from '../../shared/merge/json-source.ts';
import { ApiError } from '../../contract/api-error.ts';
import { booleanOf } from '../../shared/fields/spellings.ts';
import { isEmpty, cellToText, type Cell } from '../../shared/fields/cell.ts';
import { isGeneralNumber } from '../../shared/fields/column-types.ts';
import { currentChoice } from '../../shared/columns/choices.ts';
import {
  BARE_NUMBER,
  cellWarning,
  choicesCell,
  declaredJson,
  importedChoices,
  isExactNumber,
  isForeign,
  peopleCell,
  type CellWarning,
} from './columns/declared-cells.ts';
import { isFormulaError, withDecimals } from './sheet.ts';
import type { Column } from './table.ts';
import { timestampsIn, matchesText } from './text-readings.ts';
import { columnKindNamed, fieldKindOfValue } from '../../shared/fields/kinds.ts';
import { peopleValue, splitPeople } from '../../shared/fields/kinds/person.ts';
import { valueOfNode } from '../../shared/fields/record.ts';
import { t } from '../../shared/messages/sheets.ts';
import { dateMs, ISO_DATE } from '../../shared/time-of-day.ts';

type Value = string | number | boolean | null | readonly string[];

/** The JSON of a new record, with one member per column. */
export function newRecord(columns: readonly Column[], cells: readonly Cell[]): string {
  const members = columns.map(
    (column) => `  ${JSON.stringify(column.field ?? column.name)}: ${jsonOf(cells[column.index], column)}`,
  );
  return members.length === 0 ? '{}' : `{\n${members.join(',\n')}\n}`;
}

/** Applies a row to the JSON of a record. Returns `undefined` if `text` is not a record. */
export function changedRecord(text: string, columns: readonly Column[], cells: readonly Cell[]): string | undefined {
  const members = membersIn(text);
  if (members === undefined) return undefined;
  const replaced: Edit[] = [];
  const added: Member[] = [];
  for (const column of columns) {
    const stored = valueForColumn(members, column);
    const cell = cells[column.index];
    if (isEquivalent(stored, text, cell, column)) continue;
    if (stored !== undefined && isFormulaError(cell))
      throw new ApiError('BAD_REQUEST', t.phrase('formulaError', { column: column.name, error: cell.trim() }));
    if (stored === undefined) added.push([column.field ?? column.name, jsonOf(cell, column)]);
    else replaced.push({ from: stored.from, to: stored.to, written: writtenLike(stored, cell, column) });
  }
  const changed = withMembers(replaceAll(text, replaced), added);
  return recordIn(changed) === undefined ? undefined : changed;
}

/** Whether the column is read by a declaration that the folder had before the import. */
function isDeclared({ isMatched, spec }: Column): boolean {
  return isMatched === true && spec !== undefined;
}

/** The fields that a column can mean. The exact heading comes first, because a field name may have surrounding spaces. */
export function fieldNamesOf({ heading, name, field = name, spec, isMatched }: Column): readonly string[] {
  // A declared field differs from the heading if the heading is its label, or another column's field.
  if (isMatched === true || spec?.field !== spec?.label) return [field];
  return heading === undefined ? [name] : [heading, name];
}

export function valueForColumn<T>(members: ReadonlyMap<string, T>, column: Column): T | undefined {
  const field = fieldNamesOf(column).find((name) => members.has(name));
  return field === undefined ? undefined : members.get(field);
}

/** Uses the trimmed heading as the field name wherever this record does. */
export function withFieldNamesOf(text: string, columns: readonly Column[]): readonly Column[] {
  const members = membersIn(text);
  return columns.map((column) =>
    column.spec === undefined &&
    column.isMatched !== true &&
    column.field !== undefined &&
    members?.has(column.field) === false &&
    members.has(column.name)
      ? { ...column, field: column.name }
      : column,
  );
}

/** Infers the order of day and month from a record: if it has 2 March, then 3/2/2026 is month-first. */
export function withDayOrderOf(text: string, columns: readonly Column[], cells: readonly Cell[]): readonly Column[] {
  const members = membersIn(text);
  return columns.map((column) => {
    const stored = members && column.hasEitherDates === true ? valueForColumn(members, column) : undefined;
    if (stored?.kind !== 'string') return column;
    const [dayOrder, other] = DAY_ORDERS.filter((order) =>
      matchesText(cells[column.index], { ...column, dayOrder: order }, stored.text),
    );
    if (dayOrder === undefined || other !== undefined) return column;
    const { hasEitherDates: _, isEitherDate, ...rest } = column;
    return { ...rest, dayOrder, ...(isEitherDate === true && { kind: 'date' }) };
  });
}

type Member = readonly [name: string, written: string];

/** Appends members. An empty object gets one member first, which sets the layout for the rest. */
function withMembers(text: string, added: readonly Member[]): string {
  const [first, ...others] = added;
  const object = recordIn(text);
  if (first === undefined || object === undefined) return text;
  return object.parts.length > 0
    ? appendMembers(text, object, added)
    : withMembers(insertMember(text, object, 0, ...first), others);
}

function membersIn(text: string): ReadonlyMap<string, SourceNode> | undefined {
  const object = recordIn(text);
  return object && new Map(object.parts.map(({ name, value }) => [name, value]));
}

/** The columns in which the row differs from the record, or `undefined` if `text` is not a record. */
export function differingColumns(
  text: string,
  columns: readonly Column[],
  cells: readonly Cell[],
): readonly Column[] | undefined {
  const members = membersIn(text);
  return (
    members &&
    columns.filter((column) => !isEquivalent(valueForColumn(members, column), text, cells[column.index], column))
  );
}

/** Whether the row equals the record, apart from units and leading zeros that an earlier import dropped. */
export function matchesRecord(text: string, columns: readonly Column[], cells: readonly Cell[]): boolean {
  return differingColumns(text, columns, cells)?.every((column) => hasBareNumber(text, column, cells)) === true;
}

/** Whether the record has the number behind the cell's displayed text: 5 for `5 kg`. */
export function hasBareNumber(text: string, column: Column, cells: readonly Cell[]): boolean {
  const number = column.storedNumbers?.get(cellToText(cells[column.index]));
  return number !== undefined && number === cellToText(storedCell(text, column));
}

/** The cell of a record's field, or `undefined` if the record lacks the field. */
export function storedCell(text: string, column: Column): Cell | undefined {
  const members = membersIn(text);
  const node = members && valueForColumn(members, column);
  return node && toExportedCell(node, text);
}

/** The text of a cell as a new record would store it. */
export function importedText(cell: Cell | undefined, column: Column): string {
  return String(valueOf(cell, column) ?? '');
}

/** The warnings for the cells that the write from `before` to `after` keeps as text, or reads by an assumption. */
export function cellWarnings(
  before: string | undefined,
  after: string,
  columns: readonly Column[],
  cells: readonly Cell[],
): readonly CellWarning[] {
  return columns.flatMap((column) => {
    const cell = cells[column.index];
    if (column.kind === 'number' && typeof valueOf(cell, column) !== 'string') return [];
    const written = (): Cell | undefined => {
      const stored = storedCell(after, column);
      return before !== undefined && isDeepStrictEqual(storedCell(before, column), stored) ? undefined : stored;
    };
    const warning = isDeclared(column) || column.kind === 'date' ? cellWarning(cell, column, written) : undefined;
    // A new column has one warning for all its misfits.
    return warning !== undefined && (isDeclared(column) || warning.code === 'AMBIGUOUS_DATE') ? [warning] : [];
  });
}

/** Parses a record. Returns `undefined` unless the text is a JSON object without duplicate names. */
export function recordIn(text: string): SourceObject | undefined {
  const parsed = parseSource(text);
  return 'root' in parsed && parsed.root.kind === 'object' && !hasRepeatedNames(parsed.root) ? parsed.root : undefined;
}

/** The exported cell for a value. Arrays and objects are exported as JSON. */
export function toExportedCell(node: SourceNode, source: string): Cell {
  const text = node.kind === 'string' ? node.text : source.slice(node.from, node.to);
  const { toCell } = fieldKindOfValue(valueOfNode(node));
  return toCell === undefined ? text : toCell(text);
}

/** The exported cell for the JSON of one value. */
export function cellOfJson(json: string | undefined): Cell {
  const node = nodeOf(json);
  return node === undefined ? null : toExportedCell(node, json ?? '');
}

/** Whether the cell is a spelling of the JSON of one value, or is empty if there is none. */
export function isJsonShown(json: string | undefined, cell: Cell | undefined, column: Column): boolean {
  return isEquivalent(nodeOf(json), json ?? '', cell, column);
}

function nodeOf(json: string | undefined): SourceNode | undefined {
  const parsed = json === undefined ? undefined : parseSource(json);
  return parsed !== undefined && 'root' in parsed ? parsed.root : undefined;
}

function isEquivalent(node: SourceNode | undefined, text: string, cell: Cell | undefined, column: Column): boolean {
  const stored = node === undefined ? null : toExportedCell(node, text);
  if (isSameName(node, cellToText(stored), cell, column)) return true;
  if (node?.kind === 'boolean' && !node.flag && valueLike(node, cell, column) === false) return true;
  if (isEmpty(cell)) return cellToText(stored) === cellToText(cell) || isEmpty(stored);
  if (cellToText(stored) === cellToText(cell)) return true;
  if (node === undefined || column.storedNumbers?.has(cellToText(cell)) === true) return false;
  const cellText = cellToText(cell).trim();
  if (node.kind === 'boolean') return (booleanOf(cellText) ?? valueOf(cell, column)) === node.flag;
  if (node.kind === 'number') return isNumberShown(node.value, cell, column);
  return node.kind === 'string' && isTextShown(node.text, cell, column);
}

/** Compares choices and people by their current names. */
function isSameName(node: SourceNode | undefined, stored: string, cell: Cell | undefined, column: Column): boolean {
  const { spec, person } = column;
  if (spec !== undefined && person !== undefined) {
    const names = JSON.stringify(splitPeople(spec, cellToText(cell)));
    return (
      person(stored) === person(cellToText(cell)) ||
      peopleCell(spec, stored, person) === peopleCell(spec, names, person)
    );
  }
  if (spec?.kind === 'choice') return currentChoice(spec, stored) === currentChoice(spec, cellToText(cell));
  if (spec?.kind !== 'choices' || node?.kind !== 'array') return false;
  const listed = choicesCell(spec, stored);
  return listed === cellToText(cell) || listed === choicesCell(spec, JSON.stringify(importedChoices(cell, column)));
}

/** Whether the cell is this text, or a spreadsheet's spelling of it. */
function isTextShown(text: string, cell: Cell | undefined, column: Column): boolean {
  const cellText = cellToText(cell).trim();
  const value = valueOf(cell, column);
  if (value === text || matchesText(cell, column, text)) return true;
  // A spreadsheet does not tell a day from its midnight.
  if (isDate(value) && isDate(text) && dateMs(value) === dateMs(text)) return true;
  // Text in a workbook is literal, except for a number that was too long to be read as a double.
  const isNumber = typeof cell === 'number' || !column.isTyped || Math.abs(Number(cellText)) > Number.MAX_SAFE_INTEGER;
  return isNumber && isReformatted(text, cell, column);
}

function isDate(value: Value): value is string {
  return fieldKindOfValue(value).name === 'date';
}

/** Programs write a whole floating-point number as `1500.0`, so that zero is no sign of rounding. */
const WHOLE_FLOAT = /^-?\d+[.,]0$/;

/**
 * Whether the cell displays this number. A text file has numbers as they were displayed: `118.000`, `50%`, or `12.50`
 * for 12.504.
 */
function isNumberShown(number: number, cell: Cell | undefined, column: Column): boolean {
  if (typeof cell === 'number') return hasSameDigits(cell, number);
  const text = cellToText(cell).trim();
  const readings = readingsOf(text, column.decimalMark);
  if (WHOLE_FLOAT.test(text) && !(isDeclared(column) && column.spec?.decimals === 1))
    return readings.some(({ value }) => hasSameDigits(value, number));
  return readings.some((amount) =>
    (column.isFormatted || amount.isFormatted ? couldBeDisplayedAs : couldBeWrittenAs)(amount, number),
  );
}

const DAY_ORDERS = ['day-first', 'month-first'] as const;
const DIGITS = /^[+-]?[\d.,]+(?:e[+-]?\d+)?$/i;

/**
 * Whether the cell is the stored text after a spreadsheet's round trip: `007` becomes 7, `1.10` becomes 1.1, and a
 * 20-digit number ends in five zeros. That is not an edit, so the record must keep its text.
 */
function isReformatted(text: string, cell: Cell | undefined, { decimalMark }: Column): boolean {
  const cellText = cellToText(cell).trim();
  if (!DIGITS.test(text) || !DIGITS.test(cellText)) return false;
  // Spreadsheets only remove zeros, so an added zero is an edit: 1.10 does not match 1.1.
  const isPadded = ({ decimals }: Amount): boolean =>
    /^[+-]?0\d/.test(cellText) || (decimals > 0 && /^[^e]*0$/i.test(cellText));
  const isSame = (number: number): boolean =>
    typeof cell === 'number'
      ? hasSameDigits(cell, number)
      : readingsOf(cellText, decimalMark).some((amount) => !isPadded(amount) && couldBeWrittenAs(amount, number));
  // The stored text may use either decimal mark, regardless of this file's.
  return readingsOf(text.replace(/[.,]$/, ''), undefined).some(({ value }) => isSame(value));
}

/**
 * The JSON that replaces `node`.
 * @throws ApiError if `node` is an array or an object and the cell is not JSON.
 */
function writtenLike(node: SourceNode, cell: Cell | undefined, column: Column): string {
  const { spec } = column;
  const isList = spec?.kind === 'choices' || (spec?.kind === 'person' && node.kind === 'array');
  if (isList || (spec !== undefined && isForeign(cell, spec))) return jsonOf(cell, column);
  if (node.kind === 'number' && typeof cell === 'string')
    return column.storedNumbers?.has(cell) === true ? jsonOf(cell, column) : numberLike(node.value, cell, column);
  if (column.isStrict === true && node.kind !== 'array' && node.kind !== 'object') return jsonOf(cell, column);
  if (node.kind !== 'array' && node.kind !== 'object') return JSON.stringify(valueLike(node, cell, column));
  const text = cellToText(cell).trim();
  if (text === '' || 'fault' in parseSource(text))
    throw new ApiError('BAD_REQUEST', t.phrase('cellNotJson', { column: column.name }));
  return text;
}

/** Keeps the type of the replaced value: a string stays a string even in a column of numbers, unless that is declared. */
function valueLike(node: SourceNode, cell: Cell | undefined, column: Column): Value {
  if (node.kind === 'boolean' && column.isBlank === true && isEmpty(cell)) return false;
  if (node.kind !== 'string' || typeof cell !== 'string') return valueOf(cell, column);
  if (!columnKindNamed(column.kind).isString) return isDeclared(column) ? valueOf(cell, column) : cell;
  const timestamp = timestampLike(node.text, cell, column);
  // A two-digit year goes to the last century only if the replaced date is there.
  const isOtherCentury = timestamp?.slice(0, 2) !== node.text.slice(0, 2);
  const value = valueOf(cell, column);
  if (timestamp === undefined || column.readAs === undefined || !isDate(value)) return timestamp ?? value;
  if (isOtherCentury) return value;
  return node.text.includes(':') ? timestamp : timestamp.slice(0, 2) + value.slice(2);
}

/**
 * Keeps an ISO 8601 date or timestamp in that format, even in a mixed column.
 * @throws ApiError if the order of day and month is ambiguous.
 */
function timestampLike(stored: string, cell: string, column: Column): string | undefined {
  const [timestamp, other] = column.isTyped || !ISO_DATE.test(stored) ? [] : timestampsIn(cell.trim(), column.dayOrder);
  if (timestamp !== undefined && other !== undefined && column.hasEitherDates === true) {
    throw new ApiError(
      'BAD_REQUEST',
      t.phrase('ambiguousDate', { column: column.name, cell: cell.trim(), first: timestamp, second: other }),
    );
  }
  return other === undefined ? timestamp?.replace(' ', stored.charAt(10) || ' ') : undefined;
}

const WHOLE_NUMBER = /^-?[1-9]\d{0,99}$/;
const EXPONENT = /\de[-+]?\d/i;

/**
 * The JSON that replaces a number.
 * @throws ApiError if the cell is ambiguous or rounded, because a wrong number would go unnoticed.
 */
function numberLike(stored: number, cell: string, column: Column): string {
  const text = cell.trim();
  // JSON numbers have any length, and the stored one already exceeds a double's precision.
  if (Number.isInteger(stored) && !Number.isSafeInteger(stored) && WHOLE_NUMBER.test(text)) return text;
  const either = readingsOf(text, undefined);
  // The column's decimal mark may be wrong if one of the two readings equals the stored number.
  const isDoubtful = either.length > 1 && either.some((amount) => couldBeDisplayedAs(amount, stored));
  if (!isDoubtful && spelledJson(cell, column) !== undefined) return jsonOf(cell, column);
  const [amount, other] = isDoubtful ? either : readingsOf(text, column.decimalMark);
  const isCut = amount?.isExact === false && EXPONENT.test(text);
  if (amount !== undefined && (other !== undefined || isCut)) {
    const values = { column: column.name, cell: text };
    const message =
      other === undefined
        ? t.phrase('inexactNumber', values)
        : t.phrase('ambiguousNumber', { ...values, first: String(amount.value), second: String(other.value) });
    throw new ApiError('BAD_REQUEST', message);
  }
  const digits = isGeneralNumber(column.spec?.kind) ? text.replace(/%$/, '') : text;
  if (amount?.isExact !== true || (column.isStrict === true && !BARE_NUMBER.test(digits))) return jsonOf(cell, column);
  return withDecimals(amount.value, spelledDecimals(text, column));
}

function jsonOf(cell: Cell | undefined, column: Column): string {
  const declared = declaredJson(cell, column);
  if (declared !== undefined) return declared;
  const value = valueOf(cell, column);
  if (typeof value !== 'number') return JSON.stringify(value);
  const decimals = column.decimals ?? spelledDecimals(cell, column);
  const spelled = decimals === undefined ? spelledJson(cell, column) : undefined;
  return spelled ?? withDecimals(value, decimals);
}

function spelledJson(cell: Cell | undefined, { numbers }: Column): string | undefined {
  return numbers?.get(cellToText(cell).trim());
}

/** In a column with declared decimals, the JSON keeps the cell's trailing zeros: `1.10` differs from `1.1`. */
function spelledDecimals(cell: Cell | undefined, { spec, decimalMark }: Column): number | undefined {
  if (spec?.decimals === undefined || typeof cell !== 'string') return undefined;
  const [amount] = readingsOf(cell.trim(), decimalMark);
  return amount && Math.min(amount.decimals, spec.decimals);
}

/** Whether a number would lose part of the cell, such as leading zeros or a unit. */
function isCode(cell: Cell | undefined, { kind, spec, isStrict, decimalMark }: Column): boolean {
  if (kind !== 'number' || typeof cell !== 'string') return false;
  return isStrict === true && spec !== undefined
    ? !isExactNumber(cell.trim(), decimalMark, spec)
    : /^\s*0\d/.test(cell);
}

function valueOf(cell: Cell | undefined, column: Column): Value {
  if (column.spec?.kind === 'choices') return importedChoices(cell, column);
  if (column.spec?.kind === 'person' && typeof cell === 'string' && !isEmpty(cell)) {
    const names = splitPeople(column.spec, cell);
    // A single name is read like any text.
    if (names[0] !== cell) return peopleValue(names);
  }
  const value: unknown = JSON.parse(declaredJson(cell, column) ?? 'null');
  const isRead = typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
  return isRead ? value : detectedValue(cell, column);
}

/** A cell that does not fit the column's kind is stored as text. */
function detectedValue(cell: Cell | undefined, column: Column): Value {
  const text = cellToText(cell);
  const { spec } = column;
  if (spec?.kind === 'choice' && currentChoice(spec, text) !== text) return currentChoice(spec, text);
  const spelled = spelledJson(cell, column);
  if (spelled !== undefined) return Number(spelled);
  if (isEmpty(cell) && column.kind === 'boolean' && column.isTicks === true) return false;
  if (isEmpty(cell)) return column.kind === 'text' && spec?.kind !== 'link' ? text : null;
  if (spec !== undefined && (isForeign(cell, spec) || (column.isMatched === true && isCode(cell, column)))) return text;
  return columnKindNamed(column.kind).fromCell(cell ?? null, text.trim(), column) ?? text;
}
