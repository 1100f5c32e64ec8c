/**
 * Writes the rows of a table as records. Each write carries the causal context of the preceding read, so a concurrent
 * change is not overwritten: the record gets two versions instead.
 */
import { ApiError, errorBody } from '../../contract/api-error.ts';
import { OfflineDevices } from '../../base/engine/away.ts';
import type { RestoredKey, SheetReport } from '../../contract/index.ts';
import type { Phrase } from '../../contract/phrase.ts';
import type { SheetWarning } from '../../contract/sheet-report.ts';
import { createYielder } from '../../base/engine/backoff.ts';
import { encodeValue } from '../../base/formats/values.ts';
import type { ReadOutcome } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { BulkAccess } from '../../base/engine/offline-fallback.ts';
import { matchesDeleted, ownChanges } from './later-changes.ts';
import { readNamed } from './padded-names.ts';
import { LinkCells, type LinkOptions } from './columns/link-cells.ts';
import { withCounts } from '../../data/moves/reads.ts';
import { cellToText, type Cell } from '../../shared/fields/cell.ts';
import {
  withFieldNamesOf,
  changedRecord,
  columnsKeptAsText,
  withDayOrderOf,
  newRecord,
  storedCell,
} from './record-row.ts';
import type { KeyedRow, KeyedTable } from './row-keys.ts';
import { REPORTED_ROWS_MAX } from './sheet.ts';
import type { Column } from './table.ts';
import { t } from '../../shared/messages/sheets.ts';
import { inBatches } from '../../base/engine/batches.ts';
import { groupsOf, UNSIZED_BYTES } from '../../base/engine/groups.ts';
import { NewKeys } from '../../base/engine/new-keys.ts';

/** The number of rows whose existing records are sampled for field names and the order of day and month. */
const SAMPLE_ROWS = 20;
const JSON_TYPE = 'application/json';

type Failure = SheetReport['failures'][number];
type Counts = { written: number; unchanged: number; later: number };

interface Imported {
  readonly is: 'written' | 'unchanged';
  /** The record has fields that changed after the file was saved. They keep their values. */
  readonly isLater: boolean;
}

interface ImportOptions extends LinkOptions {
  /** Falls back to the local copy if other devices are offline. */
  readonly isHereEnough?: boolean;
  /** Keeps changes and deletions that were made after the file was saved. */
  readonly keepsLater?: boolean;
  /** Called before the first row, with the columns as adjusted to the existing records. */
  readonly onColumns?: (columns: readonly Column[]) => void;
  /** Called after each row. Returning `false` stops the import after the rows that have begun. */
  readonly onRow?: () => boolean;
  readonly onWarning: (row: number, code: SheetWarning['code'], phrase: Phrase) => void;
  /** Awaited before each write, with the cells of its row. */
  readonly beforeWrite: (cells: readonly Cell[]) => Promise<void>;
  /** Called after each write, with its undo information. */
  readonly onWritten?: (written: RestoredKey) => void;
}

