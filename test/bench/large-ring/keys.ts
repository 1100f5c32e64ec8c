/** The keys of the `largering` benchmark, and what the team must hold for each. A key is identified by its number. */
import { partitionOfKey } from '../../../p2p/index.ts';

export const BUCKET = 'large';
export const PARTITIONS = 1_024;
export const COPIES = 3;
export const CONTENT_TYPE = 'application/octet-stream';
const VALUE_BYTES = 16;

/** The member ids of each partition's owners. */
export type Owners = readonly (readonly string[])[];

export function nameOf(key: number): string {
  return `k${key}`;
}

/** The bytes are invalid UTF-8, so the search index takes only the key's name. */
export function valueOf(key: number, version: number): Buffer {
  const value = Buffer.alloc(VALUE_BYTES, 0xff);
  value.writeUInt32BE(key, 0);
  value.writeUInt32BE(version, 4);
  return value;
}

export class Keys {
  /** Includes new keys whose first write is in flight. */
  readonly byPartition: readonly number[][] = Array.from({ length: PARTITIONS }, () => []);
  /** The last acknowledged version of each overwritten key. */
  readonly #versions = new Map<number, number>();
  #count = 0;

  constructor(count: number) {
    while (this.#count < count) this.add();
  }

  get count(): number {
    return this.#count;
  }

  add(): number {
    this.byPartition[partitionOfKey(BUCKET, nameOf(this.#count), PARTITIONS)]?.push(this.#count);
    this.#count += 1;
    return this.#count - 1;
  }

  versionOf(key: number): number {
    return this.#versions.get(key) ?? 0;
  }

  acknowledge(key: number, version: number): void {
    this.#versions.set(key, version);
  }

  /** Counts the copies that `owners` describes, or only those on `member`. */
  countCopies(owners: Owners, member?: string): number {
    return owners.reduce((sum, ids, partition) => {
      const copies = member === undefined ? ids.length : Number(ids.includes(member));
      return sum + copies * (this.byPartition[partition]?.length ?? 0);
    }, 0);
  }
}
