/**
 * Keeps the parsed rows and the keys of recently read buckets, for queries and tables. Each use is checked by a hash:
 * a row against its listed version, and the keys against the owners' Merkle trees. See main/data/records/README.md.
 */
import type { BucketSettings, ListOutcome, Store } from '../../../p2p/index.ts';
import { expectWithRetry } from '../../base/engine/backoff.ts';
import { excusingSignedOff } from '../../base/engine/signed-off.ts';
import type { Engine, Ownership } from '../../base/engine/engine.ts';
import { jsonOf } from '../../base/formats/values.ts';
import { within } from '../../base/runtime/clock.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import type { RecordRow } from '../../contract/index.ts';
import { toTableRow, type TableRow } from '../../shared/table/rows.ts';
import { COUNTED_ROW_BYTES, CountedRow, type Grow } from './counted-row.ts';
import { Shapes, stringBytes } from './heap-bytes.ts';
import { type CachedRow, entryBytes, KeyIndex, type ListedKey, toScanEntry } from './key-index.ts';

export interface RowsHost {
  readonly session: { readonly rows: RowCache };
}

export interface RowCacheInit {
  readonly engine: Engine;
  readonly store: Pick<Store, 'list'>;
  readonly ownership: Pick<Ownership, 'ownsAll'>;
  readonly bytesMax?: number;
}

export interface ParsedRecord extends RecordRow {
  /** `undefined` if the JSON is not a record. */
  readonly row: TableRow | undefined;
}

export interface ListedPage extends Omit<ListOutcome, 'kind' | 'entries'> {
  readonly entries: readonly ListedKey[];
}

/** Returns `undefined` if the engine has to list that page. */
export type CachedListing = (after: string | undefined, limit: number) => ListedPage | undefined;

interface Table {
  readonly bucket: string;
  /** Stops when the table is evicted. */
  readonly scope: Scope;
  /** The same stored version reads differently under another resolution. */
  readonly resolution: BucketSettings['resolution'];
  readonly rows: Map<string, CachedRow>;
  /** The running reads of the store, by their first key. */
  readonly reads: Map<string, Promise<unknown>>;
  readonly shapes: Shapes;
  readonly grow: Grow;
  /** The memory of the rows and their shapes. */
  rowBytes: number;
  isUsed: boolean;
  index?: KeyIndex | undefined;
  refresh?: Promise<true> | undefined;
  /** The earliest time at which a discarded index is loaded again. */
  reloadMs?: number;
}

/** Fits 200,000 rows of six short fields. */
const BYTES_MAX = 256 * 1024 * 1024;
/** A `CachedRow` without its strings, and its entry in a map that is a quarter full. */
const ROW_BYTES = 88 + 112;
/** Each table adds a listener to every write. */
const TABLES_MAX = 16;
/** A table is evicted after a whole interval without a read. */
const IDLE_MS = 5 * 60_000;
/** With more changed keys, loading the index again is about as cheap as reading each. */
const CHANGED_MAX = 1_000;
/** Keeps an import or a damaged store from causing a load for each page. */
const RELOAD_MS = 10_000;
/** If the disk takes longer, the engine lists the keys, because it can ask peers. */
const STALL_MS = 400;

export class RowCache {
  readonly #scope: Scope;
  readonly #init: Required<RowCacheInit>;
  /** Least recently used first. */
  readonly #tables = new Map<string, Table>();

  constructor(scope: Scope, init: RowCacheInit) {
    this.#scope = scope;
    this.#init = { bytesMax: BYTES_MAX, ...init };
  }

