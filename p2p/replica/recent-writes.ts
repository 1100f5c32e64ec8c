/**
 * Tracks where this member has stored writes that may still be running, and may count its copy towards their quorum.
 * Buckets are tracked separately, because a member can own a partition for one bucket and not for another.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { KeyRef, PartitionId } from '../types.ts';

export class RecentWrites {
  readonly #kernel: Kernel;
  /** The time of the last write, by partition and bucket. */
  readonly #writtenMs = new Map<PartitionId, Map<string, number>>();
  #startedMs = 0;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  /** A start counts as a write to every partition, because the writes before it are unknown. */
  start(): void {
    this.#startedMs = this.#kernel.now.nowMs;
  }

  record({ partition, bucket }: KeyRef): void {
    const buckets = this.#writtenMs.get(partition) ?? new Map<string, number>();
    this.#writtenMs.set(partition, buckets.set(bucket, this.#kernel.now.nowMs));
  }

  /** Whether every write to the selected buckets in this partition has timed out. */
  isQuiet(partition: PartitionId, isSelected: (bucket: string) => boolean): boolean {
    for (const [bucket, writtenMs] of this.#writtenMs.get(partition) ?? [])
      if (!this.#hasTimedOut(writtenMs) && isSelected(bucket)) return false;
    return this.#hasTimedOut(this.#startedMs);
  }

  /** Forgets the writes that have timed out. */
  prune(): void {
    for (const [partition, buckets] of this.#writtenMs) {
      for (const [bucket, writtenMs] of buckets) if (this.#hasTimedOut(writtenMs)) buckets.delete(bucket);
      if (buckets.size === 0) this.#writtenMs.delete(partition);
    }
  }

  #hasTimedOut(writtenMs: number): boolean {
    const { now, config } = this.#kernel;
    return now.nowMs - writtenMs >= config.requestTimeoutMaxMs + config.requestTimeoutMs;
  }
}
