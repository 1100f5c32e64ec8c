/**
 * Counts of keys, conflicts and hints, and the sizes of the hints and part files. They are kept in memory and saved with each batch
 * that changes them.
 */
import type { BucketName, MemberId } from '../../p2p/types.ts';
import { isInternalBucket } from '../../p2p/buckets.ts';

export interface Counters {
  /** Excludes internal buckets, so a file counts as one key. */
  readonly keys: number;
  /** Counted by bucket, because last-writer-wins buckets hide their siblings. */
  readonly conflicts: ReadonlyMap<BucketName, number>;
  readonly hints: ReadonlyMap<MemberId, number>;
  /** The total size of the hinted objects for each member. */
  readonly hintBytes: ReadonlyMap<MemberId, number>;
  /** The total size of the objects in part files. */
  readonly fileBytes: number;
}

export const NO_COUNTERS: Counters = {
  keys: 0,
  conflicts: new Map(),
  hints: new Map(),
  hintBytes: new Map(),
  fileBytes: 0,
};

/** The counters of a group that is being built. The draft is discarded if the group fails. */
export class CountersDraft {
  keys: number;
  fileBytes: number;
  readonly conflicts: Map<BucketName, number>;
  readonly hints: Map<MemberId, number>;
  readonly hintBytes: Map<MemberId, number>;
  #changed = false;

  constructor(from: Counters) {
    this.keys = from.keys;
    this.fileBytes = from.fileBytes;
    this.conflicts = new Map(from.conflicts);
    this.hints = new Map(from.hints);
    this.hintBytes = new Map(from.hintBytes);
  }

  get changed(): boolean {
    return this.#changed;
  }

  addKeys(bucket: BucketName, keys: number): void {
    if (keys === 0 || isInternalBucket(bucket)) return;
    this.keys = Math.max(0, this.keys + keys);
    this.#changed = true;
  }

  addFileBytes(bytes: number): void {
    this.fileBytes = Math.max(0, this.fileBytes + bytes);
    this.#changed ||= bytes !== 0;
  }

  addConflicts(bucket: BucketName, conflicts: number): void {
    if (conflicts === 0) return;
    const count = (this.conflicts.get(bucket) ?? 0) + conflicts;
    if (count > 0) this.conflicts.set(bucket, count);
    else this.conflicts.delete(bucket);
    this.#changed = true;
  }

  /**
   * @param hints The change in the count: -1, 0 for a replaced hint, or 1.
   * @param bytes The change in size.
   */
  addHint(target: MemberId, hints: number, bytes: number): void {
    const count = (this.hints.get(target) ?? 0) + hints;
    if (count > 0) {
      this.hints.set(target, count);
      this.hintBytes.set(target, Math.max(0, (this.hintBytes.get(target) ?? 0) + bytes));
    } else {
      this.hints.delete(target);
      this.hintBytes.delete(target);
    }
    this.#changed ||= hints !== 0 || bytes !== 0;
  }
}

interface Saved {
  readonly keys: number;
  readonly hints: readonly (readonly [MemberId, number])[];
  /** Missing in rows saved by releases without a hint limit. */
  readonly hintBytes?: readonly (readonly [MemberId, number])[];
  /** Missing in rows saved by releases that counted the keys of some internal buckets. */
  readonly withoutInternal?: true;
  /** Missing in rows saved by releases without part files. */
  readonly fileBytes?: number;
}

export function encodeCounters(counters: Counters): Buffer {
  const { keys, hints, hintBytes, fileBytes } = counters;
  const saved: Saved = { keys, hints: [...hints], hintBytes: [...hintBytes], withoutInternal: true, fileBytes };
  return Buffer.from(JSON.stringify(saved));
}

export interface SavedCounters {
  /** Excludes conflicts, which are recounted on each open. */
  readonly counters: Counters;
  /** True if `keys` may include internal buckets. */
  readonly countsInternal: boolean;
}

/** Returns `undefined` for a row from an earlier release that lacks some counters. */
export function decodeCounters(payload: Buffer): SavedCounters | undefined {
  const { keys, hints, hintBytes, withoutInternal = false, fileBytes = 0 } = JSON.parse(payload.toString()) as Saved;
  if (hintBytes === undefined) return undefined;
  return {
    counters: { keys, conflicts: new Map(), hints: new Map(hints), hintBytes: new Map(hintBytes), fileBytes },
    countsInternal: !withoutInternal,
  };
}
