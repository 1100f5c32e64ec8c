/**
 * Schedules store purges, so that no older data remains beneath the tombstones that this member has voted to collect
 * (`collection-votes.ts`).
 *
 *     keys held ──wait for other proposals──► purge ──► keys held at its start are marked as purged
 *
 * One purge serves all keys held at its start. The mark lasts until the key changes, so a slow disk succeeds in the
 * next round. The pause between phases is long enough for two purges.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { KeyRef } from '../types.ts';

/** Tracks a tombstone that this member voted to collect. Valid until the key changes. */
export interface Watch {
  readonly ref: KeyRef;
  /** Whether the key has been purged since the vote. */
  isPurged: boolean;
}

/** The pause is divided into this many parts. The first waits for other proposals. */
const PURGES_IN_QUIET = 3;
/** Minimum delay before a purge, as a multiple of the previous one's duration. */
const PURGE_PAUSE_FACTOR = 4;

export class StorePurges {
  readonly #kernel: Kernel;
  /** Returns the tombstones that still need a purge. */
  readonly #unpurged: () => readonly Watch[];
  #isPurging = false;
  #tookMs = 0;

  constructor(kernel: Kernel, unpurged: () => readonly Watch[]) {
    this.#kernel = kernel;
    this.#unpurged = unpurged;
  }

  later(): void {
    if (this.#isPurging || this.#unpurged().length === 0) return;
    this.#isPurging = true;
    const pauseMs = Math.max(
      this.#kernel.config.collectionQuietMs / PURGES_IN_QUIET,
      PURGE_PAUSE_FACTOR * this.#tookMs,
    );
    this.#kernel.after(pauseMs, () => {
      const served = this.#unpurged();
      if (served.length === 0) {
        this.#isPurging = false;
        return;
      }
      const { nowMs } = this.#kernel.now;
      this.#kernel.query({ kind: 'purge', refs: served.map(({ ref }) => ref) }, (answer) => {
        this.#isPurging = false;
        this.#tookMs = this.#kernel.now.nowMs - nowMs;
        if (answer?.kind !== 'purged') return;
        for (const watch of served) watch.isPurged = true;
        this.later();
      });
    });
  }
}
