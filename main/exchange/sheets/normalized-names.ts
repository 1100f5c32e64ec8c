/**
 * Matches rows to records whose keys a spreadsheet has reformatted. Opening and saving a CSV file turns `007` into `7`,
 * which would create a second record. So a row without a record of its own name may match a record that no row names:
 *
 *     records    007   B12   1.1   1.10          row 7      007
 *     rows       7     B12   1.1   5             row 5      a new record
 *
 * The base of an export proves such a match. Any other row fails, unless the caller has decided.
 */
import { ApiError } from '../../contract/api-error.ts';
import { createYielder } from '../../base/engine/backoff.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { listIndexPages } from '../../base/engine/every-key.ts';
import { readingsOfCell, readingsOfText } from './text-readings.ts';
import { copiedKey, type KeyedRow, type KeyedTable } from './row-keys.ts';
import type { FileBases } from './changes/export-base.ts';
import type { NormalizedName } from './tally.ts';
import { cellToText } from '../../shared/fields/cell.ts';
import { t } from '../../shared/messages/sheets.ts';
import type { PhraseValue } from '../../contract/phrase.ts';

const NAMES_LISTED_MAX = 3;
/** One extra key shows that the list is incomplete. */
const NAMES_MAX = NAMES_LISTED_MAX + 1;

interface ScanOptions {
  readonly bucket: string;
  readonly acceptsStale: boolean;
  readonly exported: FileBases | undefined;
}

/** Finds the rows that may match records with other keys. It lists the bucket only if a name could be reformatted. */
export async function normalizedNames(
  engine: Engine,
  { rows }: KeyedTable,
  { bucket, acceptsStale, exported }: ScanOptions,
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
  /** The keys that no row names, by the row that has their base. Their records may be deleted or renamed. */
  const unnamedByRow = new Map<number, string>();
  for await (const page of listIndexPages(engine, {
    bucket,
    withDeleted: exported !== undefined,
    acceptsStale,
    requiresAllOwners: false,
  }))
    for (const { key, live } of page) {
      if (live > 0) existing.add(key);
      if (named.has(key)) continue;
      for (const reading of live > 0 ? readingsOfText(key) : []) addTo(others, reading, key);
      const row = exported?.rowOfKey({ bucket, key });
      if (row !== undefined) unnamedByRow.set(row, key);
    }
  return candidates.flatMap(({ row: { number: row }, name, readings }): NormalizedName | [] => {
    const own = unnamedByRow.get(row);
    if (own !== undefined && readingsOfText(own).some((reading) => readings.includes(reading)))
      return { row, name, keys: [own], isProven: true };
    const keys = existing.has(name)
      ? []
      : [...new Set(readings.flatMap((reading) => others.get(reading) ?? []))].slice(0, NAMES_MAX);
    return keys.length === 0 ? [] : { row, name, keys };
  });
}

/** Caps each list, because thousands of article numbers may round to the same value. */
function addTo(others: Map<string, string[]>, reading: string, key: string): void {
  const keys = others.get(reading);
  if (keys === undefined) others.set(reading, [key]);
  else if (keys.length < NAMES_MAX) keys.push(key);
}

interface Choice {
  /** Whether rows without a proof are matched, or become new records. */
  readonly findsRespelled?: boolean;
  readonly withPhrases?: boolean;
}

/**
 * Gives each matched row its record's key. A row fails if it matches several records, or shares its match with another
 * row.
 */
export function withMatchedKeys(
  table: KeyedTable,
  respelled: readonly NormalizedName[],
  { findsRespelled, withPhrases }: Choice,
): KeyedTable {
  const found = new Map(respelled.map((one) => [one.row, one]));
  const rowsOf = new Map<string, number>();
  for (const { keys } of respelled) for (const key of keys) rowsOf.set(key, (rowsOf.get(key) ?? 0) + 1);
  /** The keys that a proven row has left to a later row with the same name. */
  const freed = new Set<unknown>();
  const rows = table.rows.map((row): KeyedRow => {
    const { keys: [key, ...others] = [], isProven } = found.get(row.number) ?? {};
    const copied = copiedKey(row);
    if (key === undefined) return copied !== undefined && freed.delete(copied) ? { ...row, key: copied } : row;
    if (isProven === true) {
      freed.add(row.key);
      const { isNumbered: _, ...proven } = row;
      return { ...proven, key, isNormalized: true };
    }
    if (findsRespelled === false || row.key instanceof ApiError) return row;
    const name = nameIn(row);
    if (others.length > 0 || rowsOf.get(key) !== 1) return { ...row, key: ambiguousName(name, [key, ...others]) };
    if (findsRespelled === true) return { ...row, key, isNormalized: true };
    const phrase = t.phrase(withPhrases === true ? 'nameRespelled' : 'nameRespelledOption', { name, key });
    return { ...row, key: new ApiError('BAD_REQUEST', phrase) };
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
