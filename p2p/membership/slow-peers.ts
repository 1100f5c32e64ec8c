/**
 * Tracks the online peers that reply late, such as a laptop whose link is filled by a file. A request that has a choice
 * of owners asks the others first. Slowness never changes a quorum, and is independent of liveness.
 *
 *     prompt ──a late heartbeat or probe, or an overdue request──► slow
 *     slow ──any reply in time──► prompt
 */
import type { ReplyMessage } from '../kernel/kernel.ts';
import type { MemberId } from '../types.ts';

/** A few times the latency of a busy replica on a wired network. */
export const SLOW_AFTER_MS = 50;
/** Replies that involve no disk access. Others may be late because their request was large. */
const DISKLESS_REPLIES: readonly ReplyMessage['kind'][] = ['about-reply', 'gossip-beat-reply', 'probe-reply'];

export class SlowPeers {
  /** In the order in which they became slow. */
  readonly #slow = new Set<MemberId>();

  has(member: MemberId): boolean {
    return this.#slow.has(member);
  }

  replied(member: MemberId, kind: ReplyMessage['kind'], tookMs: number): void {
    if (tookMs < SLOW_AFTER_MS) this.#slow.delete(member);
    else if (DISKLESS_REPLIES.includes(kind)) this.#slow.add(member);
  }

  /** Records that a request to the peer is overdue. */
  add(member: MemberId): void {
    this.#slow.add(member);
  }

  /**
   * Moves the slow peers to the end, and keeps the order otherwise. The one that has been slow the longest comes last,
   * because under load any peer is slow for a moment.
   */
  last<T>(all: readonly T[], memberOf: (one: T) => MemberId): readonly T[] {
    if (this.#slow.size === 0) return all;
    const newestFirst = [...this.#slow].reverse();
    return all.toSorted((a, b) => newestFirst.indexOf(memberOf(a)) - newestFirst.indexOf(memberOf(b)));
  }
}
