/**
 * Two indexes that let a listing skip the keys that it would not show.
 *
 *     live    the live keys of a bucket. A bucket gets it when a listing meets many tombstones, so writes to other
 *             buckets pay nothing.
 *     trash   the keys of all user buckets that may have a record in the Trash, less the emptied ones without earlier
 *             versions. Other keys have no row.
 *
 * Invariant: a complete index has a row for each of its keys. Further rows are harmless. A build first deletes the old
 * rows and then reads the keys, while writes maintain the index, so it needs no lock.
 *
 * Only a clean close records which indexes are complete. After a crash, damage, or a release that does not maintain
 * them, listings scan, and the first long scan starts a build in the background.
 */
import { performance } from 'node:perf_hooks';
import { setTimeout } from 'node:timers/promises';
import { isInternalBucket } from '../../p2p/buckets.ts';
import type { EmptiedDeletion, IndexEntry, ListQuery, Mutation, Narrowing } from '../../p2p/ports.ts';
import { mayBeInTrash } from '../../p2p/causality/stays.ts';
import type { BucketName, KeyRef } from '../../p2p/types.ts';
import * as keyspace from '../base/keyspace.ts';
import { type Database, deleteOperation, type Operation, putOperation } from '../level/database.ts';
import { NO_ROW } from '../level/purge.ts';
import { asEmptiedNote, decodeSummary, isEmptiedNote, payloadManifest, payloadObjectBytes } from './records.ts';

/** The indexes that are complete. */
export interface CompleteIndexes {
  readonly live: readonly BucketName[];
  readonly trash: boolean;
}

/** A shorter scan is not worth an index. */
export const INDEXED_FROM_ROWS = 64;
const CHUNK_ROWS = 256;
/** The rows that a build reads between two pauses, which take a few milliseconds. */
const SLICE_ROWS = 1_024;
/** Names the index of the Trash. The others have their bucket's name, which is never empty. */
const TRASH = '';

type ObjectMutation = Extract<Mutation, { readonly kind: 'object' }>;
type RowOf = (key: Buffer, payload: Buffer | undefined) => Operation | undefined;

export class KeyIndexes {
  /** Writes rows in the order of the store's commits. The store sets it. */
  write: (rows: readonly Operation[]) => Promise<void> = () => Promise.reject(new Error('the store is not open'));
  readonly #database: Database;
  /** By index, the value of `#faults` for which it is complete. Writes maintain every live index in this map. */
  readonly #completeAt = new Map<string, number | undefined>();
  readonly #pending = new Set<string>();
  #builds = Promise.resolve();

  constructor(database: Database, complete: CompleteIndexes | undefined) {
    this.#database = database;
    for (const bucket of complete?.live ?? []) this.#completeAt.set(bucket, this.#faults);
    if (complete?.trash === true) this.#completeAt.set(TRASH, this.#faults);
  }

  get complete(): CompleteIndexes {
    const names = [...this.#completeAt.keys()].filter((name) => this.#isComplete(name));
    return { live: names.filter((name) => name !== TRASH), trash: names.includes(TRASH) };
  }

  /** Grows whenever rows may have been lost. */
  get #faults(): number {
    return this.#database.openings + this.#database.corrupt;
  }

