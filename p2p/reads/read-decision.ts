/**
 * Decides what a get does next (Dynamo, 2007, section 4.5; Riak's `riak_kv_get_core`). These functions are pure, and
 * `get-coordinator.ts` acts on their result.
 *
 * As in the paper, a get returns a value once R replicas have replied. "Not found" needs more, because an empty
 * fallback fills a place in a sloppy quorum but proves nothing. A get answers "not found" when
 *
 *  1. R replies come from owners or from fallbacks with a copy, and they overlap every write quorum (`provesAbsence`;
 *     R = 1 or the policy may waive the overlap),
 *  2. every live owner has replied, or the wait for it has ended, and
 *  3. the merged copies hold no value. They include this device's copy and, if an owner is silent or has only just
 *     returned, the stray copies that a search finds on other members.
 *
 * Without 1, or on timeout, the get fails with `no-quorum`. `decideWithoutQuorum` has the exceptions for
 * `acceptsStale`. After that, a read-only member may still answer from its own copy (`own-copy.ts`).
 *
 * During a ring change, and after sloppy writes, `decideBeyondOwners` may ask further members. That never makes a get
 * fail.
 */
import { isOneEnough } from '../quorum/quorum-size.ts';
import type { Verdict } from '../quorum/tally.ts';
import type { MemberId } from '../types.ts';
import type { ReadTerms } from './get-request.ts';

export type ReadDecision =
  /** Wait for the next reply or timer. */
  | 'wait'
  /** Give silent owners a limited time to reply. */
  | 'wait-for-owners'
  /** Look for a stray copy on this device. */
  | 'check-local'
  /** Look for stray copies on the members that have not replied. */
  | 'search-others'
  /** Ask the remaining owners, because a quorum of another ring, or a sloppy one, may have a later write. */
  | 'check-rings'
  /** Return the merged replies. */
  | 'found'
  /** Return the replies, merged with any stray copies. */
  | 'found-with-strays'
  /** Return no value, but the context of any tombstones. */
  | 'not-found'
  /** Start again, because the ring was outdated. */
  | 'retry'
  | 'no-quorum';

export function decideRead(replies: ReadReplies, progress: ReadProgress, terms: ReadTerms): ReadDecision {
  if (progress.isCheckingRings) return decideBeyondOwners(replies, progress);
  const decision = decideInRing(replies, progress, terms);
  // Searched members count as having replied, so their copies belong in the result.
  if (decision === 'found' && replies.searched.length > 0) return 'check-rings';
  const isAnswer = decision === 'found' || decision === 'found-with-strays' || decision === 'not-found';
  return isAnswer && (replies.mayMissOtherRing || progress.mayFindSloppyWrite) ? 'check-rings' : decision;
}

/** The get has an answer, but other members may have a later write (`quorum/ring-overlap.ts`, `quorum/sloppy.ts`). */
function decideBeyondOwners(replies: ReadReplies, progress: ReadProgress): ReadDecision {
  if ((replies.mayMissOtherRing || progress.mayFindSloppyWrite) && !progress.isTimedOut) {
    if (replies.mayMissOtherRing && progress.awaitsLiveOwner && !progress.isHedged) return 'wait';
    if (progress.localCheck !== 'done') return 'check-local';
    if (progress.search !== 'done') return 'search-others';
  }
  return replies.contentWithStrays === 'value' ? 'found-with-strays' : 'not-found';
}

function decideInRing(replies: ReadReplies, progress: ReadProgress, terms: ReadTerms): ReadDecision {
  if (progress.isTimedOut) return decideWithoutQuorum(replies, progress, terms);
  const { quorum } = replies;
  if (quorum === 'pending') return 'wait';
  if (progress.ownerWait !== 'done' && progress.awaitsFresherCopy) return 'wait-for-owners';
  if (quorum === 'impossible') {
    // A further reply may allow a stale result, and counts in a refusal.
    if (!progress.isHedged && (progress.awaitsLocalDisk || progress.awaitsLiveOwner)) return 'wait';
    return decideWithoutQuorum(replies, progress, terms);
  }
  if (!progress.isHedged && progress.awaitsLiveOwner && !isConclusive(replies)) return 'wait';
  if (!replies.hasValue || terms.policy.isThorough === true) return decideFromAllCopies(replies, progress, terms);
  return progress.mayMissOwnWrite ? 'check-local' : 'found';
}

/** R replicas have replied, but they hold no value or the read is thorough. Checks wherever else a write may be. */
function decideFromAllCopies(replies: ReadReplies, progress: ReadProgress, terms: ReadTerms): ReadDecision {
  const isProven = provesAbsence(replies, terms);
  const awaitsOwner = isProven ? progress.awaitsRequiredOwner : progress.awaitsLiveOwner;
  if (awaitsOwner && (progress.ownerWait !== 'done' || terms.policy.isThorough === true)) return 'wait-for-owners';
  if (replies.hasUnfetchedObject || (progress.awaitsLocalDisk && !progress.isHedged)) return 'wait';
  if (progress.localCheck !== 'done') return 'check-local';
  const rulesOutStrays = isProven && progress.allOwnersReplied && progress.allOwnersCaughtUp;
  if (!rulesOutStrays && progress.search !== 'done') return 'search-others';
  if (replies.contentWithStrays === 'value') return 'found-with-strays';
  return isProven ? 'not-found' : decideWithoutQuorum(replies, progress, terms);
}

