/** Records as rows of a table: what stands in a cell, which rows match some words, and what comes first. */
import type { RecordRow } from '../../../main/contract/index.ts';
import type { DecimalMark } from '../../../main/shared/merge/amounts.ts';
import { BYTE_ORDER_MARK, parseSource } from '../../../main/shared/merge/json-source.ts';
import { readRecord, textOf, type RecordField } from '../../../main/shared/fields/record.ts';
import { compareNames } from '../../ui/name-order.ts';
import { amountOf } from '../../../main/shared/fields/amounts.ts';
import { kindOf, kindNamed } from '../../../main/shared/fields/kinds.ts';
import { emptyKind } from '../../../main/shared/fields/kinds/empty.ts';
import { numberKind } from '../../../main/shared/fields/kinds/number.ts';

export interface TableRow {
  readonly key: string;
  /** `undefined`: it cannot be read now. */
  readonly text: string | undefined;
  /** Covers what was read. */
  readonly context: string;
  readonly inConflict: boolean;
  /** What stands in the fields, to sort and filter by. */
  readonly values: Values;
  /** The fields as they are written. */
  readonly fields: ReadonlyMap<string, RecordField>;
  /** Name and fields as they are searched. */
  readonly sought: string;
}

/** As `JSON.parse` gives them. */
type Values = Readonly<Record<string, unknown>>;

/** The name of the record, before the names of its fields. */
export const NAME_COLUMN = '';

export interface Order {
  /** `NAME_COLUMN`, or the name of a field. */
  readonly column: string;
  readonly isDown: boolean;
}

export const BY_NAME: Order = { column: NAME_COLUMN, isDown: false };

/** `undefined`: JSON that is no record, such as a list, or a name stands in it twice. */
export function rowOf({ key, text, context, siblings }: RecordRow): TableRow | undefined {
  const plain = { key, text, context, inConflict: siblings > 1 };
  if (text === undefined) return { ...plain, values: {}, fields: new Map(), sought: folded(key) };
  const flat = readFlat(text);
  if (flat !== undefined) return new FlatRow({ ...plain, text }, flat);
  const fields = fieldsIn(text);
  if (fields === undefined) return undefined;
  const words = [...fields.values()].map((field) => searchText(field.text, cellWords(field)));
  return {
    ...plain,
    fields,
    values: JSON.parse(text.replace(BYTE_ORDER_MARK, '')) as Values,
    sought: folded([key, ...words].join('\n')),
  };
}

/** What most records are: nothing nested, no name twice, no character escaped. */
interface Flat {
  readonly values: Values;
  /** The cells, as they are searched. */
  readonly words: readonly string[];
}

/** Makes its fields when it is looked at: a table has thousands of rows that nobody sees. */
class FlatRow implements TableRow {
  readonly key: string;
  readonly text: string;
  readonly context: string;
  readonly inConflict: boolean;
  readonly values: Values;
  readonly sought: string;
  #fields: ReadonlyMap<string, RecordField> | undefined;

  constructor(
    { key, text, context, inConflict }: Pick<TableRow, 'key' | 'context' | 'inConflict'> & { readonly text: string },
    { values, words }: Flat,
  ) {
    [this.key, this.text, this.context, this.inConflict, this.values] = [key, text, context, inConflict, values];
    this.sought = folded([key, ...words].join('\n'));
  }

  get fields(): ReadonlyMap<string, RecordField> {
    return (this.#fields ??= fieldsIn(this.text) ?? new Map<string, RecordField>());
  }
}

/** A number as it is written behind the name of its field. */
const WRITTEN = /\s*:\s*([^\s,}]+)/y;

/**
 * Twenty times as quick as to read where each value stands, and a table has thousands of rows.
 * @returns `undefined` where only that tells what it is.
 */
function readFlat(text: string): Flat | undefined {
  if (text.includes('\\')) return undefined;
  const values = parsedObject(text);
  if (values === undefined) return undefined;
  const words: string[] = [];
  for (const [name, value] of Object.entries(values)) {
    const quoted = `"${name}"`;
    const at = text.indexOf(quoted);
    // It may be the name of two fields, or a value as well.
    if (text.includes(quoted, at + 1)) return undefined;
    if (typeof value === 'string') words.push(searchText(value, formatValue(value)));
    else if (typeof value === 'boolean') words.push(formatValue(value));
    else if (typeof value === 'number') {
      WRITTEN.lastIndex = at + quoted.length;
      words.push(WRITTEN.exec(text)?.[1] ?? '');
    } else if (value !== null) return undefined;
  }
  return { values, words };
}

