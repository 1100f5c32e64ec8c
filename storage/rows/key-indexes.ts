/**
 * Three indexes that let a listing skip the keys that it would not show.
 *
 *     live    the live keys of a bucket. A bucket gets it when a listing meets many tombstones, so writes to other
 *             buckets pay nothing.
 *     trash   the keys of all user buckets that may have a record in the Trash, less the emptied ones without earlier
 *             versions. Other keys have no row.
 *     files   the keys of user buckets that may hold a file. A bucket that gets many untyped values drops out, so that
 *             a program's plain puts write no further row.
 *
 * Invariant: a complete index has a row for each of its keys. Further rows are harmless. A build first deletes the old
 * rows and then reads the keys, while writes maintain the index, so it needs no lock.
 *
 * Only a clean close records which indexes are complete. After a crash or damage, and in a store that has never had
 * them, listings scan, and the first long scan starts a build in the background.
 */
import { performance } from 'node:perf_hooks';
import { setTimeout } from 'node:timers/promises';
import { isInternalBucket } from '../../p2p/buckets.ts';
import type { EmptiedDeletion, IndexEntry, KeySummary, ListQuery, Mutation, Narrowing } from '../../p2p/ports.ts';
import { mayHoldFile } from '../../p2p/product/file-keys.ts';
import { mayBeInTrash } from '../../p2p/product/stays.ts';
import type { BucketName, KeyRef } from '../../p2p/types.ts';
import * as keyspace from '../base/keyspace.ts';
import { type Database, deleteOperation, type Operation, putOperation } from '../level/database.ts';
import { NO_ROW } from '../level/purge.ts';
import { asEmptiedNote, decodeSummary, isEmptiedNote, payloadManifest, payloadObjectBytes } from './records.ts';

/** The indexes that are complete. */
export interface CompleteIndexes {
  readonly live: readonly BucketName[];
  readonly trash: boolean;
  /** The buckets that the index of files omits. Absent if that index is incomplete. */
  readonly filesExcept?: readonly BucketName[];
}

/** A shorter scan is not worth an index. */
export const INDEXED_FROM_ROWS = 64;
const CHUNK_ROWS = 256;
/** The rows that a build reads between two pauses, which take a few milliseconds. */
const SLICE_ROWS = 1_024;
/** A live index has its bucket's name, which is never empty and has no control character. */
const TRASH = '';
const FILES = '\0';
const FAMILIES = { live: 'a', trash: 't', files: 'b' } as const;
/** The types of a value that was put without one. It counts as a file. */
const UNTYPED: readonly string[] = ['', 'application/octet-stream'];
/** A bucket that gets this many untyped values in one run leaves the index of files, until that is next rebuilt. */
export const UNTYPED_MAX = 256;

type ObjectMutation = Extract<Mutation, { readonly kind: 'object' }>;
type RowOf = (key: Buffer, payload: Buffer | undefined) => Operation | undefined;

export class KeyIndexes {
  /** Writes rows in the order of the store's commits. The store sets it. */
  write: (rows: readonly Operation[]) => Promise<void> = () => Promise.reject(new Error('the store is not open'));
  readonly #database: Database;
  /** By index, the value of `#faults` for which it is complete. Writes maintain every live index in this map. */
  readonly #completeAt = new Map<string, number | undefined>();
  readonly #pending = new Set<string>();
  /** By bucket, the untyped values that were indexed in this run. */
  readonly #untyped = new Map<BucketName, number>();
  #builds = Promise.resolve();

  constructor(database: Database, complete: CompleteIndexes | undefined) {
    this.#database = database;
    for (const bucket of complete?.live ?? []) this.#completeAt.set(bucket, this.#faults);
    if (complete?.trash === true) this.#completeAt.set(TRASH, this.#faults);
    if (complete?.filesExcept !== undefined) this.#completeAt.set(FILES, this.#faults);
    for (const bucket of complete?.filesExcept ?? []) this.#untyped.set(bucket, UNTYPED_MAX);
  }

