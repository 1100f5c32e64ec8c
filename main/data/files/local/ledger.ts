/**
 * The in-memory index of the folder of local copies: the size of each item, the order of their use, and which keys
 * refer to which folders of parts. A folder of parts is kept if a kept key refers to it.
 */
import type { IndexEntry } from '../../../../p2p/index.ts';
import type { KeyName } from '../../../contract/index.ts';
import { fileFactsOf } from '../../../base/formats/manifest.ts';
import { fileItemName, keyItem } from './copy-folder.ts';
import { indexEntryOfHead, type KeyHead } from './key-copy.ts';

export interface KeyRecord extends KeyName {
  readonly item: string;
  readonly row: IndexEntry;
  readonly dots: readonly string[];
  readonly listed: string | undefined;
  /** The folders of parts that the key's versions use. */
  readonly files: readonly string[];
}

export class LocalCopyIndex {
  readonly #isKept: (name: KeyName) => boolean;
  readonly #sizes = new Map<string, number>();
  /** The items that are not kept, least recently used first. */
  readonly #evictable = new Set<string>();
  /** The evictable items that only fill the allowance. They are evicted first. */
  readonly #unopened = new Set<string>();
  readonly #records = new Map<string, KeyRecord>();
  readonly #buckets = new Map<string, Map<string, KeyRecord>>();
  readonly #users = new Map<string, Set<KeyRecord>>();
  bytes = 0;
  evictableBytes = 0;

  constructor(isKept: (name: KeyName) => boolean) {
    this.#isKept = isKept;
  }

  get buckets(): readonly string[] {
    return [...this.#buckets.keys()];
  }

  get files(): readonly string[] {
    return [...this.#sizes.keys()].filter((item) => !this.#records.has(item));
  }

  recordsIn(bucket: string): readonly KeyRecord[] {
    return [...(this.#buckets.get(bucket)?.values() ?? [])];
  }

  recordOf({ bucket, key }: KeyName): KeyRecord | undefined {
    return this.#buckets.get(bucket)?.get(key);
  }

  usersOf(file: string): readonly KeyRecord[] {
    return [...(this.#users.get(file) ?? [])];
  }

  sizeOf(item: string): number | undefined {
    return this.#sizes.get(item);
  }

  isKept(item: string): boolean {
    const record = this.#records.get(item);
    return (record === undefined ? this.usersOf(item) : [record]).some(this.#isKept);
  }

  /** The least recently used item that is neither kept nor needed to open `spared`. */
  victim(spared: string | undefined): string | undefined {
    const needed = spared === undefined ? [] : this.#together(spared);
    for (const items of [this.#unopened, this.#evictable])
      for (const item of items) if (!needed.includes(item)) return item;
    return undefined;
  }

  /** Marks an item as used, with the others that are needed to open it. Returns them all. */
  use(item: string): readonly string[] {
    const items = this.#together(item);
    for (const one of items) if (this.#evictable.delete(one)) this.#evictable.add(one);
    for (const one of items) this.#unopened.delete(one);
    return items;
  }

  isUnopened(item: string): boolean {
    return this.#unopened.has(item);
  }

  /** Puts a key's item and its parts first in line for eviction. Returns those that are not kept. */
  markUnopened(item: string): readonly string[] {
    const items = this.#together(item).filter((one) => this.#evictable.has(one));
    for (const one of items) this.#unopened.add(one);
    return items;
  }

  setSize(item: string, bytes: number): void {
    const growth = bytes - (this.#sizes.get(item) ?? 0);
    this.#sizes.set(item, bytes);
    this.bytes += growth;
    if (this.#evictable.has(item)) this.evictableBytes += growth;
    this.#classify(item);
  }

  /** Records a key's versions. Returns the folders of parts that its earlier versions used. */
  setKey(head: KeyHead): readonly string[] {
    const { bucket, key, siblings, listed } = head;
    const item = keyItem(head);
    const files = siblings
      .flatMap(({ contentType }) => fileFactsOf(contentType) ?? [])
      .map(({ id }) => fileItemName(id));
    const record = {
      bucket,
      key,
      item,
      row: indexEntryOfHead(head),
      dots: siblings.map(({ dot }) => dot),
      listed,
      files,
    };
    const before = this.#unlink(item);
    this.#records.set(item, record);
    this.#buckets.getOrInsert(bucket, new Map()).set(key, record);
    for (const file of files) this.#users.getOrInsert(file, new Set()).add(record);
    for (const one of [...before, ...files]) this.#classify(one);
    return before;
  }

  /** Forgets an item. Returns the folders of parts that it used. */
  delete(item: string): readonly string[] {
    this.setSize(item, 0);
    this.#sizes.delete(item);
    this.#evictable.delete(item);
    this.#unopened.delete(item);
    const files = this.#unlink(item);
    for (const file of files) this.#classify(file);
    return files;
  }

  /** Call after the kept places have changed. */
  reclassify(): void {
    for (const item of this.#sizes.keys()) this.#classify(item);
  }

  #classify(item: string): void {
    const bytes = this.#sizes.get(item);
    if (bytes === undefined) return;
    if (this.isKept(item)) {
      this.#unopened.delete(item);
      if (this.#evictable.delete(item)) this.evictableBytes -= bytes;
    } else if (!this.#evictable.has(item)) {
      this.#evictable.add(item);
      this.evictableBytes += bytes;
    }
  }

  /** Parts come first, so that they are evicted before their key. */
  #together(item: string): readonly string[] {
    return [...(this.#records.get(item)?.files ?? []), item, ...this.usersOf(item).map((user) => user.item)];
  }

  #unlink(item: string): readonly string[] {
    const record = this.#records.get(item);
    if (record === undefined) return [];
    this.#records.delete(item);
    const keys = this.#buckets.get(record.bucket);
    if (keys?.delete(record.key) === true && keys.size === 0) this.#buckets.delete(record.bucket);
    for (const file of record.files) {
      const users = this.#users.get(file);
      if (users?.delete(record) === true && users.size === 0) this.#users.delete(file);
    }
    return record.files;
  }
}
