/**
 * Caches Merkle leaves by partition and bucket. Leaves are kept per bucket because buckets have different replica
 * counts, which can change, and members compare only buckets with equal `n`.
 *
 * A leaf is the XOR of one 8-byte digest per key, so a write updates it in O(1). A partition is loaded before its first
 * update. From then on the cache is authoritative, and each update writes the leaf's row in the same batch.
 *
 * A group's changes take effect once it is durable, so a failed group changes nothing.
 */
import { type BucketLeaves, LEAF_BYTES } from '../../p2p/ports.ts';
import { LEAVES_PER_PARTITION } from '../../p2p/ports.ts';
import type { BucketName, PartitionId } from '../../p2p/types.ts';
import { type Database, type Operation, deleteOperation, putOperation } from '../level/database.ts';
import { leafRowKey, leafRowsRange, parseLeafRowKey } from '../base/keyspace.ts';

const LEAVES_BYTES = LEAVES_PER_PARTITION * LEAF_BYTES;
/** Limits the cache to 64 MiB. Beyond that, the oldest partitions are evicted. */
const BUCKETS_KEPT_MAX = (64 * 1024 * 1024) / LEAVES_BYTES;

type Buckets = Map<BucketName, Uint8Array>;

/** A value to XOR into a leaf. */
export interface LeafDelta {
  readonly partition: PartitionId;
  readonly bucket: BucketName;
  readonly leaf: number;
  readonly delta: Uint8Array;
}

export class MerkleLeaves {
  readonly #loaded = new Map<PartitionId, Buckets>();
  #kept = 0;

  /** Returns copies of the leaves, or `undefined` if the partition is not loaded. */
  get(partition: PartitionId): readonly BucketLeaves[] | undefined {
    const buckets = this.#loaded.get(partition);
    if (buckets === undefined) return undefined;
    return [...buckets]
      .filter(([, leaves]) => !isZero(leaves))
      .map(([bucket, leaves]) => ({ bucket, leaves: leaves.slice() }));
  }

  has(partition: PartitionId): boolean {
    return this.#loaded.has(partition);
  }

  /** Call this only between groups, since a running group would make the loaded rows stale. */
  async load(database: Database, partition: PartitionId): Promise<void> {
    const buckets = new Map<BucketName, Uint8Array>();
    await database.collect(leafRowsRange(partition), Infinity, (key, payload) => {
      const row = parseLeafRowKey(key);
      if (row === undefined) return undefined;
      const leaves = buckets.get(row.bucket) ?? new Uint8Array(LEAVES_BYTES);
      leaves.set(payload.subarray(0, LEAF_BYTES), row.leaf * LEAF_BYTES);
      buckets.set(row.bucket, leaves);
      return true;
    });
    this.#keep(partition, buckets);
  }

  /** Evicts the oldest partitions. Call this before a group loads the partitions that it needs. */
  evict(): void {
    for (const [partition, buckets] of this.#loaded) {
      if (this.#kept <= BUCKETS_KEPT_MAX) return;
      this.#loaded.delete(partition);
      this.#kept -= buckets.size;
    }
  }

  /** Returns, per bucket, the delta that turns the cached leaf into the XOR of `hashes`. */
  deltas(
    partition: PartitionId,
    leaf: number,
    hashes: readonly { readonly bucket: BucketName; readonly hash: Uint8Array }[],
  ): readonly LeafDelta[] {
    const deltas = new Map<BucketName, Uint8Array>();
    for (const [bucket, leaves] of this.#loaded.get(partition) ?? []) {
      deltas.set(bucket, leaves.slice(leaf * LEAF_BYTES, (leaf + 1) * LEAF_BYTES));
    }
    for (const { bucket, hash } of hashes) {
      const delta = deltas.get(bucket) ?? new Uint8Array(LEAF_BYTES);
      xorInto(delta, 0, hash);
      deltas.set(bucket, delta);
    }
    return [...deltas]
      .filter(([, delta]) => !isZero(delta))
      .map(([bucket, delta]) => ({ partition, bucket, leaf, delta }));
  }

  draft(): LeavesDraft {
    return new LeavesDraft(this.#loaded);
  }

  accept(draft: LeavesDraft): void {
    for (const { partition, bucket, leaf, value } of draft.changes()) {
      const buckets = this.#loaded.get(partition);
      // A partition that was dropped from the cache is loaded again from its rows.
      if (buckets === undefined) continue;
      let leaves = buckets.get(bucket);
      if (leaves === undefined) {
        buckets.set(bucket, (leaves = new Uint8Array(LEAVES_BYTES)));
        this.#kept += 1;
      }
      leaves.set(value, leaf * LEAF_BYTES);
    }
  }

  clear(): void {
    this.#loaded.clear();
    this.#kept = 0;
  }

  #keep(partition: PartitionId, buckets: Buckets): void {
    this.#kept += buckets.size - (this.#loaded.get(partition)?.size ?? 0);
    this.#loaded.set(partition, buckets);
  }
}

/** The new value of a leaf. */
interface ChangedLeaf {
  readonly partition: PartitionId;
  readonly bucket: BucketName;
  readonly leaf: number;
  readonly value: Uint8Array;
}

export class LeavesDraft {
  /** By partition and leaf. Each list has one entry for each bucket. */
  readonly #changed = new Map<number, ChangedLeaf[]>();
  readonly #loaded: ReadonlyMap<PartitionId, Buckets>;

  constructor(loaded: ReadonlyMap<PartitionId, Buckets>) {
    this.#loaded = loaded;
  }

  fold(partition: PartitionId, bucket: BucketName, leaf: number, delta: Uint8Array): void {
    const place = partition * LEAVES_PER_PARTITION + leaf;
    const others = this.#changed.get(place) ?? [];
    let changed = others.find((other) => other.bucket === bucket);
    if (changed === undefined) {
      changed = { partition, bucket, leaf, value: this.#stored(partition, bucket, leaf) };
      others.push(changed);
      this.#changed.set(place, others);
    }
    xorInto(changed.value, 0, delta);
  }

  changes(): readonly ChangedLeaf[] {
    const all: ChangedLeaf[] = [];
    for (const changed of this.#changed.values()) all.push(...changed);
    return all;
  }

  /** An empty leaf has no row. */
  operations(): Operation[] {
    return this.changes().map(({ partition, bucket, leaf, value }) => {
      const key = leafRowKey(partition, bucket, leaf);
      return isZero(value) ? deleteOperation(key) : putOperation(key, value);
    });
  }

  #stored(partition: PartitionId, bucket: BucketName, leaf: number): Uint8Array {
    const loaded = this.#loaded.get(partition);
    if (loaded === undefined) throw new Error(`leaves of partition ${partition} are not loaded`);
    return loaded.get(bucket)?.slice(leaf * LEAF_BYTES, (leaf + 1) * LEAF_BYTES) ?? new Uint8Array(LEAF_BYTES);
  }
}

/** XORs an 8-byte delta into `target` at `offset`. */
export function xorInto(target: Uint8Array, offset: number, delta: Uint8Array): void {
  for (let index = 0; index < LEAF_BYTES; index += 1) {
    target[offset + index] = (target[offset + index] ?? 0) ^ (delta[index] ?? 0);
  }
}

function isZero(bytes: Uint8Array): boolean {
  return bytes.every((byte) => byte === 0);
}
