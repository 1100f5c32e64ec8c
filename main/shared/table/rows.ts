/** Records as table rows: their cell texts and text search. */
import type { ColumnSpec, RecordRow } from '../../contract/index.ts';
import { BYTE_ORDER_MARK, parseSource } from '../merge/json-source.ts';
import { readRecord, fieldPlainText, type RecordField } from '../fields/record.ts';
import { looseMatcherOf, looseQueryOf } from '../search/loose.ts';
import { formatValue, kindNamed } from '../fields/kinds.ts';
import { withoutSuffix, withSlashes } from '../meaning/rows.ts';

export interface TableRow {
  readonly key: string;
  /** The record's JSON, or `undefined` if it is currently unreadable. */
  readonly text: string | undefined;
  /** The causal context with which the record was read. */
  readonly context: string;
  readonly inConflict: boolean;
  /** The fields in conflict, if the others can be edited. */
  readonly disputed?: readonly string[] | undefined;
  readonly versions?: RecordRow['versions'] | undefined;
  /** The parsed values, for sorting and filtering. */
  readonly values: Values;
  /** The fields with their exact JSON. */
  readonly fields: ReadonlyMap<string, RecordField>;
  /** The key and the cell texts, folded for search. */
  readonly sought: string;
}

/** The result of `JSON.parse`. */
type Values = Readonly<Record<string, unknown>>;

/** The name of the first column, which shows the record's key. */
export const NAME_COLUMN = '';

export interface Order {
  /** `NAME_COLUMN`, the name of a field, or that of `MANUAL_ORDER`. */
  readonly column: string;
  readonly isDown: boolean;
}

export const BY_NAME: Order = { column: NAME_COLUMN, isDown: false };
/** The order in which the rows were added or moved. */
export const MANUAL_ORDER: Order = { column: '\0place', isDown: false };

/** Returns `undefined` if the JSON is not a record, such as an array or an object with duplicate names. */
export function toTableRow(record: RecordRow): TableRow | undefined {
  const { key, text, context, siblings, disputed, versions } = record;
  const plain = {
    key,
    text,
    context,
    inConflict: siblings > 1,
    ...(disputed && { disputed }),
    ...(versions && { versions }),
  };
  if (text === undefined)
    return { ...plain, values: {}, fields: new Map(), sought: foldCaseAndAccents(withSlashes(key)) };
  const flat = readFlat(text);
  if (flat !== undefined) return new FlatRow(record, text, flat);
  const fields = fieldsIn(text);
  if (fields === undefined) return undefined;
  const words = [...fields.values()].map((field) => searchText(field.text, formatField(field)));
  return {
    ...plain,
    fields,
    values: JSON.parse(text.replace(BYTE_ORDER_MARK, '')) as Values,
    sought: foldCaseAndAccents([withSlashes(key), ...words].join('\n')),
  };
}

/**
 * The common case: a record without nesting, duplicate names or escapes. It builds `fields` and `sought` on first use,
 * because most of a table's thousands of rows are never displayed, and most tables are never searched.
 */
class FlatRow implements TableRow {
  readonly key: string;
  readonly text: string;
  readonly context: string;
  readonly inConflict: boolean;
  readonly disputed: readonly string[] | undefined;
  readonly versions: RecordRow['versions'];
  readonly values: Values;
  #fields: ReadonlyMap<string, RecordField> | undefined;
  #sought: string | undefined;

  constructor({ key, context, siblings, disputed, versions }: RecordRow, text: string, values: Values) {
    this.key = key;
    this.text = text;
    this.context = context;
    this.inConflict = siblings > 1;
    this.disputed = disputed;
    this.versions = versions;
    this.values = values;
  }

  get fields(): ReadonlyMap<string, RecordField> {
    return (this.#fields ??= fieldsIn(this.text) ?? new Map<string, RecordField>());
  }

  get sought(): string {
    return (this.#sought ??= foldCaseAndAccents(
      [withSlashes(this.key), ...flatWords(this.text, this.values)].join('\n'),
    ));
  }
}

/** Captures the source of a number that follows a field name. */
const WRITTEN = /\s*:\s*([^\s,}]+)/y;

