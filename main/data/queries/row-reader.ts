/**
 * Reads the records for a query, and notes what may be missing. The local store cannot tell whether it has missed
 * writes, so the owners list the keys or confirm the cached ones. A local value is used only if it is the listed version.
 */
import type { IndexEntry } from '../../../p2p/index.ts';
import { OfflineDeviceCollector } from '../../base/engine/away.ts';
import { excusingSignedOff } from '../../base/engine/signed-off.ts';
import { createYielder, expectWithRetry } from '../../base/engine/backoff.ts';
import { inBatches } from '../../base/engine/batches.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { groupsOf } from '../../base/engine/groups.ts';
import { isJsonType } from '../../shared/type-essence.ts';
import { fileFactsOf } from '../../base/formats/manifest.ts';
import { KEYS_LIMIT_MAX } from '../../base/formats/schemas.ts';
import type { KeyName, RecordRow } from '../../contract/index.ts';
import { toTableRow } from '../../shared/table/rows.ts';
import { toListedKey } from '../records/key-index.ts';
import type { CachedListing, ListedPage, ParsedRecord, RowCache } from '../records/row-cache.ts';
import { readReachable, toRow } from '../records/record-rows.ts';
import type { RecordReader } from './table-sources.ts';

interface KeyRange {
  readonly prefix?: string | undefined;
  readonly after?: string | undefined;
}

export class RowReader implements RecordReader {
  readonly person: RecordReader['person'];
  readonly partial = new Set<number>();
  readonly offline = new OfflineDeviceCollector();
  /** The first record that no owner returned. */
  unreadable: KeyName | undefined;
  /** The first key whose JSON is stored as a file. */
  tooLarge: KeyName | undefined;
  readonly #engine: Engine;
  readonly #cache: RowCache | undefined;
  readonly #signal: AbortSignal | undefined;

  /** @param signal Makes the next read throw. */
  constructor(engine: Engine, cache: RowCache | undefined, person: RecordReader['person'], signal?: AbortSignal) {
    [this.#engine, this.#cache, this.person, this.#signal] = [
      inBatches(excusingSignedOff(engine)),
      cache,
      person,
      signal,
    ];
  }

  get isComplete(): boolean {
    return this.partial.size === 0 && this.unreadable === undefined && this.tooLarge === undefined;
  }

  /** Yields a bucket's records in key order, a group at a time. */
  async *scan(bucket: string, range: KeyRange = {}, onGap?: () => void): AsyncGenerator<readonly ParsedRecord[], void> {
    const giveWay = createYielder();
    for await (const page of this.#pages(bucket, range)) {
      this.offline.note(page);
      for (const partition of page.partial) this.partial.add(partition);
      if (page.partial.length > 0) onGap?.();
      const large = page.entries.find(isJsonFile);
      this.tooLarge ??= large && { bucket, key: large.key };
      const records = page.entries.filter(({ contentType }) => isJsonType(contentType));
      if (records.length === 0) yield [];
      for (const group of groupsOf(records, ({ size }) => size)) {
        await giveWay();
        this.#signal?.throwIfAborted();
        const read = (key: string) => this.#read({ bucket, key }, onGap);
        yield await (this.#cache?.readParsed(bucket, group, read) ?? readUncached(group, read));
      }
    }
  }

  async one(name: KeyName): Promise<string | undefined> {
    const row = await this.#read(name);
    return row && toTableRow(row)?.text;
  }

  async *all(bucket: string): ReturnType<RecordReader['all']> {
    let isWhole = true;
    for await (const rows of this.scan(bucket, {}, () => (isWhole = false)))
      for (const { key, row } of rows) if (row !== undefined) yield { key, json: row.text ?? '{}', values: row.values };
    if (!isWhole) yield 'incomplete';
  }

  async *#pages(bucket: string, { prefix = '', after: start }: KeyRange): AsyncGenerator<ListedPage, void> {
    const sources = { bucket, isThorough: this.#readsOne(bucket) };
    let cached: CachedListing | undefined;
    let after = start;
    do {
      this.#signal?.throwIfAborted();
      // A write that has not reached all owners fails the comparison, so the next page tries again.
      // The cache confirms only whole buckets.
      if (prefix === '') cached ??= await this.#cache?.listing(sources, after, this.#signal);
      let page = cached?.(after, KEYS_LIMIT_MAX);
      if (page === undefined) {
        const range = { ...sources, prefix, limit: KEYS_LIMIT_MAX, ...(after !== undefined && { after }) };
        const listed = await expectWithRetry(this.#engine, { kind: 'list', ...range }, 'listed');
        page = { ...listed, entries: listed.entries.map(toListedKey) };
      }
      yield page;
      after = page.next;
    } while (after !== undefined);
  }

  async #read({ bucket, key }: KeyName, onGap?: () => void): Promise<RecordRow | undefined> {
    this.#signal?.throwIfAborted();
    const name = { bucket, key };
    const policy = this.#readsOne(bucket) ? 'default-thorough' : 'default';
    const stored = await readReachable(this.#engine, { ...name, policy });
    if (stored === undefined) {
      this.unreadable ??= name;
      onGap?.();
      return undefined;
    }
    this.offline.note(stored);
    if (stored.siblings.some(isJsonFile)) this.tooLarge ??= name;
    return toRow(this.#engine, name, stored);
  }

  /** Whether the local copy alone would meet the read quorum. Larger quorums overlap every write quorum. */
  #readsOne(bucket: string): boolean {
    const { r } = this.#engine.bucketSettings(bucket);
    return r === 'one' || r === 1;
  }
}

async function readUncached(
  entries: ListedPage['entries'],
  read: (key: string) => Promise<RecordRow | undefined>,
): Promise<readonly ParsedRecord[]> {
  const records = await Promise.all(entries.map(({ key }) => read(key)));
  return records.filter((record) => record !== undefined).map((record) => ({ ...record, row: toTableRow(record) }));
}

/** Whether a value is JSON of more than 1 MiB. */
export function isJsonFile({ contentType }: Pick<IndexEntry, 'contentType'>): boolean {
  if (contentType === 'application/json') return false;
  const file = fileFactsOf(contentType);
  return file !== undefined && isJsonType(file.contentType);
}
