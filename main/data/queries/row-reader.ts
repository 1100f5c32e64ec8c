/**
 * Reads the records for a query, and notes what may be missing. The local store cannot tell whether it has missed
 * writes, so the owners list the keys, and a local value is used only if it is the listed version.
 */
import type { IndexEntry } from '../../../p2p/index.ts';
import { OfflineDevices } from '../../base/engine/away.ts';
import { expectWithRetry } from '../../base/engine/backoff.ts';
import { inBatches } from '../../base/engine/batches.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { listPages } from '../../base/engine/every-key.ts';
import { groupsOf } from '../../base/engine/groups.ts';
import { isJsonType } from '../../base/formats/charset.ts';
import { fileFactsOf } from '../../base/formats/manifest.ts';
import type { KeyName, RecordRow } from '../../contract/index.ts';
import { rowOf } from '../../shared/table/rows.ts';
import { jsonOf, readReachable, toRow } from '../records/record-rows.ts';
import type { RecordReader } from './table-sources.ts';

export interface ScannedRecord extends RecordRow {
  /** Computes the token, and `context` is then empty. A scan needs the tokens of only a few of its rows. */
  readonly deferredContext?: () => string;
}

export class RowReader implements RecordReader {
  readonly person: RecordReader['person'];
  readonly partial = new Set<number>();
  readonly offline = new OfflineDevices();
  /** The first record that no owner returned. */
  unreadable: KeyName | undefined;
  /** The first key whose JSON is stored as a file. */
  tooLarge: KeyName | undefined;
  readonly #engine: Engine;

  constructor(engine: Engine, person: RecordReader['person']) {
    [this.#engine, this.person] = [inBatches(engine), person];
  }

  get isComplete(): boolean {
    return this.partial.size === 0 && this.unreadable === undefined && this.tooLarge === undefined;
  }

  /** Yields a bucket's records in key order, a group at a time. */
  async *scan(bucket: string, after?: string, onGap?: () => void): AsyncGenerator<readonly ScannedRecord[], void> {
    const range = { bucket, prefix: '', isThorough: this.#readsOne(bucket), ...(after !== undefined && { after }) };
    for await (const page of listPages(this.#engine, range)) {
      this.offline.note(page);
      for (const partition of page.partial) this.partial.add(partition);
      if (page.partial.length > 0) onGap?.();
      const large = page.entries.find(isJsonFile);
      this.tooLarge ??= large && { bucket, key: large.key };
      const records = page.entries.filter(({ contentType }) => isJsonType(contentType));
      if (records.length === 0) yield [];
      for (const group of groupsOf(records, ({ size }) => size)) yield await this.#readGroup(bucket, group, onGap);
    }
  }

  async one(name: KeyName): Promise<string | undefined> {
    const row = await this.#read(name);
    return row && rowOf(row)?.text;
  }

  async *all(bucket: string): ReturnType<RecordReader['all']> {
    let isWhole = true;
    for await (const rows of this.scan(bucket, undefined, () => (isWhole = false)))
      for (const { key, text } of rows.flatMap((row) => rowOf(row) ?? [])) yield { key, json: text ?? '{}' };
    if (!isWhole) yield 'incomplete';
  }

  async #readGroup(bucket: string, entries: readonly IndexEntry[], onGap?: () => void): Promise<ScannedRecord[]> {
    const { values } = await expectWithRetry(this.#engine, { kind: 'scan', bucket, entries }, 'scanned');
    const rows = entries.map(async ({ key }, at): Promise<ScannedRecord | undefined> => {
      const scanned = values[at];
      if (scanned === undefined) return this.#read({ bucket, key }, onGap);
      const text = jsonOf(scanned);
      return text === undefined ? undefined : { key, text, context: '', siblings: 1, deferredContext: scanned.token };
    });
    return (await Promise.all(rows)).filter((row) => row !== undefined);
  }

  async #read({ bucket, key }: KeyName, onGap?: () => void): Promise<RecordRow | undefined> {
    const name = { bucket, key };
    const stored = await readReachable(this.#engine, { ...name, isThorough: this.#readsOne(bucket) });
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

/** Whether a value is JSON of more than 1 MiB. */
export function isJsonFile({ contentType }: Pick<IndexEntry, 'contentType'>): boolean {
  const file = fileFactsOf(contentType);
  return file !== undefined && isJsonType(file.contentType);
}