  /** Returns `undefined` if the index is incomplete, and the caller has to scan the bucket. */
  async list(index: Narrowing, { bucket, prefix, after, limit }: ListQuery): Promise<IndexEntry[] | undefined> {
    const isLive = index === 'live';
    if (!this.#isComplete(isLive ? bucket : TRASH) || (!isLive && isInternalBucket(bucket)) || limit <= 0)
      return undefined;
    const faults = this.#faults;
    const entries: IndexEntry[] = [];
    const family = isLive ? 'a' : 't';
    const from = after === undefined ? undefined : Buffer.from(`${family}${bucket}\0${after}`);
    const range = keyspace.startAfter(keyspace.rowsRange(family, bucket, prefix), from);
    await this.#database.walk(range, Math.min(limit, CHUNK_ROWS), (key) => {
      const id = key.toString('utf8', 1);
      const row = this.#database.get(keyspace.indexKey(id));
      const summary = row && decodeSummary(row);
      if (summary !== undefined && (!isLive || summary.live > 0))
        entries.push({ key: id.slice(bucket.length + 1), ...summary });
      return entries.length < limit;
    });
    return faults === this.#faults ? entries : undefined;
  }

  /** Builds in the background, one index at a time. If that fails, as on a full disk, the next request starts over. */
  requestBuild(index: Narrowing, bucket: BucketName): void {
    const name = index === 'live' ? bucket : TRASH;
    if (this.#pending.has(name) || this.#isComplete(name)) return;
    this.#pending.add(name);
    this.#builds = this.#builds
      .then(() => this.#build(name))
      .catch(() => undefined)
      .finally(() => this.#pending.delete(name));
  }

  /** A key that had siblings has a row in the index of the Trash, and one that was deleted may have one. */
  addObject(
    batch: Operation[],
    from: ObjectMutation,
    was: { readonly inConflict: boolean; readonly deleted: boolean },
  ): void {
    const { bucket, id } = from.ref;
    const isLive = from.summary.live > 0;
    if (this.#completeAt.has(bucket)) batch.push((isLive ? putOperation : deleteOperation)(keyspace.liveKey(id)));
    if (isInternalBucket(bucket) || (was.inConflict && from.summary.siblings > 1)) return;
    if (mayBeInTrash(from.object, isLive)) batch.push(putOperation(keyspace.trashKey(id)));
    else if (was.inConflict || was.deleted) batch.push(deleteOperation(keyspace.trashKey(id)));
  }

  /** Also deletes the rows of incomplete indexes, which would keep the key's name. */
  addDrop(batch: Operation[], { id }: KeyRef): void {
    batch.push(deleteOperation(keyspace.liveKey(id)), deleteOperation(keyspace.trashKey(id)));
  }

  /** Also notes the emptying in the key's deletion mark, for later builds. Each further write replaces that mark. */
  addEmptied(batch: Operation[], { bucket, key, deletedAt }: EmptiedDeletion): void {
    const id = `${bucket}\0${key}`;
    const [row, note] = [keyspace.indexKey(id), keyspace.deletionKey(id)].map((one) => this.#database.get(one));
    const summary = row && decodeSummary(row);
    if (summary?.live !== 0 || summary.writtenAt !== deletedAt || this.#hasVersions(id)) return;
    batch.push(deleteOperation(keyspace.trashKey(id)));
    if (note !== undefined && !isEmptiedNote(note))
      batch.push(putOperation(keyspace.deletionKey(id), asEmptiedNote(note)));
  }

  /** An emptied key may get the versions of another deleted record from a peer. */
  addFirstVersion(batch: Operation[], { bucket, id }: KeyRef): void {
    const row = isInternalBucket(bucket) ? undefined : this.#database.get(keyspace.indexKey(id));
    if (row !== undefined && decodeSummary(row).live === 0) batch.push(putOperation(keyspace.trashKey(id)));
  }

  #hasVersions(id: KeyRef['id']): boolean {
    return this.#database.find(keyspace.marksKey(id)) !== undefined;
  }

  #isComplete(name: string): boolean {
    return this.#completeAt.get(name) === this.#faults;
  }

  async #build(name: string): Promise<void> {
    const faults = this.#faults;
    this.#completeAt.set(name, undefined);
    // Waits for a batch that was built before the index was maintained.
    await this.write([NO_ROW]);
    if (name === TRASH) {
      await this.#writeForEach(keyspace.familyRange('t'), deleteOperation);
      await this.#writeForEach(keyspace.familyRange('o'), (key, payload) => this.#trashRowOf(key, payload));
    } else {
      await this.#writeForEach(keyspace.rowsRange('a', name, ''), deleteOperation);
      await this.#writeForEach(keyspace.rowsRange('i', name, ''), liveRowOf);
    }
    this.#completeAt.set(name, faults);
  }

  #trashRowOf(key: Buffer, payload: Buffer | undefined): Operation | undefined {
    const ref = keyspace.parseObjectKey(key);
    if (ref === undefined || isInternalBucket(ref.bucket)) return undefined;
    // A chunked object has siblings.
    const isWhole = payload !== undefined && payloadManifest(payload) === undefined;
    if (isWhole && !mayBeInTrash(payloadObjectBytes(payload))) return undefined;
    const note = this.#database.get(keyspace.deletionKey(ref.id));
    const isEmptied = note !== undefined && isEmptiedNote(note) && !this.#hasVersions(ref.id);
    return isEmptied ? undefined : putOperation(keyspace.trashKey(ref.id));
  }

  /** Pauses after each slice for as long as reading it took. @throws once the store is closed. */
  async #writeForEach(range: keyspace.KeyRange, rowOf: RowOf): Promise<void> {
    let last: Buffer | undefined;
    for (let read = SLICE_ROWS; read === SLICE_ROWS;) {
      const beganMs = performance.now();
      const rows: Operation[] = [];
      read = 0;
      await this.#database.walk(keyspace.startAfter(range, last), CHUNK_ROWS, (key, payload) => {
        const row = rowOf(key, payload);
        if (row !== undefined) rows.push(row);
        last = key;
        read += 1;
        return read < SLICE_ROWS;
      });
      const tookMs = performance.now() - beganMs;
      if (rows.length > 0) await this.write(rows);
      if (read === SLICE_ROWS) await setTimeout(tookMs, undefined, { ref: false });
    }
  }
}

const liveRowOf: RowOf = (key, payload) =>
  payload === undefined || decodeSummary(payload).live > 0
    ? putOperation(keyspace.liveKey(key.toString('utf8', 1)))
    : undefined;
