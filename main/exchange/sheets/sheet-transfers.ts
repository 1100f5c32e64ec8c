/** Spreadsheet imports and exports for the window, transferred in parts that report progress. */
import type { Engine } from '../../base/engine/engine.ts';
import { cellToText } from '../../shared/fields/cell.ts';
import type { TableRow } from './sheet.ts';
import type {
  ExportPart,
  Params,
  RestoredKey,
  SchemaChange,
  SheetPart,
  SheetReport,
  SheetSource,
} from '../../contract/index.ts';
import { beginBucket } from '../../data/records/everywhere.ts';
import { PART_MS, withinPart, type Transfer } from '../../base/engine/open-transfers.ts';
import { ApiError } from '../../contract/api-error.ts';
import { t } from '../../shared/messages/sheets.ts';
import type { Clock } from '../../base/runtime/clock.ts';

const PART_BYTES = 768 * 1024;
/** The number of example values per column. */
const EXAMPLES_MAX = 3;
const EXAMPLE_CHARS_MAX = 80;

/** Loaded on first use, so that the member starts faster. */
const sheets = () => import('./index.ts');

export class SheetImportTransfer implements Transfer {
  readonly #engine: Engine;
  readonly #options: Params<'startSheet'>;
  readonly #pieces: Uint8Array[] = [];
  #bytes = 0;
  #running: Promise<void> | undefined;
  #isStopped = false;
  #seen: Pick<SheetPart, 'columns' | 'rows' | keyof SheetSource> = { columns: [], headerRow: 0, rows: 0 };
  #done = 0;
  #report: SheetReport | undefined;
  /** Writes that the window has not received yet. */
  #written: RestoredKey[] = [];
  readonly #undoColumns: SchemaChange[] = [];

  constructor(engine: Engine, options: Params<'startSheet'>) {
    this.#engine = engine;
    this.#options = options;
  }

  async feed(bytes: Uint8Array | undefined, isLast: boolean): Promise<SheetPart> {
    const { SHEET_BYTES_MAX } = await sheets();
    this.#bytes += bytes?.length ?? 0;
    if (this.#bytes > SHEET_BYTES_MAX)
      throw new ApiError('VALUE_TOO_LARGE', t.phrase('fileTooLarge', { bytes: String(SHEET_BYTES_MAX) }));
    if (bytes !== undefined) this.#pieces.push(bytes);
    if (isLast) this.#running ??= this.#run();
    await withinPart(this.#engine.clock, this.#running);
    return {
      ...this.#seen,
      done: this.#done,
      isDone: this.#report !== undefined,
      ...this.takeWritten(),
      ...(this.#report !== undefined && { report: this.#report }),
    };
  }

  /** Returns the writes since the previous call, and the undo of all changes of columns. */
  takeWritten(): Pick<SheetPart, 'written' | 'undoColumns'> {
    const written = this.#written;
    this.#written = [];
    const undoColumns = [...this.#undoColumns];
    return { ...(written.length > 0 && { written }), ...(undoColumns.length > 0 && { undoColumns }) };
  }

  /** Finishes the rows in progress and starts no new ones. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#running?.catch(() => undefined);
  }

  async #run(): Promise<void> {
    const { importSheet } = await sheets();
    const {
      bucket,
      contentType = '',
      key,
      columns = [],
      dryRun,
      overwrites = false,
      respelled = false,
      headings,
      sheet,
      headerRow,
    } = this.#options;
    if (!dryRun) await beginBucket(this.#engine, bucket);
    this.#report = await importSheet(this.#engine, Buffer.concat(this.#pieces), {
      bucket,
      contentType,
      dryRun,
      isHereEnough: true,
      keepsLater: !overwrites,
      withPhrases: true,
      readsAmounts: true,
      onDeclared: (undo) => void this.#undoColumns.unshift(...undo),
      findsRespelled: respelled,
      choices: new Map(columns.map(({ name, ...choice }) => [name, choice])),
      keyColumn: key,
      hasHeadings: headings,
      sheet,
      headerRow,
      onTable: ({ columns: found, rows }, source) => {
        this.#pieces.length = 0;
        this.#seen = {
          columns: found.map(({ name, kind, isEitherDate, spec, index }) => ({
            name,
            kind,
            ...(isEitherDate && { isEitherDate }),
            ...(spec && { spec }),
            examples: examplesIn(rows, index),
          })),
          ...source,
          rows: rows.length,
        };
      },
      onRow: () => {
        this.#done += 1;
        return !this.#isStopped;
      },
      onWritten: (written) => void this.#written.push(written),
    });
  }
}

function examplesIn(rows: readonly TableRow[], index: number): readonly string[] {
  const examples: string[] = [];
  for (const { cells } of rows) {
    const text = cellToText(cells[index]).trim();
    if (text !== '' && !examples.includes(text)) examples.push(text.slice(0, EXAMPLE_CHARS_MAX));
    if (examples.length === EXAMPLES_MAX) break;
  }
  return examples;
}

export interface SheetExportOptions {
  readonly bucket: string;
  readonly format: 'csv' | 'xlsx';
  /** `undefined` exports all records. */
  readonly keys: readonly string[] | undefined;
}

export class SheetExport implements Transfer {
  readonly #clock: Clock;
  readonly #reading: Promise<void>;
  /** `undefined` until all records are read. */
  #chunks: AsyncIterator<Uint8Array, void> | undefined;
  #keys = 0;
  #missed: Pick<ExportPart, 'maybeStale' | 'away'> = {};
  #isStopped = false;

  constructor(engine: Engine, options: SheetExportOptions) {
    this.#clock = engine.clock;
    this.#reading = this.#read(engine, options);
    // The next call of `next()` throws the error.
    this.#reading.catch(() => undefined);
  }

  async next(): Promise<ExportPart> {
    await withinPart(this.#clock, this.#reading);
    const chunks: Uint8Array[] = [];
    let isDone = false;
    const dueMs = this.#clock.nowMs() + PART_MS;
    for (let bytes = 0; this.#chunks !== undefined && bytes < PART_BYTES && this.#clock.nowMs() < dueMs;) {
      const next = await this.#chunks.next();
      if (next.done === true) {
        isDone = true;
        break;
      }
      chunks.push(next.value);
      bytes += next.value.length;
    }
    return {
      text: Buffer.concat(chunks).toString('base64'),
      isBase64: true,
      keys: this.#keys,
      isDone,
      ...this.#missed,
    };
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#reading.catch(() => undefined);
  }

  async #read(engine: Engine, { bucket, format, keys }: SheetExportOptions): Promise<void> {
    const { exportTable, withoutKeys, writeTable } = await sheets();
    const table = await exportTable(engine, bucket, {
      ...(keys !== undefined && { only: keys }),
      isHereEnough: true,
      onRecord: () => {
        this.#keys += 1;
        return !this.#isStopped;
      },
    });
    if (table.away !== undefined || table.isMaybeStale === true)
      this.#missed = { maybeStale: true, ...(table.away && { away: table.away }) };
    this.#chunks = writeTable(await withoutKeys(table.rows), format);
  }
}
