/** The SQL function `in_share(bucket, slot)`, which restricts a query to the partitions that a member answers for. */
import type { Database } from 'node-sqlite3-wasm';
import type { Share } from '../index-queries/question.ts';

export class ShareFilter {
  readonly #slotsPerPartition: number;
  /** Buckets with the same number of copies share one list of partitions. */
  readonly #sets = new WeakMap<readonly number[], ReadonlySet<number>>();
  #share: Share | undefined;

  constructor(slotsPerPartition: number) {
    this.#slotsPerPartition = slotsPerPartition;
  }

  addTo(database: Database): Database {
    return database.function('in_share', (bucket, slot) => this.#includes(String(bucket), Number(slot)));
  }

  /** Applies the share to the statements that `query` runs. */
  during<T>(share: Share | undefined, query: () => T): T {
    this.#share = share;
    try {
      return query();
    } finally {
      this.#share = undefined;
    }
  }

  #includes(bucket: string, slot: number): boolean {
    const partitions = this.#share?.partitions.get(bucket);
    if (partitions === undefined) return this.#share?.withOthers ?? true;
    let set = this.#sets.get(partitions);
    if (set === undefined) {
      set = new Set(partitions);
      this.#sets.set(partitions, set);
    }
    return set.has(Math.floor(slot / this.#slotsPerPartition));
  }
}
