/**
 * A sorted copy of one bucket's index rows in this device's store, including deleted keys. Change notices name the
 * keys to read again. Some changes have no notice, such as a dropped key, so a reader must check `digest`.
 */
import { compareText, type IndexEntry, type Store } from '../../../p2p/index.ts';
import { KEYS_LIMIT_MAX } from '../../base/formats/schemas.ts';
import type { RecordRow } from '../../contract/index.ts';
import type { TableRow } from '../../shared/table/rows.ts';
import { mapLimit } from '../../shared/each-limit.ts';
import { wideStringBytes } from './heap-bytes.ts';

export interface ListedKey extends Pick<IndexEntry, 'live' | 'siblings' | 'contentType' | 'size'> {
  /** An entry takes over the equal string of its cached row, so that both retain one copy. */
  key: string;
  /** The clock hash. A `bigint` takes a fraction of the memory of a `Uint8Array`. */
  readonly hash: bigint;
  /** Set while the cache holds this version. It saves a scan one map lookup for each row. */
  cached: CachedRow | undefined;
}

export interface CachedRow extends RecordRow {
  readonly text: string;
  /** The listed version, and the only entry that refers to this row. */
  entry: ListedKey;
  /** Tables need only the text, so the first query sets `row`. */
  isParsed: boolean;
  row: TableRow | undefined;
  /** An upper bound on the row's memory. */
  bytes: number;
}

/** The memory of an entry, without its strings. */
const ENTRY_BYTES = 104;
/** A slot of an array that is half full. */
const SLOT_BYTES = 16;
const SET_ENTRY_BYTES = 40;
/** V8 stores a substring of this length as a reference to the whole string. */
const SLICE_CHARS_MIN = 13;
const SLICE_BYTES = 32;
const READS_AT_ONCE = 16;
const JSON_TYPE = 'application/json';

export class KeyIndex {
  /** The XOR of all hashes. */
  digest = 0n;
  bytes = 0;
  /** The keys that `refresh` has yet to read. */
  readonly changed = new Set<string>();
  readonly #entries: ListedKey[] = [];
  readonly #store: Pick<Store, 'list'>;
  readonly #bucket: string;
  #isLoaded = false;

  constructor(store: Pick<Store, 'list'>, bucket: string) {
    this.#store = store;
    this.#bucket = bucket;
  }

  get isLoaded(): boolean {
    return this.#isLoaded;
  }

  markChanged(key: string): void {
    if (!this.changed.has(key)) this.bytes += SET_ENTRY_BYTES + keyBytes(this.#bucket, key);
    this.changed.add(key);
  }

  /** Loads one more page, and after the last one reads the changed keys. Calls must not overlap. */
  async refresh(): Promise<void> {
    if (!this.#isLoaded) {
      const page = await this.#list('', this.#entries.at(-1)?.key, KEYS_LIMIT_MAX);
      this.#splice(this.#entries.length, 0, page);
      if (page.length === KEYS_LIMIT_MAX) return;
    }
    const keys = [...this.changed];
    this.changed.clear();
    for (const key of keys) this.bytes -= SET_ENTRY_BYTES + keyBytes(this.#bucket, key);
    await mapLimit(keys, READS_AT_ONCE, async (key) => {
      const found = (await this.#list(key, undefined, 1)).filter((entry) => entry.key === key);
      const end = this.#indexAfter(key);
      const count = Number(this.#entries[end - 1]?.key === key);
      this.#splice(end - count, count, found);
    });
    this.#isLoaded = true;
  }

  /** Returns the live keys after a cursor. */
  page(after: string | undefined, limit: number): { entries: readonly ListedKey[]; next: string | undefined } {
    const entries: ListedKey[] = [];
    let at = after === undefined ? 0 : this.#indexAfter(after);
    for (; at < this.#entries.length && entries.length < limit; at += 1) {
      const entry = this.#entries[at];
      if (entry !== undefined && entry.live > 0) entries.push(entry);
    }
    return { entries, next: at < this.#entries.length ? entries.at(-1)?.key : undefined };
  }

  async #list(prefix: string, after: string | undefined, limit: number): Promise<readonly ListedKey[]> {
    const entries = await this.#store.list({ bucket: this.#bucket, prefix, after, limit, conflictsOnly: false });
    return entries.map(toListedKey);
  }

  #splice(at: number, count: number, added: readonly ListedKey[]): void {
    for (const entry of this.#entries.splice(at, count, ...added)) this.#count(entry, -1);
    for (const entry of added) this.#count(entry, 1);
  }

  #count(entry: ListedKey, sign: 1 | -1): void {
    this.digest ^= entry.hash;
    this.bytes += sign * (SLOT_BYTES + entryBytes(this.#bucket, entry));
  }

  #indexAfter(key: string): number {
    let [from, to] = [0, this.#entries.length];
    while (from < to) {
      const middle = (from + to) >> 1;
      if (compareText(this.#entries[middle]?.key ?? '', key) <= 0) from = middle + 1;
      else to = middle;
    }
    return from;
  }
}

export function entryBytes(bucket: string, { key, contentType }: ListedKey): number {
  return ENTRY_BYTES + keyBytes(bucket, key) + (contentType === JSON_TYPE ? 0 : wideStringBytes(contentType.length));
}

/** The store cuts a key from a string that begins with the bucket. */
function keyBytes(bucket: string, { length }: string): number {
  return length < SLICE_CHARS_MIN ? wideStringBytes(length) : SLICE_BYTES + wideStringBytes(bucket.length + 1 + length);
}

const hashBytes = Buffer.alloc(8);

export function toListedKey({ key, live, siblings, contentType: type, size, hash }: IndexEntry): ListedKey {
  hashBytes.set(hash);
  // All entries of the usual type share one string.
  const contentType = type === JSON_TYPE ? JSON_TYPE : type;
  return { key, live, siblings, contentType, size, hash: hashBytes.readBigUInt64BE(), cached: undefined };
}

export function toScanEntry({ key, hash }: ListedKey): Pick<IndexEntry, 'key' | 'hash'> {
  hashBytes.writeBigUInt64BE(hash);
  return { key, hash: new Uint8Array(hashBytes) };
}
