/**
 * A row of a table as a record, and a record as a row. A record that is there changes only where the
 * row says something else than it: what reads the same stays as it is written, whatever its type.
 */
import { hasSameDigits, isShownSo, isSpelledSo, readingsOf, type Amount } from '../shared/merge/amounts.ts';
import { appendMembers, insertMember, replaceAll, type Edit } from '../shared/merge/json-edit.ts';
import { hasRepeatedNames, parseSource, type SourceNode, type SourceObject } from '../shared/merge/json-source.ts';
import { ApiError } from '../contract/api-error.ts';
import { booleanOf } from '../shared/fields/spellings.ts';
import { isEmpty, spell, type Cell } from '../shared/fields/cell.ts';
import { isFault } from './sheet.ts';
import type { Column } from './table.ts';
import { momentsIn, saysText } from './text-readings.ts';
import { columnKindNamed, kindOf } from '../shared/fields/kinds.ts';
import { valueOfNode } from '../shared/fields/record.ts';
import { t } from '../shared/messages/sheets.ts';

type Value = string | number | boolean | null;

/** The JSON of a new record: a member a column, in their order. */
export function newRecord(columns: readonly Column[], cells: readonly Cell[]): string {
  const members = columns.map(
    (column) =>
      `  ${JSON.stringify(column.field ?? column.name)}: ${JSON.stringify(valueOf(cells[column.index], column))}`,
  );
  return members.length === 0 ? '{}' : `{\n${members.join(',\n')}\n}`;
}

/** The record with what the row has changed in it; the same text where it has nothing new. @returns `undefined`: this is no record. */
export function changedRecord(text: string, columns: readonly Column[], cells: readonly Cell[]): string | undefined {
  const object = recordIn(text);
  if (object === undefined) return undefined;
  const members = membersOf(object);
  const replaced: Edit[] = [];
  const added: Member[] = [];
  for (const column of columns) {
    const there = valueIn(members, column);
    const cell = cells[column.index];
    if (saysTheSame(there, text, cell, column)) continue;
    if (there !== undefined && isFault(cell))
      throw new ApiError('BAD_REQUEST', t.phrase('formulaError', { column: column.name, error: cell.trim() }));
    if (there === undefined) added.push([column.field ?? column.name, JSON.stringify(valueOf(cell, column))]);
    else replaced.push({ from: there.from, to: there.to, written: writtenLike(there, cell, column) });
  }
  const changed = withMembers(replaceAll(text, replaced), added);
  return recordIn(changed) === undefined ? undefined : changed;
}

/** People leave blanks behind a column's name, and programs have fields that are called so. */
function valueIn(members: ReadonlyMap<string, SourceNode>, { heading, name }: Column): SourceNode | undefined {
  return (heading === undefined ? undefined : members.get(heading)) ?? members.get(name);
}

/** With new fields called as this record has them: without the blanks of the headings, if it has them so. */
export function calledAsIn(text: string, columns: readonly Column[]): readonly Column[] {
  const object = recordIn(text);
  const members = object && membersOf(object);
  return columns.map((column) =>
    column.field !== undefined && members?.has(column.field) === false && members.has(column.name)
      ? { ...column, field: column.name }
      : column,
  );
}

/** With the order of day and month that the record tells: where it has 2 March, 3/2/2026 is no 3 February. */
export function datedAsIn(text: string, columns: readonly Column[], cells: readonly Cell[]): readonly Column[] {
  const object = recordIn(text);
  const members = object && membersOf(object);
  return columns.map((column) => {
    const there = members && column.hasEitherDates === true ? valueIn(members, column) : undefined;
    if (there?.kind !== 'string') return column;
    const [dayOrder, other] = DAY_ORDERS.filter((order) =>
      saysText(cells[column.index], { ...column, dayOrder: order }, there.text),
    );
    if (dayOrder === undefined || other !== undefined) return column;
    const { hasEitherDates: _, isEitherDate, ...told } = column;
    return { ...told, dayOrder, ...(isEitherDate === true && { kind: 'date' }) };
  });
}

type Member = readonly [name: string, written: string];

/** Behind those that are there. An empty record has nothing yet that the others could look like. */
function withMembers(text: string, added: readonly Member[]): string {
  const [first, ...others] = added;
  const object = recordIn(text);
  if (first === undefined || object === undefined) return text;
  return object.parts.length > 0
    ? appendMembers(text, object, added)
    : withMembers(insertMember(text, object, 0, ...first), others);
}

/** A record has each name once. */
function membersOf({ parts }: SourceObject): ReadonlyMap<string, SourceNode> {
  return new Map(parts.map(({ name, value }) => [name, value]));
}

/** The columns in which the row says something else than the record; `undefined`: this is no record. */
export function differing(
  text: string,
  columns: readonly Column[],
  cells: readonly Cell[],
): readonly Column[] | undefined {
  const object = recordIn(text);
  const members = object && membersOf(object);
  return (
    members && columns.filter((column) => !saysTheSame(valueIn(members, column), text, cells[column.index], column))
  );
}

/** The object of a record; `undefined` for other JSON, and where two members have one name. */
export function recordIn(text: string): SourceObject | undefined {
  const parsed = parseSource(text);
  return 'root' in parsed && parsed.root.kind === 'object' && !hasRepeatedNames(parsed.root) ? parsed.root : undefined;
}

/** A value of a record as a cell. Lists and objects stand there as JSON. */
export function cellOf(node: SourceNode, source: string): Cell {
  const text = node.kind === 'string' ? node.text : source.slice(node.from, node.to);
  const { toCell } = kindOf(valueOfNode(node));
  return toCell === undefined ? text : toCell(text);
}

