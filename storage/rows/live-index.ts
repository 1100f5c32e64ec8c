/**
 * Indexes the live keys of the buckets that consist mostly of tombstones, so that listing them reads no tombstone.
 *
 * Invariant: a complete index has a row for every live key. Further rows are harmless, because a listing checks each
 * against the key's summary. A build therefore only adds rows, and needs no lock against writes.
 *
 * Only a clean close records that the index is complete. The first listing rebuilds it after a crash, after damage, and
 * after a release that does not maintain it has opened the store.
 */
import type { IndexEntry, Store } from '../../p2p/ports.ts';
import type { KeyRef } from '../../p2p/types.ts';
import { LIVE_INDEXED_BUCKETS } from '../../p2p/buckets.ts';
import { indexKey, liveKey, rowsRange, startAfter } from '../base/keyspace.ts';
import { type Database, deleteOperation, type Operation, putOperation } from '../level/database.ts';
import { decodeSummary } from './records.ts';

const ROWS_AT_ONCE = 256;

type WriteRows = (rows: readonly Operation[]) => Promise<void>;

export class LiveIndex {
  readonly #database: Database;
  readonly #write: WriteRows;
  /** The value of `#faults` for which the index is complete. */
  #completeAt: number | undefined;
  #building: Promise<void> | undefined;

  constructor(database: Database, isComplete: boolean, write: WriteRows) {
    this.#database = database;
    this.#write = write;
    if (isComplete) this.#completeAt = this.#faults;
  }

  get isComplete(): boolean {
    return this.#completeAt === this.#faults;
  }

  /** Grows whenever rows may have been lost. */
  get #faults(): number {
    return this.#database.openings + this.#database.corrupt;
  }

  /** Returns `undefined` if the caller has to scan the bucket instead, as when a full disk refuses the build. */
  async list({ bucket, prefix, after, limit }: Parameters<Store['list']>[0]): Promise<IndexEntry[] | undefined> {
    if (!LIVE_INDEXED_BUCKETS.has(bucket) || limit <= 0) return undefined;
    if (!this.isComplete) {
      this.#building ??= this.#build().finally(() => (this.#building = undefined));
      await this.#building.catch(() => undefined);
    }
    const completeAt = this.#completeAt;
    const entries: IndexEntry[] = [];
    const from = after === undefined ? undefined : liveKey(`${bucket}\0${after}`);
    await this.#database.walk(
      startAfter(rowsRange('a', bucket, prefix), from),
      Math.min(limit, ROWS_AT_ONCE),
      (key) => {
        const id = key.toString('utf8', 1);
        const row = this.#database.get(indexKey(id));
        const summary = row && decodeSummary(row);
        if (summary !== undefined && summary.live > 0) entries.push({ key: id.slice(bucket.length + 1), ...summary });
        return entries.length < limit;
      },
    );
    return completeAt === this.#faults ? entries : undefined;
  }

  async #build(): Promise<void> {
    const faults = this.#faults;
    for (const bucket of LIVE_INDEXED_BUCKETS) {
      const rows = await this.#database.collect(rowsRange('i', bucket, ''), Infinity, (key, row) =>
        decodeSummary(row).live > 0 ? putOperation(liveKey(key.toString('utf8', 1))) : undefined,
      );
      for (let at = 0; at < rows.length; at += ROWS_AT_ONCE) await this.#write(rows.slice(at, at + ROWS_AT_ONCE));
    }
    this.#completeAt = faults;
  }
}

/** Adds the change of the index to the batch that writes or drops the key. */
export function updateLiveIndex(batch: Operation[], { bucket, id }: KeyRef, isLive: boolean): void {
  if (LIVE_INDEXED_BUCKETS.has(bucket)) batch.push(isLive ? putOperation(liveKey(id)) : deleteOperation(liveKey(id)));
}
