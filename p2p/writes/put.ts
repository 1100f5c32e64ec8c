/** The state of a write in progress, driven by `put-coordinator.ts`. */
import type { CausalContext } from '../causality/causal-context.ts';
import type { ReplacedWrite } from '../causality/sibling.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Tally } from '../quorum/tally.ts';
import type { Changed } from '../replica/replica.ts';
import type { Dot, MemberId } from '../types.ts';
import type { Confirmation } from './confirmations.ts';
import type { PutRequest } from './put-request.ts';

export interface Put {
  readonly request: PutRequest;
  readonly tally: Tally;
  /** The key's primaries when the write began, including offline ones. */
  readonly primaries: readonly MemberId[];
  /** The members for which a hint is stored here, or is in the write's batch. */
  readonly hinted: Set<MemberId>;
  readonly requestIds: number[];
  readonly timers: ReturnType<Kernel['after']>[];
  /** Cancels the wait for a dot. */
  stopWaiting: () => void;
  changed: Changed | undefined;
  /** Whether `changed` has large values. */
  isLarge: boolean;
  /** Whether the large value has left the bulk lane for the quorum lane. */
  isOvertaking: boolean;
  /** Whether any peer was sent a copy. */
  isSent: boolean;
  readEpoch: number;
  context: CausalContext;
  stamp: number;
  /** The newest writes with ids that `context` covers, including this write. */
  writes: readonly ReplacedWrite[];
  /** The write's own dot, once it has one. */
  dot: Dot | undefined;
  /** Tracks the other machines known to have the write. */
  confirmation: Confirmation | undefined;
  /** The tally of the pending owners, if a ring change adds any. */
  readonly next: Tally | undefined;
  /** Pending owners that have not acknowledged the write. */
  readonly pending: Set<MemberId>;
  readonly startedMs: number;
  /** When the write times out. See `large-writes.ts`. */
  deadlineMs: number;
  /** The placement hash when the request started. */
  readonly placementHash: Uint8Array;
  /** True if this write is the retry after a failure caused by an outdated ring. */
  readonly isSecond: boolean;
  /** The first attempt's result, so that the retry remains the same write. */
  readonly tried: Pick<Put, 'dot' | 'changed' | 'readEpoch'> | undefined;
  /** A replica replied that it is not a primary of the key. */
  isRefused: boolean;
  isAnswered: boolean;
  /** A retry will answer the client instead of this attempt. */
  isTriedAgain: boolean;
  isSettled: boolean;
  /** The write is settled and the local commit has finished. */
  isConcluded: boolean;
  /** The hedge delay has passed, so `w=any` stops waiting for more copies. */
  isHedged: boolean;
}
