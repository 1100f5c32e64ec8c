/**
 * Removes the old entries of overwritten and deleted rows. LevelDB keeps them in older tables until a compaction
 * reaches them, and damage to a newer table would expose them again.
 *
 * A purge compacts spans of stored keys. LevelDB rewrites a table of the deepest level only when something is compacted
 * into it, so the purge first deletes a nonexistent key within the range of each table.
 */
import { StoreUnavailableError } from '../base/errors.ts';
import { type Database, type Operation, deleteStored } from './database.ts';
import { type LiveTable, liveTables, overlaps } from '../tables/manifest.ts';
import type { RowSpan } from '../tables/table-format.ts';

/** The database can be closed between two slices. */
const SLICE_BYTES = 16 * 1024 * 1024;
/** A generous bound on the temporary space that a compaction needs. A full disk would block all writes. */
export const PURGE_FREE_BYTES = 512 * 1024 * 1024;
/** Longer than a sequence number, which can end with 0xff. */
const FILLER = Buffer.alloc(8, 0xff);
/** Deletes a key that never exists. Writing it tests whether LevelDB accepts writes, and gives a table a second key. */
export const NO_ROW = deleteStored(Buffer.of(0));

interface PurgedStore {
  readonly dir: string;
  readonly database: Database;
  readonly commit: (rows: readonly Operation[]) => Promise<void>;
}

/** The span of one stored key, and of the keys that continue it with `\0`. */
export function spanOfKey(key: Buffer): RowSpan {
  return { from: justBefore(key), to: Buffer.concat([key, Buffer.of(0), FILLER]) };
}

/** The span of the stored keys that begin with `prefix`. */
export function spanOfPrefix(prefix: Buffer): RowSpan {
  return { from: justBefore(prefix), to: Buffer.concat([prefix, FILLER]) };
}

/**
 * Leaves one entry for each row within the spans, whose ends must not be keys of rows.
 * @throws StoreUnavailableError if that is not certain.
 */
export async function purgeSpans({ dir, database, commit }: PurgedStore, spans: readonly RowSpan[]): Promise<void> {
  // An empty commit removes the damaged blocks that a check has fenced.
  await commit([NO_ROW]);
  const { openings } = database;
  await database.flush();
  const tables = tablesIn(dir);
  let current = tables;
  for (const slice of slicesOfAll(spans, tables)) {
    // A slice is compacted down to its deepest level at the start. Meanwhile LevelDB may move old entries below that.
    for (let depth = 0; depthOf(slice, current) > depth; current = tablesIn(dir)) {
      await commit(touch(slice, depth === 0 ? tables : current));
      depth = depthOf(slice, current);
      await database.compactStored(slice.from, slice.to);
    }
  }
  // LevelDB reports a failed compaction only by refusing the next write. A reopen in between would hide that.
  await commit([NO_ROW]);
  if (database.openings !== openings) throw new StoreUnavailableError('the store was reopened');
}

function tablesIn(dir: string): readonly LiveTable[] {
  const tables = liveTables(dir);
  if (tables === undefined) throw new StoreUnavailableError('the list of tables cannot be read');
  return tables;
}

/** The level to which a compaction of the span moves its entries, or 0 if it has none. */
function depthOf(span: RowSpan, tables: readonly LiveTable[]): number {
  return tables.reduce((depth, table) => (overlaps(table, span) ? Math.max(depth, table.level, 1) : depth), 0);
}

function* slicesOfAll(spans: readonly RowSpan[], tables: readonly LiveTable[]): Generator<RowSpan> {
  for (const span of joined(spans, tables)) yield* slicesOf(span, tables);
}

/** Sorts the spans, and joins neighbours unless a whole table lies between them, so that they share a compaction. */
function joined(spans: readonly RowSpan[], tables: readonly LiveTable[]): readonly RowSpan[] {
  const unpassed = tables.toSorted((a, b) => b.lastKey.compare(a.lastKey));
  const result: RowSpan[] = [];
  for (const span of spans.toSorted((a, b) => a.from.compare(b.from))) {
    const passed = unpassed.splice(unpassed.findLastIndex(({ lastKey }) => lastKey.compare(span.from) >= 0) + 1);
    const last = result.at(-1);
    if (last === undefined || passed.some(({ firstKey }) => firstKey.compare(last.to) > 0)) result.push(span);
    else if (span.to.compare(last.to) > 0) result[result.length - 1] = { from: last.from, to: span.to };
  }
  return result;
}

/** Divides a span at the ends of tables, into slices of about `SLICE_BYTES`. */
export function slicesOf(span: RowSpan, tables: readonly LiveTable[]): readonly RowSpan[] {
  const ending = tables.filter((table) => overlaps(table, span) && table.lastKey.compare(span.to) < 0);
  const slices: RowSpan[] = [];
  let [from, bytes] = [span.from, 0];
  for (const { size, lastKey } of ending.sort((a, b) => a.lastKey.compare(b.lastKey))) {
    bytes += size;
    if (bytes < SLICE_BYTES) continue;
    slices.push({ from, to: lastKey });
    [from, bytes] = [lastKey, 0];
  }
  return [...slices, { from, to: span.to }];
}

/** Returns one harmless deletion within the range of each table of the slice. */
export function touch(slice: RowSpan, tables: readonly LiveTable[]): readonly Operation[] {
  return tables
    .filter((table) => overlaps(table, slice) && !table.lastKey.equals(slice.from))
    .map(({ lastKey }) => deleteStored(justBefore(lastKey.compare(slice.to) < 0 ? lastKey : slice.to)));
}

/**
 * Returns a stored key between `key` and its predecessor. It cannot be a real key: no plain key ends with `FILLER`, and
 * an altered encrypted key does not match its siv.
 */
function justBefore(key: Buffer): Buffer {
  const last = key.at(-1) ?? 0;
  return last === 0 ? key.subarray(0, -1) : Buffer.concat([key.subarray(0, -1), Buffer.of(last - 1), FILLER]);
}
