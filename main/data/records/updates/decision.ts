/** The writes and the result that an update derives from its read. */
import type { CausalContext } from '../../../../p2p/index.ts';
import type { WriteResult } from '../../../contract/index.ts';

export interface KeyWrite {
  /** `undefined` for a deletion. */
  readonly value: Uint8Array | undefined;
  readonly contentType: string;
  readonly context?: string;
  readonly past?: CausalContext;
  readonly writeId?: string;
}

export interface Decision<Result> {
  /** They are committed in this order. */
  readonly writes: readonly KeyWrite[];
  readonly result: Result;
  /** For a retry without `writes`: the answer that stands for the earlier attempt's write. */
  readonly earlier?: WriteResult;
  /** Replaces this decision if an earlier attempt has stored another value under the id of the only write. */
  readonly ifReused?: Decision<Result>;
}

export interface Committed<Result> {
  readonly result: Result;
  /** The answer to the last write, if there was one. */
  readonly write: WriteResult | undefined;
}

/** Refuses a write, and offers the context with which it would replace the newer versions too. */
export interface Offer {
  readonly widerContext: string;
}

/** The answer to a retry whose first attempt has been replaced, so that there is no write to wait for. */
export function replacedAttempt(context: string, siblings: number): WriteResult {
  return { context, acks: 0, needed: 0, copies: [], siblings, hereOnly: false };
}
