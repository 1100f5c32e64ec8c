/**
 * This member's hybrid logical clock, which issues the stamps of writes (`stamp.ts`).
 *
 *     wall clock ───────────────── 60 s ──────────────────── 120 s ─────────────►
 *     a remote stamp:     advances the clock │ is ignored
 *     the last local stamp:                   is continued from │ is discarded
 *
 * The clock is monotonic as long as it stays near the wall clock (the bound of Kulkarni et al., section 5). A stamp far
 * in the future is not followed, whether it is remote or was issued here before a wrong wall clock was corrected. A
 * device that was a month ahead must neither drag the team along nor win every conflict for a month.
 *
 * Stepping back is safe, so the clock is not persisted. Unique dots break ties between equal stamps, and a write is
 * always stamped above everything it has seen; otherwise it could be acknowledged and then lost. In that case the
 * write's stamp is ahead, but the clock is not.
 */
import { STAMP_MAX, stampOfWall } from './stamp.ts';

/** The largest tolerated clock skew. Machines that use a time server stay within it. */
export const SKEW_MAX_MS = 60_000;
/** Twice the skew, so that setting the wall clock back by less than the skew does not discard an observed stamp. */
const AHEAD_MAX_MS = 2 * SKEW_MAX_MS;

/** Provides the wall time of the current step. */
interface Clock {
  readonly now: { readonly wallMs: number };
}

export class HybridClock {
  readonly #clock: Clock;
  #last = 0;
  #promised = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Issues a stamp above `seen`, and above this member's previous stamp unless that is far in the future. */
  stamp(seen: number): number {
    this.observe(seen);
    this.#last = Math.max(this.#last + 1, stampOfWall(this.#clock.now.wallMs));
    return Math.min(STAMP_MAX, Math.max(this.#last, seen + 1));
  }

  /** Advances the clock to a remote stamp, unless the stamp is too far ahead. */
  observe(stamp: number): void {
    this.#fallBack();
    if (stamp <= stampOfWall(this.#clock.now.wallMs + SKEW_MAX_MS)) this.#last = Math.max(this.#last, stamp);
  }

  /**
   * Guarantees that all later stamps of this boot exceed `stamp`, even if the wall clock is set back. Returns false if
   * the clock has not passed `stamp` yet.
   */
  promisePast(stamp: number): boolean {
    this.#fallBack();
    const isPast = stamp <= Math.max(this.#last, stampOfWall(this.#clock.now.wallMs) - 1);
    if (isPast) this.#promised = Math.max(this.#promised, stamp);
    return isPast;
  }

  /** Steps back if the wall clock was far ahead and has since been corrected. */
  #fallBack(): void {
    if (this.#last > stampOfWall(this.#clock.now.wallMs + AHEAD_MAX_MS)) this.#last = this.#promised;
  }
}