function saysTheSame(node: SourceNode | undefined, text: string, cell: Cell | undefined, column: Column): boolean {
  const there = node === undefined ? null : cellOf(node, text);
  if (isEmpty(cell)) return spell(there) === spell(cell) || isEmpty(there);
  if (spell(there) === spell(cell)) return true;
  if (node === undefined) return false;
  const said = spell(cell).trim();
  if (node.kind === 'boolean') return booleanOf(said) === node.flag;
  if (node.kind === 'number') return isNumberShown(node.value, cell, column);
  if (node.kind !== 'string') return false;
  if (valueOf(cell, column) === node.text || saysText(cell, column, node.text)) return true;
  // A workbook's text is meant as it stands there, but for a number that the reader could not keep as one.
  const isNumber = typeof cell === 'number' || !column.isTyped || Math.abs(Number(said)) > Number.MAX_SAFE_INTEGER;
  return isNumber && isRespelled(node.text, cell, column);
}

/** Text files have numbers as the spreadsheet showed them: `118.000`, `50%`, and 12.504 as `12.50`. */
function isNumberShown(number: number, cell: Cell | undefined, { decimalMark, isFormatted }: Column): boolean {
  if (typeof cell === 'number') return hasSameDigits(cell, number);
  return readingsOf(spell(cell).trim(), decimalMark).some((amount) =>
    (isFormatted || amount.isFormatted ? isShownSo : isSpelledSo)(amount, number),
  );
}

const DAY_ORDERS = ['day-first', 'month-first'] as const;
const MOMENT = /^\d{4}-\d{2}-\d{2}(?:[T ]\d{2}:\d{2}(?::\d{2})?)?$/;
const DIGITS = /^[+-]?[\d.,]+(?:e[+-]?\d+)?$/i;

/**
 * Opened as CSV and saved again, `007` is 7, `1.10` is 1.1, and of 20 digits five are zeros. Nobody
 * changed these texts, and what was lost there must not be lost here.
 */
function isRespelled(text: string, cell: Cell | undefined, { decimalMark }: Column): boolean {
  const said = spell(cell).trim();
  if (!DIGITS.test(text) || !DIGITS.test(said)) return false;
  // Spreadsheets take zeros away, and people add them: 1.10 is no 1.1.
  const isPadded = ({ decimals }: Amount): boolean =>
    /^[+-]?0\d/.test(said) || (decimals > 0 && /^[^e]*0$/i.test(said));
  const isSame = (number: number): boolean =>
    typeof cell === 'number'
      ? hasSameDigits(cell, number)
      : readingsOf(said, decimalMark).some((amount) => !isPadded(amount) && isSpelledSo(amount, number));
  // The text may come from anybody, whatever mark this file has.
  return readingsOf(text.replace(/[.,]$/, ''), undefined).some(({ value }) => isSame(value));
}

/** A list or an object stands in its cell as JSON, and comes back as one. @throws ApiError where the cell is none any more. */
function writtenLike(node: SourceNode, cell: Cell | undefined, column: Column): string {
  if (node.kind === 'number' && typeof cell === 'string') return numberLike(node.value, cell, column);
  if (node.kind !== 'array' && node.kind !== 'object') return JSON.stringify(valueLike(node, cell, column));
  const text = spell(cell).trim();
  if (text === '' || 'fault' in parseSource(text))
    throw new ApiError('BAD_REQUEST', t.phrase('cellNotJson', { column: column.name }));
  return text;
}

/** The cell in the form of the value that it replaces: a text stays one, also where the whole column looks like numbers. */
function valueLike(node: SourceNode, cell: Cell | undefined, column: Column): Value {
  if (node.kind !== 'string' || typeof cell !== 'string') return valueOf(cell, column);
  if (!columnKindNamed(column.kind).isString) return cell;
  return momentLike(node.text, cell, column) ?? valueOf(cell, column);
}

/** A date or a moment in ISO 8601 stays one, also where not all of the column are dates. @throws ApiError where nobody knows its month. */
function momentLike(there: string, cell: string, column: Column): string | undefined {
  const [moment, other] = column.isTyped || !MOMENT.test(there) ? [] : momentsIn(cell.trim(), column.dayOrder);
  if (moment !== undefined && other !== undefined && column.hasEitherDates === true) {
    throw new ApiError(
      'BAD_REQUEST',
      t.phrase('ambiguousDate', { column: column.name, cell: cell.trim(), first: moment, second: other }),
    );
  }
  return other === undefined ? moment?.replace(' ', there.charAt(10) || ' ') : undefined;
}

const WHOLE_NUMBER = /^-?[1-9]\d{0,99}$/;
const EXPONENT = /\de[-+]?\d/i;

/** What replaces a number. @throws ApiError where the cell does not say which number it is: nobody would notice a wrong one. */
function numberLike(there: number, cell: string, column: Column): string {
  const text = cell.trim();
  // JSON has numbers of any length, and this one has more digits than a double already.
  if (Number.isInteger(there) && !Number.isSafeInteger(there) && WHOLE_NUMBER.test(text)) return text;
  const either = readingsOf(text, undefined);
  // The neighbours may mislead: with the other mark, the cell says what is there.
  const isDoubtful = either.length > 1 && either.some((amount) => isShownSo(amount, there));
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
  return JSON.stringify(amount?.isExact === true ? amount.value : valueOf(cell, column));
}

/** A cell that is not what people said of its column stays the text that it is. */
function valueOf(cell: Cell | undefined, column: Column): Value {
  const text = spell(cell);
  if (isEmpty(cell)) return column.kind === 'text' ? text : null;
  return columnKindNamed(column.kind).fromCell(cell ?? null, text.trim(), column) ?? text;
}