export async function importTable(
  engine: Engine,
  keyed: KeyedTable,
  options: ImportOptions,
): Promise<Omit<SheetReport, 'headerRow' | 'warnings' | 'warned'>> {
  const { bucket, dryRun, isHereEnough = false, onColumns, onRow } = options;
  const counts: Counts = { written: 0, unchanged: 0, later: 0 };
  const failures: Failure[] = [];
  const giveWay = createYielder();
  const away = new OfflineDevices();
  const batched = inBatches(engine);
  const reach = new BulkAccess(batched, isHereEnough);
  const newKeys = new NewKeys(engine, (page) => away.note(page));
  const table = { ...keyed, columns: await adjustToExisting(reach, keyed, bucket) };
  onColumns?.(table.columns);
  const links = new LinkCells(engine, table, options);
  const context = { keepsLater: false, ...options, engine: batched, away, links };
  const run = { isStopped: false };
  const work = async (row: KeyedRow, isNew: boolean): Promise<void> => {
    try {
      const { is, isLater } = await importRow(reach, table, { row, isNew }, context);
      counts[is] += 1;
      counts.later += Number(isLater);
    } catch (error) {
      const { code, message } = errorBody(error);
      const phrase = error instanceof ApiError ? error.phrase : undefined;
      failures.push({ row: row.number, code, message, ...(phrase && { phrase }) });
    }
    if (onRow?.() === false) run.isStopped = true;
  };
  for (const rows of links.rounds().flatMap((round) => [...groupsOf(round, bytesOf)])) {
    if (run.isStopped) break;
    const added = await newRows(newKeys, bucket, rows);
    for (const group of groupsOf(rows, (row) => (added.has(row) ? 0 : UNSIZED_BYTES))) {
      await giveWay();
      if (!run.isStopped) await Promise.all(group.map((row) => work(row, added.has(row))));
    }
  }
  const columns = table.columns.map(({ name, kind, isEitherDate }) => ({
    name,
    kind,
    ...(isEitherDate === true && { isEitherDate }),
  }));
  const reported = failures.sort((a, b) => a.row - b.row).slice(0, REPORTED_ROWS_MAX);
  const { later, ...done } = counts;
  return {
    dryRun,
    rows: table.rows.length,
    ...done,
    ...(later > 0 && { later }),
    columns,
    failures: reported,
    failed: failures.length,
    ...away.field,
  };
}

/** Approximates the size of a row's record. */
function bytesOf({ cells }: KeyedRow): number {
  return cells.reduce<number>((sum, cell) => sum + (typeof cell === 'string' ? cell.length : 0), 0);
}

/** The rows whose keys were never written, as far as a listing shows. They need no read. */
async function newRows(newKeys: NewKeys, bucket: string, rows: readonly KeyedRow[]): Promise<ReadonlySet<KeyedRow>> {
  const names = rows.flatMap((row) =>
    typeof row.key === 'string' && row.plainKey === undefined ? [{ bucket, key: row.key, row }] : [],
  );
  const found = await newKeys.among(names);
  return new Set(names.filter((name) => found.has(name)).map(({ row }) => row));
}

/**
 * Adjusts field names and the order of day and month to the existing records, so that new rows match those of an
 * earlier import.
 */
async function adjustToExisting(
  reach: BulkAccess,
  { columns, rows }: KeyedTable,
  bucket: string,
): Promise<readonly Column[]> {
  let adjusted = columns;
  for (const { key, plainKey, cells } of rows.slice(0, SAMPLE_ROWS)) {
    if (
      key instanceof ApiError ||
      adjusted.every(
        ({ name, field = name, spec, hasEitherDates = false }) =>
          (field === name || spec !== undefined) && !hasEitherDates,
      )
    )
      continue;
    const named = await readNamed((name) => reach.read({ bucket, key: name }), key, plainKey).catch(() => undefined);
    // Ignore a failed read here; importing the row reports the error.
    if (named === undefined) return adjusted;
    const [stored] = named.read.siblings;
    const text = stored?.value === undefined ? '' : encodeValue(stored.value).value;
    adjusted = withDayOrderOf(text, withFieldNamesOf(text, adjusted), cells);
  }
  return adjusted;
}

/**
 * The stored version and its text. A binary value counts as empty text.
 * @throws ApiError if the record has several versions.
 */
function storedVersion(
  key: string,
  siblings: ReadOutcome['siblings'],
): { readonly stored: ReadOutcome['siblings'][number] | undefined; readonly before: string | undefined } {
  const [stored, ...others] = siblings.filter(({ value }) => value !== undefined);
  if (others.length > 0)
    throw new ApiError('BAD_REQUEST', t.phrase('recordInConflict', { key, count: others.length + 1 }));
  const text = stored?.value === undefined ? undefined : encodeValue(stored.value);
  return { stored, before: text?.encoding === 'base64' ? '' : text?.value };
}

/**
 * Omits the name column if the spreadsheet reformatted the name, so that the record keeps its own spelling.
 * @param found The key of the existing record.
 */