  /** An upper bound on the memory of all tables. */
  get bytes(): number {
    let bytes = 0;
    for (const { rowBytes, index } of this.#tables.values()) bytes += rowBytes + (index?.bytes ?? 0);
    return bytes;
  }

  /**
   * Returns the cached keys if the engine's `list` would return the same, and otherwise `undefined`. The keys are
   * loaded once a caller continues after a cursor, so that small buckets and first pages do not wait for them.
   */
  async listing(
    sources: { readonly bucket: string; readonly isHere?: boolean; readonly isThorough?: boolean },
    cursor: string | undefined,
    signal?: AbortSignal,
  ): Promise<CachedListing | undefined> {
    const { engine, ownership } = this.#init;
    const table = this.#use(sources.bucket);
    if ((cursor === undefined && table.reloadMs === undefined) || !ownership.ownsAll(table.bucket)) return undefined;
    const index = await this.#refreshedIndex(table, signal);
    if (index === undefined) return undefined;
    const probe = { kind: 'list', ...sources, prefix: '', limit: 1, withDeleted: true, withDigest: true } as const;
    const before = index.digest;
    const { digest, ...marks } = await expectWithRetry(excusingSignedOff(engine), probe, 'listed');
    if (digest === undefined) return undefined;
    if (digest !== index.digest) {
      const isChanging = index.changed.size > 0 || table.refresh !== undefined || index.digest !== before;
      if (!isChanging) table.index = undefined;
      return undefined;
    }
    return (after, limit) => {
      const page = index.page(after, limit);
      // An index row does not show which sibling wins.
      const isUnclear = table.resolution === 'lww' && page.entries.some(({ siblings }) => siblings > 1);
      return isUnclear ? undefined : { ...marks, ...page };
    };
  }

  /**
   * Returns the records of one group of listed keys, in order.
   * @param readOther Reads a key that has siblings, or whose listed version is not stored here. Its result may depend
   * on other keys and devices, and is not cached.
   */
  async read(
    bucket: string,
    entries: readonly ListedKey[],
    readOther: (key: string) => Promise<RecordRow | undefined>,
  ): Promise<readonly (CachedRow | RecordRow)[]> {
    const table = this.#use(bucket);
    const cached = entries.map((entry) => cachedRow(table, entry));
    if (cached.every((row) => row !== undefined)) return cached;
    const loaded = await this.#loadOnce(table, entries);
    if (loaded.every((row) => row !== undefined)) return loaded;
    const rows = entries.map(async ({ key }, at) => loaded[at] ?? readOther(key));
    return (await Promise.all(rows)).filter((row) => row !== undefined);
  }

  /** Like `read`, with the parsed values. */
  async readParsed(...[bucket, ...rest]: Parameters<RowCache['read']>): Promise<readonly ParsedRecord[]> {
    const records = await this.read(bucket, ...rest);
    const table = this.#use(bucket);
    return records.map((record) => {
      if (!('isParsed' in record)) return toParsedRecord(record);
      if (record.isParsed) return record;
      const row = toTableRow(record);
      if (row !== undefined) {
        if (table.rows.get(record.key) !== record) return { ...record, row };
        const { values, bytes } = table.shapes.share(row.values);
        if (!table.grow(record, COUNTED_ROW_BYTES + bytes)) return { ...record, row };
        record.row = new CountedRow(record, values, table.grow);
      }
      record.isParsed = true;
      return record;
    });
  }

  /** Concurrent scans miss the same groups, so all but the first wait and then find the rows cached. */
  async #loadOnce(table: Table, entries: readonly ListedKey[]): Promise<readonly (CachedRow | undefined)[]> {
    const id = entries[0]?.key ?? '';
    if (table.reads.has(id)) await Promise.allSettled([table.reads.get(id)]);
    const loading = this.#load(table, entries).finally(() => table.reads.delete(id));
    table.reads.set(id, loading);
    return loading;
  }