function parsedObject(text: string): Values | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Values) : undefined;
  } catch {
    return undefined;
  }
}

function fieldsIn(text: string): ReadonlyMap<string, RecordField> | undefined {
  const parsed = parseSource(text);
  const fields = 'root' in parsed ? readRecord(text, parsed.root) : undefined;
  return fields === undefined ? undefined : new Map(fields.map((field) => [field.name, field]));
}

/** The text of a cell. */
export function cellWords(field: RecordField | undefined): string {
  return field === undefined ? '' : kindNamed(field.kind).format(textOf(field));
}

/** The text of a cell, given its parsed value. */
export function formatValue(value: unknown): string {
  return kindOf(value).format(plainText(value));
}

function plainText(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value ?? null);
}

/** A string can be found both as it is stored and as it is displayed. */
function searchText(stored: string, displayed: string): string {
  return stored === '' || stored === displayed ? displayed : `${stored} ${displayed}`;
}

/** Every word has to stand somewhere in the row; case and accents do not count. */
export function matcherOf(words: string): (row: TableRow) => boolean {
  const matches = wordMatcher(words);
  return ({ sought }) => matches(sought);
}

/** Has the text all of these words, whatever their case and accents? */
export function hasWords(text: string, words: string): boolean {
  return wordMatcher(words)(folded(text));
}

function wordMatcher(words: string): (sought: string) => boolean {
  const all = folded(words)
    .split(/\s+/)
    .filter((word) => word !== '');
  return (sought) => all.every((word) => sought.includes(word));
}

/**
 * Numbers by value, then texts as the reader's language has them, `Shelf 2` before `Shelf 10`. What is
 * empty comes last in both directions. Keeps what it has read of each row: make one for each sorting.
 * @param decimalMark Of a column whose texts are amounts.
 */
export function comparing({ column, isDown }: Order, decimalMark?: DecimalMark): (a: TableRow, b: TableRow) => number {
  const byName = (a: TableRow, b: TableRow): number => compareNames(a.key, b.key);
  const sign = isDown ? -1 : 1;
  if (column === NAME_COLUMN) return (a, b) => sign * byName(a, b);
  const places = new Map<TableRow, Place>();
  const placeOf = (row: TableRow): Place => {
    const place = places.get(row) ?? placeFor(valueIn(row, column), decimalMark);
    places.set(row, place);
    return place;
  };
  return (a, b) => {
    const [left, right] = [placeOf(a), placeOf(b)];
    if (left.rank !== right.rank)
      return Math.max(left.rank, right.rank) === emptyKind.sortRank
        ? left.rank - right.rank
        : sign * (left.rank - right.rank);
    const by = typeof left.key === 'number' ? left.key - Number(right.key) : compareNames(left.key, String(right.key));
    return sign * by || byName(a, b);
  };
}

/** Does this field say nothing but the name, wherever it is there? */
export function repeatsNames(rows: readonly TableRow[], column: string): boolean {
  return rows.every((row) => {
    const value = valueIn(row, column);
    return value === undefined || (typeof value === 'number' ? String(value) : value) === row.key;
  });
}

/** `undefined`: the record has no such field. */
export function valueIn({ values }: Pick<TableRow, 'values'>, column: string): unknown {
  return Object.hasOwn(values, column) ? values[column] : undefined;
}

/** The row in its place among rows in this order. */
export function inserted(
  rows: readonly TableRow[],
  row: TableRow,
  compare: (a: TableRow, b: TableRow) => number,
): readonly TableRow[] {
  let [from, to] = [0, rows.length];
  while (from < to) {
    const middle = (from + to) >> 1;
    const there = rows[middle];
    if (there !== undefined && compare(there, row) < 0) from = middle + 1;
    else to = middle;
  }
  return rows.toSpliced(from, 0, row);
}

/** Where a value stands in a column: values of one rank are compared with each other. */
interface Place {
  readonly rank: number;
  readonly key: number | string;
}

function placeFor(value: unknown, decimalMark: DecimalMark | undefined): Place {
  const amount = amountOf(value, decimalMark);
  if (amount !== undefined) return { rank: numberKind.sortRank, key: amount };
  const { sortRank, sortKey } = kindOf(value === '' ? null : value);
  const text = plainText(value === '' ? null : value);
  return { rank: sortRank, key: sortKey?.(text) ?? text };
}

function folded(text: string): string {
  // Most text is plain, and taking accents off costs more than all the rest.
  return /^[\0-\x7f]*$/.test(text) ? text.toLowerCase() : text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();
}
