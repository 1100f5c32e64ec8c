/**
 * The members about which there is a rumour to spread. Each rumour is retransmitted a limited number of times, enough
 * to reach everyone with high probability (SWIM, Das et al., 2002, section 4.1). The least transmitted rumours go
 * first, so new ones take priority.
 */
import type { MemberId } from '../types.ts';

/** In a team of n, a member transmits each rumour this many times log₂ n. */
const RETRANSMIT_FACTOR = 2;
/** Beyond this the oldest rumours are dropped; timeouts detect those failures later. */
const RUMOURS_MAX = 1_024;

export class Rumours {
  readonly #left = new Map<MemberId, number>();

  /**
   * Queues a rumour, or resets its retransmission count.
   * @param members The team size.
   */
  spread(member: MemberId, members: number): void {
    this.#left.delete(member);
    this.#left.set(member, RETRANSMIT_FACTOR * Math.ceil(Math.log2(members + 1)));
    const oldest = this.#left.keys().next();
    if (this.#left.size > RUMOURS_MAX && oldest.done !== true) this.#left.delete(oldest.value);
  }

  /** Picks the rumours for one message and counts them as transmitted. */
  take(max: number): readonly MemberId[] {
    if (this.#left.size === 0) return [];
    const taken = [...this.#left].sort(([, a], [, b]) => b - a).slice(0, max);
    for (const [member, left] of taken) {
      if (left > 1) this.#left.set(member, left - 1);
      else this.#left.delete(member);
    }
    return taken.map(([member]) => member);
  }
}
