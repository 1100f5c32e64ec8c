/** Counts a team's conflicts for the list of teams, which windows poll. */
import { setTimeout as delay } from 'node:timers/promises';

const FRESH_MS = 3_000;
/** A listing can wait long for offline devices. The list of teams then has the last count. */
const WAIT_MS = 1_000;

export class ConflictCount {
  readonly #fetch: () => Promise<number>;
  #count = 0;
  #fetchedMs = Number.NEGATIVE_INFINITY;
  #fetching: Promise<void> | undefined;

  constructor(fetch: () => Promise<number>) {
    this.#fetch = fetch;
  }

  async read(): Promise<number> {
    if (this.#fetching !== undefined || performance.now() - this.#fetchedMs < FRESH_MS) return this.#count;
    this.#fetching = this.#fetch()
      .then((count) => void (this.#count = count))
      .catch(() => undefined)
      .finally(() => ([this.#fetching, this.#fetchedMs] = [undefined, performance.now()]));
    await Promise.race([this.#fetching, delay(WAIT_MS, undefined, { ref: false })]);
    return this.#count;
  }
}
