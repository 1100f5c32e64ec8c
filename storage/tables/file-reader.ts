/**
 * Reads a LevelDB folder without writing to it. LevelDB itself cannot open a folder on a full disk, because each opening
 * writes a table and a manifest. Formats: leveldb, doc/log_format.md and doc/table_format.md.
 *
 *     logs, replayed in memory ─┐
 *     each table of level 0    ─┼─► merged by key; the highest sequence number wins
 *     each deeper level        ─┘
 */
import { closeSync, openSync, readdirSync, readFileSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { justAfter, type KeyRange } from '../base/keyspace.ts';
import { type LiveTable, logRecords, readManifest } from './manifest.ts';
import * as format from './table-format.ts';
import { readVarint } from './varint.ts';

/** One entry of a row. `value` is `undefined` for a deletion. */
interface Row {
  readonly key: Buffer;
  readonly sequence: number;
  readonly value: Buffer | undefined;
}

const VALUE = 1;
const SEQUENCE_BYTES = 6;
/** A batch begins with its sequence number (8 bytes) and its number of rows (4). */
const BATCH_HEADER_BYTES = 12;
const INDEXES_CACHED = 64;
const BLOCKS_SAMPLED = 32;

export class FileReader {
  readonly status = 'open';
  readonly #dir: string;
  readonly #logged: readonly Row[];
  /** Each run is in key order, and its tables do not overlap. */
  readonly #runs: readonly (readonly LiveTable[])[];
  readonly #indexes = new Map<number, readonly format.DataBlock[]>();

  /**
   * @param batchesPerLog Later writes in each log are ignored.
   * @throws if the manifest cannot be read.
   */
  constructor(dir: string, batchesPerLog = Infinity) {
    const manifest = readManifest(dir);
    if (manifest === undefined) throw damaged('the manifest');
    const runs = new Map<string, LiveTable[]>();
    for (const table of manifest.tables.toSorted((a, b) => a.firstKey.compare(b.firstKey))) {
      const name = table.level === 0 ? `table ${table.number}` : `level ${table.level}`;
      runs.set(name, [...(runs.get(name) ?? []), table]);
    }
    const logs = readdirSync(dir).filter(
      (name) => batchesPerLog > 0 && /^\d+\.log$/.test(name) && Number.parseInt(name, 10) >= manifest.logNumber,
    );
    const batches = logs.flatMap((name) => {
      const records: (Buffer | undefined)[] = [];
      for (const record of logRecords(readFileSync(join(dir, name)))) if (records.push(record) >= batchesPerLog) break;
      return records;
    });
    this.#dir = dir;
    this.#runs = [...runs.values()];
    this.#logged = batches
      .flatMap((batch) => (batch === undefined ? [] : rowsOfBatch(batch)))
      .sort((a, b) => a.key.compare(b.key));
  }

  /** @throws `LEVEL_CORRUPTION` if a block that may hold the row is damaged. */
  getSync(key: Buffer): Buffer | undefined {
    const [row] = this.#rows({ gte: key, lt: justAfter(key) }, true);
    return row?.[1];
  }

  /** Skips damaged blocks, as LevelDB does. A chunk ends with the row that crosses `highWaterMarkBytes`. */
  iterator(range: KeyRange & { readonly highWaterMarkBytes: number }): {
    nextv(rows: number): Promise<[Buffer, Buffer][]>;
    close(): Promise<void>;
  } {
    const rows = this.#rows(range, false);
    const nextChunk = (rowsMax: number): [Buffer, Buffer][] => {
      const chunk: [Buffer, Buffer][] = [];
      for (let bytes = 0; chunk.length < rowsMax && bytes <= range.highWaterMarkBytes;) {
        const next = rows.next();
        if (next.done === true) break;
        chunk.push(next.value);
        bytes += next.value[1].length;
      }
      return chunk;
    };
    return {
      nextv: (rowsMax) => new Promise((resolve) => setImmediate(resolve)).then(() => nextChunk(rowsMax)),
      close: () => Promise.resolve(),
    };
  }

  /** Estimates the number and the uncompressed size of a table's rows from evenly spaced blocks. */
  measure(table: LiveTable): { readonly rows: number; readonly bytes: number } {
    const index = this.#indexOf(table);
    const step = Math.ceil(index.length / BLOCKS_SAMPLED);
    const sample = index.filter((_, at) => at % step === 0);
    const rows = sample.flatMap((block) => rowsOfBlock(this.#content(table, block)));
    const bytes = rows.reduce((sum, { key, value }) => sum + key.length + (value?.length ?? 0), 0);
    const scale = index.length / Math.max(sample.length, 1);
    return { rows: rows.length * scale, bytes: Math.max(bytes * scale, table.size) };
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  *#rows(range: KeyRange, isStrict: boolean): Generator<[Buffer, Buffer], void> {
    const sources = [this.#loggedRows(range), ...this.#runs.map((run) => this.#tableRows(run, range, isStrict))];
    const cursors = sources.map((source) => ({ source, row: source.next().value }));
    for (;;) {
      const [key] = cursors.flatMap(({ row }) => row?.key ?? []).sort((a, b) => a.compare(b));
      if (key === undefined) return;
      let newest: Row | undefined;
      for (const cursor of cursors) {
        for (; cursor.row?.key.equals(key) === true; cursor.row = cursor.source.next().value) {
          if (newest === undefined || cursor.row.sequence > newest.sequence) newest = cursor.row;
        }
      }
      if (newest?.value !== undefined) yield [key, newest.value];
    }
  }

  *#loggedRows({ gte, lt }: KeyRange): Generator<Row, undefined> {
    for (let at = firstFrom(this.#logged, ({ key }) => key, gte); ; at += 1) {
      const row = this.#logged[at];
      if (row === undefined || row.key.compare(lt) >= 0) return;
      yield row;
    }
  }

  *#tableRows(run: readonly LiveTable[], { gte, lt }: KeyRange, isStrict: boolean): Generator<Row, undefined> {
    for (const table of run.slice(firstFrom(run, ({ lastKey }) => lastKey, gte))) {
      if (table.firstKey.compare(lt) >= 0) return;
      const index = this.#indexOf(table);
      if (index.length === 0 && isStrict) throw damaged(`table ${table.number}`);
      for (const block of index.slice(firstFrom(index, ({ to }) => to, gte))) {
        if (block.from.compare(lt) >= 0) return;
        const rows = rowsOfBlock(this.#content(table, block));
        if (rows.length === 0 && isStrict) throw damaged(`a block of table ${table.number}`);
        yield* rows.filter(({ key }) => key.compare(gte) >= 0 && key.compare(lt) < 0);
      }
    }
    return undefined;
  }

  /** Empty if the footer or the index is damaged. */
  #indexOf(table: LiveTable): readonly format.DataBlock[] {
    const cached = this.#indexes.get(table.number);
    if (cached !== undefined) return cached;
    const footer = format.readFooter(
      this.#read(table, table.size - format.FOOTER_BYTES, format.FOOTER_BYTES),
      table.size,
    );
    const content = footer && this.#content(table, footer.index);
    const index = (content && format.readIndex(content)) ?? [];
    if (this.#indexes.size >= INDEXES_CACHED) this.#indexes.clear();
    this.#indexes.set(table.number, index);
    return index;
  }

  #content(table: LiveTable, { offset, size }: format.Handle): Buffer | undefined {
    const block = this.#read(table, offset, size + format.TRAILER_BYTES);
    return format.isIntact(block) ? format.decompressBlock(block) : undefined;
  }

  #read({ number }: LiveTable, offset: number, length: number): Buffer {
    const bytes = Buffer.alloc(length);
    const file = openSync(join(this.#dir, `${String(number).padStart(6, '0')}.ldb`), 'r');
    try {
      readSync(file, bytes, 0, length, offset);
    } finally {
      closeSync(file);
    }
    return bytes;
  }
}

/** Binary search for the first item whose key is not below `from`. */
function firstFrom<Item>(sorted: readonly Item[], keyOf: (item: Item) => Buffer, from: Buffer): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    const item = sorted[middle];
    if (item !== undefined && keyOf(item).compare(from) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Empty if the block is damaged. */
function rowsOfBlock(content: Buffer | undefined): readonly Row[] {
  const entries = (content && format.readEntries(content)) ?? [];
  if (entries.some(({ key }) => key.length < format.KEY_TRAILER_BYTES)) return [];
  return entries.map(({ key, value }) => {
    const end = key.length - format.KEY_TRAILER_BYTES;
    return {
      key: key.subarray(0, end),
      sequence: key.readUIntLE(end + 1, SEQUENCE_BYTES),
      value: key[end] === VALUE ? value : undefined,
    };
  });
}

function rowsOfBatch(batch: Buffer): readonly Row[] {
  const rows: Row[] = [];
  let offset = BATCH_HEADER_BYTES;
  const field = (): Buffer => {
    const length = readVarint(batch, offset);
    if (length === undefined) throw damaged('the log');
    offset = length.end + length.value;
    return batch.subarray(length.end, offset);
  };
  while (offset < batch.length) {
    const type = batch[offset];
    offset += 1;
    rows.push({
      key: field(),
      sequence: batch.readUIntLE(0, SEQUENCE_BYTES) + rows.length,
      value: type === VALUE ? field() : undefined,
    });
  }
  return rows;
}

function damaged(what: string): Error {
  return Object.assign(new Error(`${what} is damaged`), { code: 'LEVEL_CORRUPTION' });
}
