/**
 * Matches rows to records whose keys a spreadsheet has reformatted. Opening and saving a CSV file turns `007` into `7`,
 * which would create a second record. So a row without a record of its own name may match a record that no row names:
 *
 *     records    007   B12   1.1   1.10          row 7      007
 *     rows       7     B12   1.1   5             row 5      a new record
 */
import { ApiError } from '../../contract/api-error.ts';
import { createYielder } from '../../base/engine/backoff.ts';
import type { SheetReport } from '../../contract/exchange/sheet-report.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { listIndexPages } from '../../base/engine/every-key.ts';
import { readingsOfCell, readingsOfText } from './text-readings.ts';
import type { KeyedRow, KeyedTable } from './row-keys.ts';
import { cellToText } from '../../shared/fields/cell.ts';
import { t } from '../../shared/messages/sheets.ts';
import type { PhraseValue } from '../../contract/phrase.ts';

const NAMES_LISTED_MAX = 3;
/** One extra key shows that the list is incomplete. */
const NAMES_MAX = NAMES_LISTED_MAX + 1;
/** An exported file has about as many rows as its bucket has records. */
const SCANNED_KEYS_PER_ROW = 10;
/** A bucket of up to this many keys is scanned however few rows the file has. */
const SCANNED_KEYS_MIN = 5_000;

export type NormalizedName = NonNullable<SheetReport['respelled']>[number];

interface ScanOptions {
  readonly bucket: string;
  readonly acceptsStale: boolean;
  /** The search gives up, without matches, if the bucket has more keys than this. */
  readonly scannedKeysMax?: number;
}

/** Finds the rows that may match records with other keys. It lists the bucket only if a name could be reformatted. */
export async function normalizedNames(
  engine: Engine,
  { rows }: KeyedTable,
  { bucket, acceptsStale, scannedKeysMax = Number.POSITIVE_INFINITY }: ScanOptions,
): Promise<readonly NormalizedName[]> {
  const candidates: { readonly row: KeyedRow; readonly name: string; readonly readings: readonly string[] }[] = [];
  const giveWay = createYielder();
  for (const row of rows) {
    await giveWay();
    const readings =
      row.namedBy === undefined || row.id !== undefined
        ? []
        : readingsOfCell((row.storedCells ?? row.cells)[row.namedBy.index], row.namedBy);
    if (readings.length > 0) candidates.push({ row, name: nameIn(row), readings });
  }
  if (candidates.length === 0) return [];
  const named = new Set(rows.map((row) => (typeof row.key === 'string' ? row.key : nameIn(row))));
  const existing = new Set<string>();
  const others = new Map<string, string[]>();
  for await (const page of listIndexPages(engine, {
    bucket,
    withDeleted: false,
    acceptsStale,
    requiresAllOwners: false,
  }))
    for (const { key } of page) {
      existing.add(key);
      if (existing.size > scannedKeysMax) return [];
      if (!named.has(key)) for (const reading of readingsOfText(key)) addTo(others, reading, key);
    }
  return candidates.flatMap(({ row, name, readings }) => {
    const keys = existing.has(name)
      ? []
      : [...new Set(readings.flatMap((reading) => others.get(reading) ?? []))].slice(0, NAMES_MAX);
    return keys.length === 0 ? [] : [{ row: row.number, name, keys }];
  });
}

/**
 * Like `normalizedNames`, but with a bounded search, so that a small import into a large bucket does not wait for a
 * full listing. The result is only reported.
 */
export async function normalizedNamesForReport(
  engine: Engine,
  table: KeyedTable,
  bucket: string,
): Promise<readonly NormalizedName[]> {
  const scannedKeysMax = Math.max(SCANNED_KEYS_MIN, SCANNED_KEYS_PER_ROW * table.rows.length);
  return normalizedNames(engine, table, { bucket, acceptsStale: true, scannedKeysMax }).catch(() => []);
}

/** Caps each list, because thousands of article numbers may round to the same value. */
function addTo(others: Map<string, string[]>, reading: string, key: string): void {
  const keys = others.get(reading);
  if (keys === undefined) others.set(reading, [key]);
  else if (keys.length < NAMES_MAX) keys.push(key);
}

/**
 * Gives each matched row its record's key. A row fails if it matches several records, or shares its match with another
 * row.
 */
export function withMatchedKeys(table: KeyedTable, respelled: readonly NormalizedName[]): KeyedTable {
  const found = new Map(respelled.map((one) => [one.row, one.keys]));
  const rowsOf = new Map<string, number>();
  for (const { keys } of respelled) for (const key of keys) rowsOf.set(key, (rowsOf.get(key) ?? 0) + 1);
  const rows = table.rows.map((row): KeyedRow => {
    const [key, ...others] = found.get(row.number) ?? [];
    if (key === undefined || row.key instanceof ApiError) return row;
    const isSure = others.length === 0 && rowsOf.get(key) === 1;
    return isSure ? { ...row, key, isNormalized: true } : { ...row, key: ambiguousName(nameIn(row), [key, ...others]) };
  });
  return { ...table, rows };
}

function ambiguousName(name: string, keys: readonly string[]): ApiError {
  const records = keys
    .slice(0, NAMES_LISTED_MAX)
    .map((key): PhraseValue => t.phrase('quoted', { name: key }))
    .reduce((first, second) => t.phrase('either', { first, second }));
  const id = keys.length > NAMES_LISTED_MAX ? 'nameMatchesMany' : 'nameMatchesSome';
  return new ApiError('BAD_REQUEST', t.phrase(id, { name, records }));
}

function nameIn({ cells, storedCells = cells, namedBy }: KeyedRow): string {
  return cellToText(storedCells[namedBy?.index ?? 0]).trim();
}
