/**
 * Tells a slow or hung disk from the progress of the store's writes. It counts samples instead of reading a clock, so a
 * suspend or a clock jump adds at most one sample. It never touches the disk.
 */
import type { WriteProgress } from '../../../p2p/index.ts';

export type DiskState = 'slow' | 'hung';

/** The disk is hung if its oldest write outlasts this many intervals. */
export const HUNG_INTERVALS = 5;
/** The disk is slow if a write has outlasted `SLOW_INTERVALS` of the last `RECENT_INTERVALS`. */
const SLOW_INTERVALS = 3;
const RECENT_INTERVALS = 15;

export class DiskWatch {
  readonly #progress: () => WriteProgress;
  #last: WriteProgress;
  /** Consecutive intervals in which the oldest write has not ended. */
  #stalled = 0;
  /** For each recent interval, whether a write has outlasted it. */
  #late: readonly boolean[] = [];

  constructor(progress: () => WriteProgress) {
    this.#progress = progress;
    this.#last = progress();
  }

  /** A hang ends with its write, without waiting for the next sample. */
  get state(): DiskState | undefined {
    if (this.#stalled >= HUNG_INTERVALS && this.#progress().settled === this.#last.settled) return 'hung';
    return this.#late.filter(Boolean).length >= SLOW_INTERVALS ? 'slow' : undefined;
  }

  /** @param isLagging The event loop is busy. A write takes several of its turns, so a delay says nothing of the disk. */
  sample(isLagging: boolean): void {
    const now = this.#progress();
    const isLate = !isLagging && now.settled < this.#last.submitted;
    if (now.settled > this.#last.settled) this.#stalled = 0;
    else if (isLate) this.#stalled += 1;
    this.#late = [...this.#late, isLate].slice(-RECENT_INTERVALS);
    this.#last = now;
  }
}