/**
 * A fast path with `JSON.parse`, twenty times as fast as `parseSource`. Returns `undefined` if the record is not flat.
 */
function readFlat(text: string): Values | undefined {
  if (text.includes('\\')) return undefined;
  const values = parsedObject(text);
  if (values === undefined) return undefined;
  for (const name of Object.keys(values)) {
    const quoted = `"${name}"`;
    // The name occurs twice, as a duplicate field or as a value.
    if (text.includes(quoted, text.indexOf(quoted) + 1)) return undefined;
    if (typeof values[name] === 'object' && values[name] !== null) return undefined;
  }
  return values;
}

/** The searchable text of each cell of a flat record. */
function flatWords(text: string, values: Values): readonly string[] {
  const words: string[] = [];
  for (const [name, value] of Object.entries(values)) {
    if (typeof value === 'string') words.push(searchText(value, formatValue(value)));
    else if (typeof value === 'boolean') words.push(formatValue(value));
    else if (typeof value === 'number') {
      const quoted = `"${name}"`;
      WRITTEN.lastIndex = text.indexOf(quoted) + quoted.length;
      words.push(WRITTEN.exec(text)?.[1] ?? '');
    }
  }
  return words;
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

export function formatField(field: RecordField | undefined): string {
  return field === undefined ? '' : kindNamed(field.kind).format(fieldPlainText(field));
}

/** A string can be found both as it is stored and as it is displayed. */
function searchText(stored: string, displayed: string): string {
  return stored === '' || stored === displayed ? displayed : `${stored} ${displayed}`;
}

/**
 * Matches rows that contain every word, ignoring case and accents.
 * @param computed Returns further folded text of a row.
 */
export function matcherOf(words: string, computed?: (row: TableRow) => string): (row: TableRow) => boolean {
  const all = wordsOf(words);
  return (row) => all.every((word) => row.sought.includes(word) || computed?.(row).includes(word) === true);
}

/** Matches rows as loose search does: also in another spelling, or with one slip. */
export function looseRowMatcherOf(words: string, computed?: (row: TableRow) => string): (row: TableRow) => boolean {
  const query = looseQueryOf(foldCaseAndAccents(words));
  const matches = looseMatcherOf(query);
  return (row) => query.length > 0 && matches(`${row.sought}\n${computed?.(row) ?? ''}`);
}

/** Whether the text contains every word, ignoring case and accents. */
export function hasWords(text: string, words: string): boolean {
  const sought = foldCaseAndAccents(text);
  return wordsOf(words).every((word) => sought.includes(word));
}

function wordsOf(words: string): readonly string[] {
  return foldCaseAndAccents(words)
    .split(/\s+/)
    .filter((word) => word !== '');
}

/** Whether the field holds the name of every record that has it. */
export function repeatsNames(rows: readonly TableRow[], column: string, spec?: ColumnSpec): boolean {
  return rows.every((row) => {
    const value = rowFieldValue(row, column);
    return value === undefined || isNameOfRow(row.key, value, spec);
  });
}

/**
 * Whether a value is the row's key, apart from the hidden suffix and the kind of slash. In a text column, the key may
 * also have the number that an import gives to a repeated name.
 */
export function isNameOfRow(key: string, value: unknown, spec?: ColumnSpec): boolean {
  if (typeof value !== 'string' && typeof value !== 'number') return false;
  if (value === key) return true;
  const [text, name] = [withSlashes(withoutSuffix(String(value))).trim(), withSlashes(withoutSuffix(key))];
  return text === name || (spec?.kind === 'text' && text === name.replace(/ \(\d+\)$/, ''));
}

/** Returns `undefined` if the record has no such field. */
export function rowFieldValue({ values }: Pick<TableRow, 'values'>, column: string): unknown {
  return Object.hasOwn(values, column) ? values[column] : undefined;
}

export function foldCaseAndAccents(text: string): string {
  // Skips normalization for ASCII text. It is the most expensive step, and most text is ASCII.
  return /^[\0-\x7f]*$/.test(text) ? text.toLowerCase() : text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();
}
