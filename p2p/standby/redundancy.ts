/** Counts the copies that remain while members are long absent. The count reads no keys. */
import type { LongAbsence } from '../tombstones/tombstone-collector.ts';
import type { MemberId } from '../types.ts';

/** The copies of all buckets with the same `n`. */
export interface ClassRedundancy {
  readonly n: number | 'all';
  /** `n`, capped at the number of machines in the ring. */
  readonly wanted: number;
  /** Partitions with fewer copies than wanted. Keys are spread evenly over the partitions. */
  readonly short: number;
  /** The fewest copies of any partition. */
  readonly fewest: number;
}

/** A copy counts if its member is not long absent, and is an owner or has completed a pull. */
export interface RedundancySnapshot {
  /** Members that nobody has seen for `standbyAfterDays`. Longest absence first. */
  readonly absent: readonly LongAbsence[];
  readonly partitions: number;
  readonly classes: readonly ClassRedundancy[];
  /** Members that own a partition whose other owners, if it has any, are all long absent. */
  readonly lastOwners: readonly MemberId[];
  /** The offline members that this member's join or other pending transfers wait for. */
  readonly waitsFor: readonly MemberId[];
  /** Why this member does not pull the copies that it should keep. */
  readonly paused?: 'stale' | 'quarantined' | 'leaving' | 'low-disk';
}
