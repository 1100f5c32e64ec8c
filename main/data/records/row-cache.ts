/**
 * Keeps the parsed rows and the keys of recently read buckets, for queries and tables. Each use is checked by a hash:
 * a row against its listed version, and the keys against the owners' Merkle trees. See docs/design/row-cache.md.
 */
import type { BucketSettings, ListOutcome, ReadSibling, Store } from '../../../p2p/index.ts';
import { expectWithRetry } from '../../base/engine/backoff.ts';
import type { Engine, Ownership } from '../../base/engine/engine.ts';
import { isJsonType } from '../../base/formats/charset.ts';
import { encodeValue } from '../../base/formats/values.ts';
import { within } from '../../base/runtime/clock.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import type { RecordRow } from '../../contract/index.ts';
import { isFlatRow, rowOf, type TableRow } from '../../shared/table/rows.ts';
import { type CachedRow, KeyIndex, type ListedKey, toScanEntry } from './key-index.ts';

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
  rowBytes: number;
  isUsed: boolean;
  index?: KeyIndex | undefined;
  refresh?: Promise<true> | undefined;
  /** The earliest time at which a discarded index is loaded again. */
  reloadMs?: number;
}

/** Fits 200,000 rows of six short fields. */
const BYTES_MAX = 256 * 1024 * 1024;
/** The memory of a row's objects in V8, without their strings and values. */
const ROW_BYTES = 320;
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

  /** The estimated memory of all tables. */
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
    const { digest, ...marks } = await expectWithRetry(engine, probe, 'listed');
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
    const missing = entries.filter((_, at) => cached[at] === undefined);
    const loaded = await this.#loadOnce(table, missing);
    const rows = entries.map(async ({ key }, at) => cached[at] ?? loaded.get(key) ?? readOther(key));
    return (await Promise.all(rows)).filter((row) => row !== undefined);
  }

  /** Like `read`, with the parsed values. */
  async readParsed(...[bucket, ...rest]: Parameters<RowCache['read']>): Promise<readonly ParsedRecord[]> {
    const records = await this.read(bucket, ...rest);
    const table = this.#use(bucket);
    return records.map((record) => {
      if (!('isParsed' in record)) return parsed(record);
      if (record.isParsed) return record;
      [record.row, record.isParsed] = [rowOf(record), true];
      if (table.rows.get(record.key) !== record) return record;
      const bytes = parsedBytes(record);
      record.bytes += bytes;
      table.rowBytes += bytes;
      if (!this.#makeSpace(table, 0)) forget(table, record.key);
      return record;
    });
  }

  /** Concurrent scans miss the same groups, so all but the first wait and then find the rows cached. */
  async #loadOnce(table: Table, entries: readonly ListedKey[]): Promise<ReadonlyMap<string, CachedRow | undefined>> {
    const id = entries[0]?.key ?? '';
    if (table.reads.has(id)) await Promise.allSettled([table.reads.get(id)]);
    const loading = this.#load(table, entries).finally(() => table.reads.delete(id));
    table.reads.set(id, loading);
    return loading;
  }

  async #load(table: Table, entries: readonly ListedKey[]): Promise<ReadonlyMap<string, CachedRow | undefined>> {
    const rows = new Map(entries.map((entry) => [entry.key, cachedRow(table, entry)]));
    const missing = entries.filter(({ key }) => rows.get(key) === undefined);
    if (missing.length === 0) return rows;
    const scan = { kind: 'scan', bucket: table.bucket, entries: missing.map(toScanEntry) } as const;
    const { values } = await expectWithRetry(this.#init.engine, scan, 'scanned');
    const isSameResolution = this.#init.engine.bucketSettings(table.bucket).resolution === table.resolution;
    for (const [at, entry] of missing.entries()) {
      const { key } = entry;
      const value = values[at];
      const text = value && jsonOf(value);
      if (value === undefined || text === undefined) continue;
      const context = value.token();
      const bytes = ROW_BYTES + context.length + textBytes(key, text);
      const record = { key, text, context, siblings: 1, entry, isParsed: false, row: undefined, bytes };
      rows.set(key, record);
      forget(table, key);
      // A table that is too large keeps its first rows. Evicting those would make each scan miss every row.
      if (!isSameResolution || !this.#makeSpace(table, bytes)) continue;
      table.rows.set(key, record);
      entry.cached = record;
      table.rowBytes += bytes;
    }
    return rows;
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
    for (const key of table.rows.keys()) {
      if (this.#makeSpace(table, 0)) break;
      forget(table, key);
    }
    if (!this.#makeSpace(table, 0)) table.index = undefined;
    return true;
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
    const table: Table = { bucket, scope, resolution, rows: new Map(), reads: new Map(), rowBytes: 0, isUsed: true };
    scope.onStop(
      this.#init.engine.onKeyChange(bucket, (key) => {
        forget(table, key);
        if (table.index !== undefined && table.index.changed.add(key).size > CHANGED_MAX) table.index = undefined;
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

export function parsed(record: RecordRow): ParsedRecord {
  return { ...record, row: rowOf(record) };
}

export function jsonOf({ value: bytes, contentType }: Pick<ReadSibling, 'value' | 'contentType'>): string | undefined {
  if (bytes === undefined || !isJsonType(contentType)) return undefined;
  const { value, encoding } = encodeValue(bytes);
  return encoding === 'utf8' ? value : undefined;
}

function cachedRow({ rows }: Table, entry: ListedKey): CachedRow | undefined {
  if (entry.cached !== undefined) return entry.cached;
  const row = rows.get(entry.key);
  if (row?.entry.hash !== entry.hash) return undefined;
  row.entry.cached = undefined;
  row.entry = entry;
  return (entry.cached = row);
}

function forget(table: Table, key: string): void {
  const row = table.rows.get(key);
  if (row === undefined) return;
  row.entry.cached = undefined;
  table.rowBytes -= row.bytes;
  table.rows.delete(key);
}

/** V8 stores Latin-1 text with one byte a character. An escape may parse to any other character. */
function textBytes(key: string, text: string): number {
  return 2 * key.length + (/[\u0100-\uffff]|\\u(?!00)/.test(text) ? 2 : 1) * text.length;
}

/** A parsed row holds its text again as values and for search, and a nested one also as fields. */
function parsedBytes({ key, text, row }: CachedRow): number {
  if (row === undefined) return 0;
  let values = 0;
  for (const mark of ',[{') for (let at = text.indexOf(mark); at >= 0; at = text.indexOf(mark, at + 1)) values += 1;
  const [copies, valueBytes] = isFlatRow(row) ? [2, 32] : [4, 256];
  return copies * textBytes(key, text) + values * valueBytes;
}
