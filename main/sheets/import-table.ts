/**
 * Rows into the records of a bucket: each a causal write of its own that covers what was read. What
 * somebody changed in the meantime is not overwritten: it then has two versions, as anywhere.
 */
import { ApiError, errorBody } from '../contract/api-error.ts';
import { Away } from '../engine/away.ts';
import type { RestoredKey, SheetReport } from '../contract/index.ts';
import { givingWay } from '../engine/backoff.ts';
import { encodeValue } from '../formats/values.ts';
import type { ReadOutcome } from '../../p2p/index.ts';
import type { Engine } from '../engine/engine.ts';
import { Reach } from '../engine/offline-fallback.ts';
import { isOfDeleted, ownChanges } from './later-changes.ts';
import { readNamed } from './padded-names.ts';
import { calledAsIn, changedRecord, datedAsIn, newRecord } from './record-row.ts';
import type { KeyedRow, KeyedTable } from './row-keys.ts';
import { ROWS_TOLD_MAX } from './sheet.ts';
import type { Column } from './table.ts';
import { t } from '../shared/messages/sheets.ts';

const ROWS_AT_ONCE = 16;
/** Rows whose records tell how fields are called, and which number of a date is the day. */
const ROWS_LOOKED_AT = 20;
const JSON_TYPE = 'application/json';

type Failure = SheetReport['failures'][number];
type Counts = { written: number; unchanged: number; later: number };

interface Imported {
  readonly is: 'written' | 'unchanged';
  /** Some fields were changed after the file was saved, and stay. */
  readonly isLater: boolean;
}

interface ImportOptions {
  readonly bucket: string;
  readonly dryRun: boolean;
  /** While others are away, this device is enough. */
  readonly isHereEnough?: boolean;
  /** Fields that others changed after the file was saved stay as they are, and what they deleted stays deleted. */
  readonly keepsLater?: boolean;
  /** Called before the first row, with what the records that are there tell of the columns. */
  readonly onColumns?: (columns: readonly Column[]) => void;
  /** Called after each row; `false` begins no more. */
  readonly onRow?: () => boolean;
  /** Called after each write, with what takes it back. */
  readonly onWritten?: (written: RestoredKey) => void;
}

export async function importTable(
  engine: Engine,
  keyed: KeyedTable,
  { bucket, dryRun, isHereEnough = false, keepsLater = false, onColumns, onRow, onWritten }: ImportOptions,
): Promise<Omit<SheetReport, 'headerRow' | 'warnings' | 'warned'>> {
  const counts: Counts = { written: 0, unchanged: 0, later: 0 };
  const failures: Failure[] = [];
  const rows = keyed.rows.values();
  const giveWay = givingWay();
  const away = new Away();
  const reach = new Reach(engine, isHereEnough);
  const table = { ...keyed, columns: await columnsAsThere(reach, keyed, bucket) };
  onColumns?.(table.columns);
  const work = async (): Promise<void> => {
    // All take from one iterator, so each row is taken once.
    for (const row of rows) {
      await giveWay();
      try {
        const { is, isLater } = await importRow(reach, table, row, {
          bucket,
          dryRun,
          keepsLater,
          away,
          ...(onWritten !== undefined && { onWritten }),
        });
        counts[is] += 1;
        counts.later += Number(isLater);
      } catch (error) {
        const { code, message } = errorBody(error);
        const phrase = error instanceof ApiError ? error.phrase : undefined;
        failures.push({ row: row.number, code, message, ...(phrase && { phrase }) });
      }
      if (onRow?.() === false) return;
    }
  };
  await Promise.all(Array.from({ length: ROWS_AT_ONCE }, work));
  const columns = table.columns.map(({ name, kind, isEitherDate }) => ({
    name,
    kind,
    ...(isEitherDate === true && { isEitherDate }),
  }));
  const told = failures.sort((a, b) => a.row - b.row).slice(0, ROWS_TOLD_MAX);
  const { later, ...done } = counts;
  return {
    dryRun,
    rows: table.rows.length,
    ...done,
    ...(later > 0 && { later }),
    columns,
    failures: told,
    failed: failures.length,
    ...away.field,
  };
}

