/** The types with which a feature declares a question about the index, answers it, and asks it of the ring. */
import type * as v from 'valibot';

/** Parameters and result travel as JSON. A released question gets a new name if either changes its meaning. */
export interface Question<P, R> {
  readonly name: string;
  /** Whether the answer depends on the texts of documents. */
  readonly needsTexts?: boolean;
  /** Validates a peer's parameters, and must bound the work that they cause. */
  readonly params: v.GenericSchema<unknown, P>;
  readonly result: v.GenericSchema<unknown, R>;
}

/** The keys that one member answers for. */
export interface Share {
  /** The assigned partitions of each bucket, ascending. Buckets with the same layout share one array. */
  readonly partitions: ReadonlyMap<string, readonly number[]>;
  /** Whether all keys of the other buckets count too. True only on the member that asks. */
  readonly withOthers: boolean;
}

export interface Asked {
  readonly share: Share;
  /** The buckets of a scoped token. */
  readonly scope: readonly string[] | undefined;
  /** This member asks, and its index has not been caught up for the question. */
  readonly isLocal: boolean;
}

/**
 * - `display`: each partition is in one answer, so counts add up.
 * - `proof`: each partition is in the answers of all its owners but w − 1, so their union shows what is absent.
 */
export type Mode = 'display' | 'proof';

export interface AskOptions {
  /** Default: `display`. */
  readonly mode?: Mode;
  /** The buckets to cover. Default: all but the internal ones. */
  readonly buckets?: readonly string[] | undefined;
  /** The buckets of a scoped token. No other bucket is covered. */
  readonly scope?: readonly string[] | undefined;
}

export interface Gathered<R> {
  readonly own: R;
  /** A peer may answer several times, for different partitions. */
  readonly others: readonly R[];
  /** The buckets with a partition that has too few answers. `*` stands for those that a new member cannot name yet. */
  readonly uncovered: readonly string[];
}

/** Rejects if this member's own answer fails, and with `stillIndexing` rather than omit what an owner is indexing. */
export type Ask<P, R> = (params: P, options?: AskOptions) => Promise<Gathered<R>>;
