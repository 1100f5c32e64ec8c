/**
 * Finds the Merkle leaves in which the index differs from the store for a reason other than a pending change. A round
 * indexes the pending keys, and then compares. A differing leaf that was written during the round proves nothing, and
 * is left to the next round.
 */
import { type KeyRef, LEAVES_PER_PARTITION, type PartitionId } from '../../../p2p/index.ts';
import { LEAF_BYTES } from '../../../p2p/ports.ts';
import { leafPositionOf } from './leaf-sums.ts';
import type { Leaves } from './protocol.ts';

const ALL_LEAVES: readonly number[] = Array.from({ length: LEAVES_PER_PARTITION }, (_, leaf) => leaf);
/** A leaf that is undecided after this many rounds is written without pause. */
const ROUNDS_MAX = 8;
/**
 * A round with more changed keys than this does not count if the comparison must decide. The index then lags behind a
 * burst, so a scan would not complete any answer sooner.
 */
const CALM_KEYS_MAX = 500;
/** Further busy rounds count, so that the comparison ends under steady writes. */
const UNCOUNTED_ROUNDS_MAX = 32;

export class LeafComparison {
  readonly #mustDecide: boolean;
  readonly #undecided = new Map<PartitionId, readonly number[]>();
  /** The XOR of the store's leaves in this round, by partition. */
  readonly #stored = new Map<PartitionId, Uint8Array>();
  /** One flag for each leaf position that was written in this round. */
  readonly #written: Uint8Array;
  #changedKeys = 0;
  #rounds = 0;
  #uncountedRounds = 0;

  /** @param mustDecide Whether leaves that are written without pause are scanned in the end, or left out. */
  constructor(partitions: number, mustDecide: boolean) {
    this.#mustDecide = mustDecide;
    this.#written = new Uint8Array(leafPositionOf(partitions, 0));
    for (let partition = 0; partition < partitions; partition += 1) this.#undecided.set(partition, ALL_LEAVES);
  }

  get isDone(): boolean {
    return this.#undecided.size === 0 || this.#rounds >= ROUNDS_MAX;
  }

  /** Returns the partitions to compare. The caller then indexes every key that is pending now. */
  beginRound(): readonly PartitionId[] {
    this.#written.fill(0);
    this.#changedKeys = 0;
    return [...this.#undecided.keys()];
  }

  /** Call this when a key becomes pending. */
  noteChange({ partition, leaf }: KeyRef): void {
    this.#written[leafPositionOf(partition, leaf)] = 1;
    this.#changedKeys += 1;
  }

  noteStored(partition: PartitionId, buckets: readonly Uint8Array[]): void {
    const sums = new Uint8Array(LEAVES_PER_PARTITION * LEAF_BYTES);
    for (const leaves of buckets) for (const [at, byte] of leaves.entries()) sums[at] = (sums[at] ?? 0) ^ byte;
    this.#stored.set(partition, sums);
  }

  /** Returns the ranges to scan, given the index's leaves. */
  endRound(indexed: ReadonlyMap<PartitionId, Uint8Array>): readonly Leaves[] {
    const isBusy = this.#mustDecide && this.#changedKeys > CALM_KEYS_MAX;
    if (isBusy && this.#uncountedRounds < UNCOUNTED_ROUNDS_MAX) this.#uncountedRounds += 1;
    else this.#rounds += 1;
    const scansWritten = this.#mustDecide && this.isDone;
    const ranges: Leaves[] = [];
    for (const [partition, leaves] of this.#undecided) {
      const differing = leaves.filter((leaf) => differs(this.#stored.get(partition), indexed.get(partition), leaf));
      const toScan = differing.filter((leaf) => scansWritten || this.#written[leafPositionOf(partition, leaf)] === 0);
      const [first = Infinity, last = -Infinity] = [toScan[0], toScan.at(-1)];
      if (first <= last) ranges.push({ partition, first, last });
      const undecided = differing.filter((leaf) => leaf < first || leaf > last);
      if (undecided.length > 0) this.#undecided.set(partition, undecided);
      else this.#undecided.delete(partition);
    }
    this.#stored.clear();
    return ranges;
  }
}

function differs(one: Uint8Array | undefined, other: Uint8Array | undefined, leaf: number): boolean {
  for (let at = leaf * LEAF_BYTES; at < (leaf + 1) * LEAF_BYTES; at += 1)
    if ((one?.[at] ?? 0) !== (other?.[at] ?? 0)) return true;
  return false;
}
