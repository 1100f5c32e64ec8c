/** The SQL function `in_share(bucket, slot)`, which restricts a query to the partitions that a member answers for. */
import type { Database } from 'node-sqlite3-wasm';
import type { Share } from '../index-queries/question.ts';
import type { Bound } from './link-tables.ts';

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

  /**
   * A condition that costs no call into JavaScript, with the values of its parameters from number `first` on. It admits
   * every key of the share, and further keys only if the buckets have different partitions.
   */
  prefilter({ partitions, withOthers }: Share, first: number): { readonly condition: string; readonly values: Bound } {
    const lists = [...new Set(partitions.values())];
    const mask = new Uint8Array(1 + Math.max(0, ...lists.map((list) => list.at(-1) ?? 0)));
    for (const list of lists) for (const partition of list) mask[partition] = 1;
    const isAssigned = `substr(?${first}, slot / ${this.#slotsPerPartition} + 1, 1) = x'01'`;
    return {
      condition: `(${isAssigned} ${withOthers ? 'OR NOT' : 'AND'} +bucket IN (SELECT value FROM json_each(?${first + 1})))`,
      values: [mask, JSON.stringify([...partitions.keys()])],
    };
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