function columnsFor(
  { key, isNormalized, namedBy }: KeyedRow,
  found: string,
  { columns }: KeyedTable,
): readonly Column[] {
  return isNormalized === true || found !== key ? columns.filter(({ index }) => index !== namedBy?.index) : columns;
}

/** A message for each count that the row skips as outdated, since the cell may be a stocktaking instead. */
function keptCounts(
  before: string | undefined,
  outdated: readonly Column[],
  cells: readonly Cell[],
): readonly Phrase[] {
  return outdated
    .filter(({ spec }) => spec?.kind === 'count')
    .map((column) =>
      t.phrase('countKept', {
        column: column.name,
        cell: cellToText(cells[column.index]),
        stored: cellToText(storedCell(before ?? '', column)),
      }),
    );
}

interface RowContext extends ImportOptions {
  readonly keepsLater: boolean;
  readonly engine: Engine;
  readonly away: OfflineDevices;
  readonly links: LinkCells;
}

async function readRecord(
  reach: BulkAccess,
  { key, plainKey, isNew }: { readonly key: string; readonly plainKey: string | undefined; readonly isNew: boolean },
  { engine, bucket, away }: RowContext,
): Promise<{ readonly key: string; readonly read: Pick<ReadOutcome, 'context' | 'siblings'> }> {
  if (isNew) return { key, read: { context: '', siblings: [] } };
  const readKey = async (name: string): Promise<ReadOutcome> => {
    const read = await reach.read({ bucket, key: name });
    away.note(read);
    // Versions that differ only in their counts are one record, as in an export.
    return read.siblings.length > 1 ? withCounts(engine, { bucket, key: name }, read) : read;
  };
  return readNamed(readKey, key, plainKey);
}

async function importRow(
  reach: BulkAccess,
  table: KeyedTable,
  { row, isNew }: { readonly row: KeyedRow; readonly isNew: boolean },
  options: RowContext,
): Promise<Imported> {
  const { bucket, dryRun, keepsLater, links, beforeWrite, onWritten, onWarning } = options;
  const { isNumbered } = row;
  if (row.key instanceof ApiError) throw row.key;
  const {
    key,
    read: { context, siblings },
  } = await readRecord(reach, { key: row.key, plainKey: row.plainKey, isNew }, options);
  const { stored, before } = storedVersion(key, siblings);
  const cells = await links.resolve(row, before);
  const columns = before === undefined ? table.columns : columnsFor(row, key, table);
  const isDeleted = before === undefined && context !== '';
  if (isDeleted && keepsLater && (await matchesDeleted(reach, { bucket, key }, columns, cells)))
    return { is: 'unchanged', isLater: true };
  const all = { own: columns, outdated: [] };
  const { own, outdated } =
    before !== undefined && keepsLater ? await ownChanges(reach, { bucket, key }, before, columns, cells) : all;
  const isLater = outdated.length > 0;
  keptCounts(before, outdated, cells).forEach((phrase) => onWarning(row.number, 'COUNT_KEPT', phrase));
  const after = before === undefined ? newRecord(columns, cells) : changedRecord(before, own, cells);
  if (after === undefined) throw new ApiError('BAD_REQUEST', t.phrase('notARecord', { key }));
  if (after === before) return { is: 'unchanged', isLater };
  if (isNumbered === true && before !== undefined)
    throw new ApiError('BAD_REQUEST', t.phrase('ambiguousName', { key }));
  columnsKeptAsText(before, after, own, cells).forEach(({ name, index }) =>
    onWarning(row.number, 'NOT_A_NUMBER', t.phrase('keptAsText', { column: name, cell: cellToText(cells[index]) })),
  );
  if (dryRun) return { is: 'written', isLater };
  await beforeWrite(cells);
  const covered = await reach.write({
    bucket,
    key,
    value: Buffer.from(after),
    contentType: JSON_TYPE,
    ...(context !== '' && { context }),
  });
  onWritten?.({ key, becomes: stored === undefined ? 'back' : 'earlier', context: covered, was: stored?.dot ?? '' });
  return { is: 'written', isLater };
}
