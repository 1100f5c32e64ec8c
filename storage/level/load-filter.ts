/**
 * Answers lookups of absent rows from memory while many new keys are written.
 *
 * LevelDB compacts a table after one unsuccessful lookup per 16 KiB of it, even if the table's own filter answered.
 * Every put first reads its key, so a load of new keys would merge each new table into the store separately.
 *
 *     a load begins ──► written keys are added ──► stored keys are added ──► the filter answers ──► the load ends
 *
 * The Bloom filter answers only once it contains every key of the database, so it never hides a row.
 */
import { crc32 } from 'node:zlib';

export interface StoredKeys {
  /** The approximate size of the database on disk. */
  readonly bytes: () => Promise<number>;
  /** Yields every key that exists throughout the iteration, in chunks. Throws if it may have missed one. */
  readonly chunks: () => AsyncIterable<readonly Buffer[]>;
}

/** A load begins after this many written bytes and missed lookups, and ends with an interval that has fewer bytes. */
export const LOAD = { bytes: 1024 * 1024, misses: 1_000, intervalMs: 15_000 };
/** The stored keys are read once the load has written this share of the database, which bounds the cost per write. */
const SCAN_SHARE = 1 / 4;
/** 4 MiB. With three million rows, 1 % of the lookups of absent rows still reach LevelDB. */
const BITS_LOG2 = 25;
const PROBES = 4;

interface Load {
  readonly timer: NodeJS.Timeout;
  bytes: number;
  misses: number;
  /** The value of `bytes` at which a scan is considered next. */
  scanAtBytes: number;
  keys?: BloomFilter;
  isComplete: boolean;
}

export class LoadFilter {
  readonly #stored: StoredKeys;
  #load: Load | undefined;

  constructor(stored: StoredKeys) {
    this.#stored = stored;
  }

  /** Returns true only if the row certainly does not exist. */
  excludes(key: Buffer): boolean {
    return this.#load?.isComplete === true && this.#load.keys?.has(key) === false;
  }

  countMiss(): void {
    if (this.#load !== undefined) this.#load.misses += 1;
  }

  /** Call this before each write, and only after the previous write has finished. */
  beforeWrite(rows: readonly { readonly key: Buffer; readonly value: Buffer | undefined }[]): void {
    const load = (this.#load ??= this.#begin());
    if (load.bytes >= load.scanAtBytes && load.misses >= LOAD.misses) {
      load.keys ??= new BloomFilter();
      // After a failed scan, LevelDB answers all lookups of this load and reports the error itself.
      this.#scan(load, load.keys).catch(() => undefined);
    }
    for (const { key, value } of rows) {
      if (value === undefined) continue;
      load.bytes += key.length + value.length;
      load.keys?.add(key);
    }
  }

  /** Frees the filter. Call this when the database closes, because a repair can bring deleted rows back. */
  reset(): void {
    clearInterval(this.#load?.timer);
    this.#load = undefined;
  }

  #begin(): Load {
    let bytesBefore = 0;
    const timer = setInterval(() => {
      if (load.bytes - bytesBefore < LOAD.bytes) this.reset();
      bytesBefore = load.bytes;
    }, LOAD.intervalMs).unref();
    const load: Load = { timer, bytes: 0, misses: 0, scanAtBytes: LOAD.bytes, isComplete: false };
    return load;
  }

  async #scan(load: Load, keys: BloomFilter): Promise<void> {
    load.scanAtBytes = Infinity;
    const neededBytes = SCAN_SHARE * (await this.#stored.bytes());
    if (load.bytes < neededBytes) {
      load.scanAtBytes = neededBytes;
      return;
    }
    for await (const chunk of this.#stored.chunks()) {
      if (this.#load !== load) return;
      for (const key of chunk) keys.add(key);
    }
    load.isComplete = true;
  }
}

class BloomFilter {
  readonly #bytes = new Uint8Array(2 ** BITS_LOG2 / 8);

  add(key: Buffer): void {
    const hash = crc32(key);
    for (let probe = 0; probe < PROBES; probe += 1) {
      const bit = bitOf(hash, probe);
      this.#bytes[bit >>> 3] = (this.#bytes[bit >>> 3] ?? 0) | (1 << (bit & 7));
    }
  }

  has(key: Buffer): boolean {
    const hash = crc32(key);
    for (let probe = 0; probe < PROBES; probe += 1) {
      const bit = bitOf(hash, probe);
      if (((this.#bytes[bit >>> 3] ?? 0) & (1 << (bit & 7))) === 0) return false;
    }
    return true;
  }
}

/** Multiplicative hashing, with a different odd factor for each probe. */
function bitOf(hash: number, probe: number): number {
  return Math.imul(hash, 0x9e3779b1 + probe * 0x85ebca6a) >>> (32 - BITS_LOG2);
}