  async #load(table: Table, entries: readonly ListedKey[]): Promise<readonly (CachedRow | undefined)[]> {
    const rows = entries.map((entry) => cachedRow(table, entry));
    const missing = entries.filter((_, at) => rows[at] === undefined);
    if (missing.length === 0) return rows;
    const scan = { kind: 'scan', bucket: table.bucket, entries: missing.map(toScanEntry) } as const;
    const { values } = await expectWithRetry(this.#init.engine, scan, 'scanned');
    const isSameResolution = this.#init.engine.bucketSettings(table.bucket).resolution === table.resolution;
    let next = 0;
    return entries.map((entry, at) => {
      if (rows[at] !== undefined) return rows[at];
      const value = values[next++];
      const text = value && jsonOf(value);
      if (value === undefined || text === undefined) return undefined;
      const { key } = entry;
      const context = value.token();
      // The entry counts here too, because the row may outlive the index.
      const bytes = ROW_BYTES + entryBytes(table.bucket, entry) + stringBytes(context) + stringBytes(text);
      const record = { key, text, context, siblings: 1, entry, isParsed: false, row: undefined, bytes };
      forget(table, key);
      // A table that is too large keeps its first rows. Evicting those would make each scan miss every row.
      if (isSameResolution && this.#reserve(table, bytes)) table.rows.set(key, (entry.cached = record));
      return record;
    });
  }

  async #refreshedIndex(table: Table, signal?: AbortSignal): Promise<KeyIndex | undefined> {
    const { clock } = this.#scope;
    if (table.index === undefined) {
      if (clock.nowMs() < (table.reloadMs ?? -Infinity)) return undefined;
      table.reloadMs = clock.nowMs() + RELOAD_MS;
      table.index = new KeyIndex(this.#init.store, table.bucket);
    }
    const { index } = table;
    if (index.isLoaded && index.changed.size === 0 && table.refresh === undefined) return index;
    do {
      signal?.throwIfAborted();
      const isDone = await within(clock, STALL_MS, (table.refresh ??= this.#refresh(table, index)));
      if (isDone === undefined || table.index !== index) return undefined;
    } while (!index.isLoaded);
    return index;
  }

  async #refresh(table: Table, index: KeyIndex): Promise<true> {
    // The engine's listing handles a store that cannot be read.
    await index.refresh().catch(() => (table.index = undefined));
    table.refresh = undefined;
    if (index.bytes > this.#init.bytesMax / 2) [table.index, table.reloadMs] = [undefined, Infinity];
    this.#trim(table);
    return true;
  }

  /** Restores the bound after the table's index has grown. */
  #trim(table: Table): void {
    if (this.#makeSpace(table, 0)) return;
    for (const key of table.rows.keys()) {
      if (this.#makeSpace(table, 0)) break;
      forget(table, key);
    }
    if (!this.#makeSpace(table, 0)) table.index = undefined;
  }

  #reserve(table: Table, bytes: number): boolean {
    const fits = this.#makeSpace(table, bytes);
    if (fits) table.rowBytes += bytes;
    return fits;
  }

  /** Evicts other tables until so many more bytes fit. Returns whether the table may keep them. */
  #makeSpace(table: Table, bytes: number): boolean {
    if (table.scope.signal.aborted) return false;
    const fits = (): boolean => this.bytes + bytes <= this.#init.bytesMax;
    if (fits()) return true;
    for (const other of this.#tables.values()) if (other !== table && !fits()) this.#evict(other);
    return fits();
  }

  #use(bucket: string): Table {
    const { resolution } = this.#init.engine.bucketSettings(bucket);
    const known = this.#tables.get(bucket);
    if (known !== undefined && known.resolution !== resolution) this.#evict(known);
    const table = this.#tables.get(bucket) ?? this.#open(bucket, resolution);
    table.isUsed = true;
    this.#tables.delete(bucket);
    this.#tables.set(bucket, table);
    const [oldest] = this.#tables.values();
    if (oldest !== undefined && this.#tables.size > TABLES_MAX) this.#evict(oldest);
    return table;
  }

  #open(bucket: string, resolution: Table['resolution']): Table {
    const scope = this.#scope.child();
    const table: Table = {
      bucket,
      scope,
      resolution,
      rows: new Map(),
      reads: new Map(),
      rowBytes: 0,
      isUsed: true,
      shapes: new Shapes((bytes) => this.#reserve(table, bytes)),
      grow: (record, bytes) => {
        const fits = table.rows.get(record.key) === record && this.#reserve(table, bytes);
        if (fits) record.bytes += bytes;
        return fits;
      },
    };
    scope.onStop(
      this.#init.engine.onKeyChange(bucket, (key) => {
        forget(table, key);
        if (table.index === undefined) return;
        table.index.markChanged(key);
        if (table.index.changed.size > CHANGED_MAX) table.index = undefined;
        else this.#trim(table);
      }),
    );
    scope.every(IDLE_MS, () => {
      if (!table.isUsed) this.#evict(table);
      table.isUsed = false;
    });
    return table;
  }

  #evict(table: Table): void {
    this.#tables.delete(table.bucket);
    // A running scan may still refer to the table.
    for (const key of table.rows.keys()) forget(table, key);
    void table.scope.stop();
  }
}

export function toParsedRecord(record: RecordRow): ParsedRecord {
  return { ...record, row: toTableRow(record) };
}

function cachedRow({ rows }: Table, entry: ListedKey): CachedRow | undefined {
  if (entry.cached !== undefined) return entry.cached;
  const row = rows.get(entry.key);
  if (row?.entry.hash !== entry.hash) return undefined;
  row.entry.cached = undefined;
  row.entry = entry;
  entry.key = row.key;
  return (entry.cached = row);
}

function forget(table: Table, key: string): void {
  const row = table.rows.get(key);
  if (row === undefined) return;
  row.entry.cached = undefined;
  table.rowBytes -= row.bytes;
  table.rows.delete(key);
}