/** The get has timed out, cannot reach R replicas, or cannot prove that the key is absent. */
function decideWithoutQuorum(replies: ReadReplies, progress: ReadProgress, terms: ReadTerms): ReadDecision {
  if (progress.mayRetry) return 'retry';
  const stale = terms.acceptsStale ? decideStale(replies, progress, terms) : undefined;
  if (stale !== undefined) return stale;
  const mayWait = !progress.isTimedOut && progress.ownerWait !== 'done';
  if (mayWait && replies.quorum === 'impossible' && progress.awaitsRemoteOwner) return 'wait-for-owners';
  if (!terms.acceptsStale || !replies.isLocalEnough) return 'no-quorum';
  return replies.contentWithStrays === 'value' ? 'found-with-strays' : 'not-found';
}

/**
 * Looks for a copy to return as maybe stale: a peer's reply, or the copy of a standby, of an owner that is still
 * fetching, or of a fallback that a strict get has not asked. Returns `undefined` if there is none.
 */
function decideStale(replies: ReadReplies, progress: ReadProgress, terms: ReadTerms): ReadDecision | undefined {
  const { hasStandbys } = progress;
  const mayHaveStrays = hasStandbys || replies.hasRefusal;
  if (!mayHaveStrays && !replies.hasPeerReply) return undefined;
  if (!progress.isTimedOut) {
    if ((hasStandbys && progress.localCheck !== 'done') || progress.mayMissOwnWrite) return 'check-local';
    if ((mayHaveStrays || !terms.sloppy) && progress.search !== 'done') return 'search-others';
  }
  const content = replies.contentWithStrays;
  if (content === 'value') return 'found-with-strays';
  return content === 'tombstone' && terms.policy.isThorough === true ? 'not-found' : undefined;
}

/** Whether the replies suffice for "not found". */
export function provesAbsence(replies: ReadReplies, terms: ReadTerms): boolean {
  return waivesOverlap(terms) ? replies.evidence >= replies.needed : isConclusive(replies);
}

/** Unless the policy says otherwise, a bucket with W = 1 waives the overlap, which would need every owner. */
export function waivesOverlap({ policy, w }: ReadTerms): boolean {
  return policy.acceptsMiss ?? isOneEnough(w);
}

/** Whether the replies overlap every write quorum (R + W > N). A caller that chooses R = 1 waives the overlap. */
function isConclusive(replies: ReadReplies): boolean {
  if (replies.evidence < replies.needed) return false;
  return replies.needed === 1 || (replies.ownerCount >= replies.overlap && !replies.mayMissLostWrite);
}

/** The number of owners whose replies are conclusive, provided that no store was lost. */
export function conclusiveOwnerCount(needed: number, overlap: number): number {
  return needed === 1 ? 1 : Math.max(needed, overlap);
}

/** The replies to a get. `replies.ts` computes each property on demand. */
export interface ReadReplies {
  /** R. */
  readonly needed: number;
  /** N − W + 1: the number of owners that overlaps every write quorum. */
  readonly overlap: number;
  /** Whether R replicas have replied, or still can. Empty fallbacks count. */
  readonly quorum: Verdict;
  /** The number of owners that replied. */
  readonly ownerCount: number;
  /** `ownerCount`, plus the fallbacks that have a copy. */
  readonly evidence: number;
  /** A lost store and the silent owners may have formed a write quorum. */
  readonly mayMissLostWrite: boolean;
  /** A write quorum of the previous or the next ring may lie outside the replies. */
  readonly mayMissOtherRing: boolean;
  /** The members whose stores were checked for a stray copy. */
  readonly searched: readonly MemberId[];
  /** The merged replies hold a value. */
  readonly hasValue: boolean;
  /** The content of the replies once they are merged with the stray copies. */
  readonly contentWithStrays: 'value' | 'tombstone' | 'nothing';
  /** A replica sent a clock hash whose object has yet to arrive. */
  readonly hasUnfetchedObject: boolean;
  /** A member other than this device replied. */
  readonly hasPeerReply: boolean;
  /** A replica refused: it is not an owner, has yet to fetch the key, or cannot read it. */
  readonly hasRefusal: boolean;
  /** R is 1, and the copies at hand may answer although their stores have yet to fetch the key. */
  readonly isLocalEnough: boolean;
}

/** The state of a step that runs at most once for each get. Steps may overlap. */
export type StepState = 'not-started' | 'running' | 'done';

/** The steps of a get, and its outstanding replies. `get.ts` computes each property on demand. */
export interface ReadProgress {
  readonly ownerWait: StepState;
  readonly localCheck: StepState;
  readonly search: StepState;
  readonly isCheckingRings: boolean;
  /** The hedge delay has passed, after which silent replicas count as late (`quorum/hedging.ts`). */
  readonly isHedged: boolean;
  readonly isTimedOut: boolean;
  readonly awaitsLocalDisk: boolean;
  /** A live owner has yet to reply, or is a spare that will replace a suspected one. */
  readonly awaitsLiveOwner: boolean;
  /** Like `awaitsLiveOwner`, but ignores spares, and slow owners if the policy skips them. */
  readonly awaitsRequiredOwner: boolean;
  /** An owner other than this device has yet to reply. Suspected owners count. */
  readonly awaitsRemoteOwner: boolean;
  /** The replies may come from a standby that lags behind a live member that has yet to reply. */
  readonly awaitsFresherCopy: boolean;
  /** Ignores slow owners if the policy skips them. */
  readonly allOwnersReplied: boolean;
  /** Every owner has been online long enough to have received its hints. */
  readonly allOwnersCaughtUp: boolean;
  /** An owner is long absent, so other members keep copies in its place. */
  readonly hasStandbys: boolean;
  /** An owner is offline, so this device may hold its own offline write as a fallback, and has yet to look. */
  readonly mayMissOwnWrite: boolean;
  /** The members that have not replied may hold a sloppy write, and enough of them are online to rule that out. */
  readonly mayFindSloppyWrite: boolean;
  /** The ring may have been outdated, and there is time for a second attempt. */
  readonly mayRetry: boolean;
}