/** Else the new rows of a table that was imported before would have fields of their own, and its dates other months. */
async function columnsAsThere(reach: Reach, { columns, rows }: KeyedTable, bucket: string): Promise<readonly Column[]> {
  let called = columns;
  for (const { key, plainKey, cells } of rows.slice(0, ROWS_LOOKED_AT)) {
    if (
      key instanceof ApiError ||
      called.every(({ name, field = name, hasEitherDates = false }) => field === name && !hasEitherDates)
    )
      continue;
    const named = await readNamed((name) => reach.read({ bucket, key: name }), key, plainKey).catch(() => undefined);
    // The rows say why, each for itself.
    if (named === undefined) return called;
    const [there] = named.read.siblings;
    const text = there?.value === undefined ? '' : encodeValue(there.value).value;
    called = datedAsIn(text, calledAsIn(text, called), cells);
  }
  return called;
}

/** @returns The version that is there, and its text; bytes that are none count as an empty one. */
function presentOf(
  key: string,
  siblings: ReadOutcome['siblings'],
): { readonly there: ReadOutcome['siblings'][number] | undefined; readonly before: string | undefined } {
  const [there, ...others] = siblings.filter(({ value }) => value !== undefined);
  if (others.length > 0)
    throw new ApiError('BAD_REQUEST', t.phrase('recordInConflict', { key, count: others.length + 1 }));
  const text = there?.value === undefined ? undefined : encodeValue(there.value);
  return { there, before: text?.encoding === 'base64' ? '' : text?.value };
}

/** A name that a spreadsheet has written otherwise stays as the record says it. @param found The name that the record has. */
function columnsFor(
  { key, isRespelled, namedBy }: KeyedRow,
  found: string,
  { columns }: KeyedTable,
): readonly Column[] {
  return isRespelled === true || found !== key ? columns.filter(({ index }) => index !== namedBy?.index) : columns;
}

async function importRow(
  reach: Reach,
  table: KeyedTable,
  row: KeyedRow,
  {
    bucket,
    dryRun,
    keepsLater,
    away,
    onWritten,
  }: Pick<ImportOptions, 'bucket' | 'dryRun' | 'keepsLater' | 'onWritten'> & { readonly away: Away },
): Promise<Imported> {
  const { cells, isNumbered } = row;
  if (row.key instanceof ApiError) throw row.key;
  const readKey = async (name: string): Promise<ReadOutcome> => {
    const read = await reach.read({ bucket, key: name });
    away.note(read);
    return read;
  };
  const {
    key,
    read: { context, siblings },
  } = await readNamed(readKey, row.key, row.plainKey);
  const { there, before } = presentOf(key, siblings);
  const columns = before === undefined ? table.columns : columnsFor(row, key, table);
  const isDeleted = before === undefined && context !== '';
  if (isDeleted && keepsLater && (await isOfDeleted(reach, { bucket, key }, columns, cells)))
    return { is: 'unchanged', isLater: true };
  const all = { own: columns, isLater: false };
  const { own, isLater } =
    before !== undefined && keepsLater ? await ownChanges(reach, { bucket, key }, before, columns, cells) : all;
  const after = before === undefined ? newRecord(columns, cells) : changedRecord(before, own, cells);
  if (after === undefined) throw new ApiError('BAD_REQUEST', t.phrase('notARecord', { key }));
  if (after === before) return { is: 'unchanged', isLater };
  if (isNumbered === true && before !== undefined)
    throw new ApiError('BAD_REQUEST', t.phrase('ambiguousName', { key }));
  if (dryRun) return { is: 'written', isLater };
  const covered = await reach.write({
    bucket,
    key,
    value: Buffer.from(after),
    contentType: JSON_TYPE,
    ...(context !== '' && { context }),
  });
  onWritten?.({ key, becomes: there === undefined ? 'back' : 'earlier', context: covered, was: there?.dot ?? '' });
  return { is: 'written', isLater };
}
