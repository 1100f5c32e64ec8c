/**
 * Adapts the number of keys that an import processes concurrently. The engine accepts 256 requests at once
 * (`requestsMax`), and imports must not crowd out users, so all running imports share one budget.
 */

const KEYS_MIN = 16;
const KEYS_MAX = 64;
/** Batches that finish faster than this grow. */
const MS_MIN = 60;
/**
 * Batches that take longer than this shrink. Slow batches delay users, and replies later than `hedgeAfterMs` make
 * devices look unresponsive.
 */
const MS_MAX = 150;

/** The number of running imports. A process hosts only one member. */
let underWay = 0;

export class BatchSize {
  #keys = 2 * KEYS_MIN;
  #isOver = false;

  constructor() {
    underWay += 1;
  }

  get keys(): number {
    return Math.min(this.#keys, Math.max(KEYS_MIN, Math.floor(KEYS_MAX / underWay)));
  }

  /** Records the duration of a batch. */
  took(ms: number): void {
    if (ms > MS_MAX) this.#keys = Math.max(KEYS_MIN, this.#keys / 2);
    else if (ms < MS_MIN) this.#keys = Math.min(KEYS_MAX, 2 * this.#keys);
  }

  /** Releases this import's share of the budget. */
  end(): void {
    if (!this.#isOver) underWay -= 1;
    this.#isOver = true;
  }
}