  get complete(): CompleteIndexes {
    const names = [...this.#completeAt.keys()].filter((name) => this.#isComplete(name));
    const filesExcept = [...this.#untyped.keys()].filter((bucket) => !this.#indexesFilesOf(bucket));
    return {
      live: names.filter((name) => name !== TRASH && name !== FILES),
      trash: names.includes(TRASH),
      ...(names.includes(FILES) && { filesExcept }),
    };
  }

  /** Grows whenever rows may have been lost. */
  get #faults(): number {
    return this.#database.openings + this.#database.corrupt;
  }

  /** Returns `undefined` if the index is incomplete, and the caller has to scan the bucket. */
  async list(index: Narrowing, { bucket, prefix, after, limit }: ListQuery): Promise<IndexEntry[] | undefined> {
    const isLive = index === 'live';
    if (!this.#isComplete(nameOf(index, bucket)) || (!isLive && isInternalBucket(bucket)) || limit <= 0)
      return undefined;
    if (index === 'files' && !this.#indexesFilesOf(bucket)) return undefined;
    const faults = this.#faults;
    const entries: IndexEntry[] = [];
    const family = FAMILIES[index];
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
    const name = nameOf(index, bucket);
    if (this.#pending.has(name) || this.#isComplete(name)) return;
    this.#pending.add(name);
    this.#builds = this.#builds
      .then(() => this.#build(name))
      .catch(() => undefined)
      .finally(() => this.#pending.delete(name));
  }

  /** A key that had siblings is in the indexes of the Trash and of files. One that was deleted may be in the first. */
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
    // A file that is overwritten with text keeps its row, so that a put of text need not delete one.
    if (this.#admitFile(bucket, from.summary)) batch.push(putOperation(keyspace.fileMarkKey(id)));
    else if (was.inConflict || !isLive) batch.push(deleteOperation(keyspace.fileMarkKey(id)));
  }

  /** Also deletes the rows of incomplete indexes, which would keep the key's name. */
  addDrop(batch: Operation[], { id }: KeyRef): void {
    for (const keyOf of [keyspace.liveKey, keyspace.trashKey, keyspace.fileMarkKey])
      batch.push(deleteOperation(keyOf(id)));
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

  /** Whether the key gets a row in the index of files. Counts it if it is untyped. */
  #admitFile(bucket: BucketName, summary: KeySummary): boolean {
    if (!mayHoldFile(summary) || !this.#indexesFilesOf(bucket)) return false;
    if (UNTYPED.includes(summary.contentType)) this.#untyped.set(bucket, (this.#untyped.get(bucket) ?? 0) + 1);
    return true;
  }

  #indexesFilesOf(bucket: BucketName): boolean {
    return (this.#untyped.get(bucket) ?? 0) < UNTYPED_MAX;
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
    if (name === FILES) this.#untyped.clear();
    // Waits for a batch that was built before the index was maintained.
    await this.write([NO_ROW]);
    if (name === TRASH) {
      await this.#writeForEach(keyspace.familyRange('t'), deleteOperation);
      await this.#writeForEach(keyspace.familyRange('o'), (key, payload) => this.#trashRowOf(key, payload));
    } else if (name === FILES) {
      await this.#writeForEach(keyspace.familyRange('b'), deleteOperation);
      await this.#writeForEach(keyspace.familyRange('i'), (key, payload) => this.#fileRowOf(key, payload));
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
    const isInline = payload !== undefined && payloadManifest(payload) === undefined;
    if (isInline && !mayBeInTrash(payloadObjectBytes(payload))) return undefined;
    const note = this.#database.get(keyspace.deletionKey(ref.id));
    const isEmptied = note !== undefined && isEmptiedNote(note) && !this.#hasVersions(ref.id);
    return isEmptied ? undefined : putOperation(keyspace.trashKey(ref.id));
  }

  #fileRowOf(key: Buffer, payload: Buffer | undefined): Operation | undefined {
    const bucket = keyspace.parseRowKey(key)?.bucket;
    if (bucket === undefined || isInternalBucket(bucket)) return undefined;
    const isFile = payload === undefined || this.#admitFile(bucket, decodeSummary(payload));
    return isFile ? putOperation(keyspace.fileMarkKey(key.toString('utf8', 1))) : undefined;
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

function nameOf(index: Narrowing, bucket: BucketName): string {
  return { live: bucket, trash: TRASH, files: FILES }[index];
}

const liveRowOf: RowOf = (key, payload) =>
  payload === undefined || decodeSummary(payload).live > 0
    ? putOperation(keyspace.liveKey(key.toString('utf8', 1)))
    : undefined;
