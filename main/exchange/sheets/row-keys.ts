/**
 * Gives each row its record's key, from the key column or derived from the row. Keys are deterministic, so importing a
 * file again finds the records of the first import.
 */
import { KEY_BYTES_MAX } from '../../../p2p/bounds.ts';
import { ApiError } from '../../contract/api-error.ts';
import { toKey } from '../../base/formats/names.ts';
import { isEmpty, cellToText, type Cell } from '../../shared/fields/cell.ts';
import { plainTitle } from '../../shared/meaning/rows.ts';
import type { Phrase } from '../../contract/phrase.ts';
import type { AmbiguousColumn, CellConflict } from '../../contract/exchange/sheet-report.ts';
import { keyOfCode } from './key-codes.ts';
import type { RowMatch } from './tally.ts';
import { KEY_COLUMN, type TableRow } from './sheet.ts';
import { type Column, repeatedIn, type Table } from './table.ts';
import { t } from '../../shared/messages/sheets.ts';

/** Leaves room for a suffix such as " (1234567)". */
const DERIVED_BYTES_MAX = KEY_BYTES_MAX - 12;

/** The row's key is empty, or an earlier row has it. Such a row can still become a new record. */
export class UnusableKey extends ApiError {
  readonly repeated: string | undefined;

  constructor(phrase: Phrase, repeated?: string) {
    super('BAD_REQUEST', phrase);
    this.repeated = repeated;
  }
}

export interface KeyedRow extends TableRow {
  /** An error if the row has no valid key. */
  readonly key: string | ApiError;
  /** Several rows have the same name and are numbered, so the key does not reliably identify an existing record. */
  readonly isNumbered?: true;
  /** The column that supplied the key. */
  readonly namedBy?: Column;
  /** The unpadded key, such as `7` for a cell displayed as `0007`. Used if only that key exists. */
  readonly plainKey?: string;
  /** True if the key belongs to an existing record and the cell holds a reformatted version of that key. */
  readonly isNormalized?: true;
  /** Set if `cells` has displayed texts in place of numbers. Keys and titles follow from the numbers. */
  readonly storedCells?: readonly Cell[];
  readonly match?: RowMatch;
  /** The row's new title may be a spreadsheet's conversion of the exported one. */
  readonly ambiguousTitle?: AmbiguousColumn;
  /** The row has a new title, and its record has got another one since the export. */
  readonly titleConflict?: CellConflict;
}

export interface KeyedTable {
  /** Excludes the `key` column of an export. */
  readonly columns: readonly Column[];
  readonly rows: readonly KeyedRow[];
  /** The file has the column `key`. */
  readonly isExport?: true;
}

/**
 * @param chosen The name of the key column.
 * @throws ApiError `BAD_REQUEST` if the table has no such column.
 */
export function keyRows(table: Table, chosen?: string): KeyedTable {
  const keyHeading = table.ids?.keyHeading ?? KEY_COLUMN;
  const named = table.columns.find(({ name }) => name === (chosen ?? keyHeading));
  if (named === undefined && chosen !== undefined) {
    const names = table.columns.map(({ name }) => `"${name}"`).join(', ');
    throw new ApiError(
      'BAD_REQUEST',
      names === '' ? t.phrase('noColumns', { column: chosen }) : t.phrase('noSuchColumn', { column: chosen, names }),
    );
  }
  if (named === undefined) return { columns: table.columns, rows: deriveKeys(table) };
  const isExportKey = named.name === keyHeading;
  const columns = isExportKey ? table.columns.filter((column) => column !== named).map(asExported) : table.columns;
  const taken = new Map<string, number>();
  const rows = table.rows.map((row) => {
    const key = attempt(() => givenKey(row, named, isExportKey));
    if (typeof key !== 'string') return { ...row, key };
    const before = taken.get(key);
    taken.set(key, before ?? row.number);
    return {
      ...row,
      namedBy: named,
      key:
        before === undefined
          ? key
          : new UnusableKey(
              t.phrase('duplicateKey', {
                row: String(before),
                column: named.name,
                key: cellToText(row.cells[named.index]).trim(),
              }),
              key,
            ),
    };
  });
  return { columns, rows, ...(isExportKey && { isExport: true }) };
}

/**
 * Restores the field name of an exported column. A second `key` column is the record's own `key` field, and spaces in a
 * heading are part of the name.
 */
function asExported(column: Column): Column {
  const { name, heading = '' } = column;
  if (name === `${KEY_COLUMN} (2)`) return { ...column, name: KEY_COLUMN };
  return heading.trim() === '' ? column : { ...column, field: heading };
}

function givenKey(row: TableRow, column: Column, isExact: boolean): string {
  const text = cellToText(row.cells[column.index]);
  if (isEmpty(text)) throw new UnusableKey(t.phrase('keyMissing', { column: column.name }));
  return toKey(isExact ? (keyOfCode(text) ?? text) : text.trim());
}

/** Derives each key from the row's first filled cell, and numbers duplicates. */
export function deriveKeys({ columns, rows }: Pick<Table, 'columns' | 'rows'>): readonly KeyedRow[] {
  const naming = rows.map(({ cells, repeated = [] }) =>
    columns.find(({ index }) => !isEmpty(cells[index]) && !repeated.includes(index)),
  );
  const names = rows.map(
    ({ cells, number }, at) => keyFromText(cellToText(cells[naming[at]?.index ?? 0])) || `Row ${number}`,
  );
  const repeated = repeatedIn(names);
  const used = new Set<string>();
  const nextOf = new Map<string, number>();
  return rows.map((row, at) => {
    const name = names[at] ?? '';
    let count = nextOf.get(name) ?? 1;
    while (used.has(numbered(name, count))) count += 1;
    const key = numbered(name, count);
    nextOf.set(name, count + 1);
    used.add(key);
    const namedBy = naming[at];
    return {
      ...row,
      key: attempt(() => toKey(key)),
      ...(repeated.has(name) && { isNumbered: true }),
      ...(namedBy !== undefined && { namedBy }),
    };
  });
}

/** Whether a row that begins with this text can get the key. */
export function isDerivedFrom(key: string, text: string): boolean {
  return [key, key.replace(/ \(\d+\)$/, '')].includes(keyFromText(text));
}

/** The row's key, if an earlier row has it too. */
export function copiedKey({ key }: KeyedRow): string | undefined {
  return key instanceof UnusableKey ? key.repeated : undefined;
}

export function numbered(name: string, count: number): string {
  return count === 1 ? name : `${name} (${count})`;
}

/** Turns a cell's text into a key. */
export function keyFromText(text: string): string {
  return truncate(text.replace(/[\p{Cc}\s]+/gu, ' ').trim());
}

/** A cell's text as titles are compared. */
export function comparedText({ cells, storedCells = cells }: KeyedRow, column: Column | undefined): string {
  return column === undefined ? '' : plainTitle(cellToText(storedCells[column.index]));
}

/** Truncates at a character boundary. */
function truncate(text: string): string {
  return Buffer.from(text.normalize('NFC'))
    .subarray(0, DERIVED_BYTES_MAX)
    .toString('utf8')
    .replace(/\uFFFD$/, '')
    .trim();
}

function attempt(run: () => string): string | ApiError {
  try {
    return run();
  } catch (error) {
    if (error instanceof ApiError) return error;
    throw error;
  }
}
