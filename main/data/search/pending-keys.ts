/** The keys that have changed and wait to be indexed. When memory is full, they spill into the index's file. */
import { keyRef, type KeyRef } from '../../../p2p/index.ts';
import type { Index } from './index-thread.ts';
import { leafPositionOf } from './leaf-sums.ts';
import type { PendingKey } from './protocol.ts';

export interface PendingKeysInit {
  readonly index: Pick<Index, 'addPending' | 'takePending'>;
  readonly partitions: number;
  /** The most pending keys in memory. Default: `PENDING_MAX`. */
  readonly pendingMax?: number;
}

/** The most names in memory. Further ones spill into a table of the index. */
export const PENDING_MAX = 20_000;
/** The most keys on their way to the index's thread. Only a stalled thread lets as many accumulate. */
const UNWRITTEN_MAX = 500_000;
const PAGE_KEYS = 500;

export class PendingKeys {
  readonly #init: PendingKeysInit;
  readonly #onLoss: () => void;
  readonly #inMemory = new Map<KeyRef['id'], KeyRef>();
  #unwritten = 0;
  #spills = 0;
  /** The number of spills whose keys have all been taken back. */
  #takenSpills = 0;

  /** @param onLoss Called if keys could not be spilled, such as on a full disk. */
  constructor(init: PendingKeysInit, onLoss: () => void) {
    this.#init = init;
    this.#onLoss = onLoss;
  }

  get inMemory(): ReadonlyMap<KeyRef['id'], KeyRef> {
    return this.#inMemory;
  }

  /** Whether keys that were spilled since the start wait to be indexed. */
  get hasSpilled(): boolean {
    return this.#takenSpills < this.#spills || this.#unwritten > 0;
  }

  get isEmpty(): boolean {
    return this.#inMemory.size === 0 && !this.hasSpilled;
  }

  add(ref: KeyRef): void {
    this.#inMemory.set(ref.id, ref);
    if (this.#inMemory.size >= (this.#init.pendingMax ?? PENDING_MAX)) void this.spill();
  }

  /** Removes keys from memory, and returns them in index order, in which a batch touches few pages. */
  take(mayWait: (ref: KeyRef) => boolean): readonly KeyRef[] {
    const refs = [...this.#inMemory.values()].filter((ref) => !mayWait(ref));
    for (const { id } of refs) this.#inMemory.delete(id);
    return refs.sort((a, b) => a.partition - b.partition || a.leaf - b.leaf);
  }

  /** Moves the keys in memory to the index's file. The thread runs calls in order, so `takePages` need not wait. */
  async spill(): Promise<void> {
    const keys = [...this.#inMemory.values()].map(({ partition, leaf, id }): PendingKey => [
      leafPositionOf(partition, leaf),
      id,
    ]);
    if (keys.length === 0) return;
    this.#inMemory.clear();
    if (this.#unwritten >= UNWRITTEN_MAX) return this.#onLoss();
    this.#spills += 1;
    this.#unwritten += keys.length;
    await this.#init.index.addPending(keys).catch(this.#onLoss);
    this.#unwritten -= keys.length;
  }

  /**
   * Removes and yields the spilled keys, including those of an earlier run. It passes over the leaves once, so that it
   * ends while writes go on.
   */
  async *takePages(): AsyncGenerator<readonly KeyRef[]> {
    const spills = this.#spills;
    for (let from: number | undefined = 0; from !== undefined;) {
      const keys: readonly PendingKey[] = await this.#init.index.takePending(from, PAGE_KEYS);
      if (keys.length > 0) yield keys.map(([, id]) => this.#refOf(id));
      from = keys[PAGE_KEYS - 1]?.[0];
    }
    this.#takenSpills = spills;
  }

  #refOf(id: KeyRef['id']): KeyRef {
    const at = id.indexOf('\0');
    return keyRef(id.slice(0, at), id.slice(at + 1), this.#init.partitions);
  }
}
