/** Counts a team's conflicts for the list of teams, which windows poll. */
import { type Clock, within } from '../../base/runtime/clock.ts';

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

  async read(clock: Clock): Promise<number> {
    if (this.#fetching !== undefined || clock.nowMs() - this.#fetchedMs < FRESH_MS) return this.#count;
    this.#fetching = this.#fetch()
      .then((count) => void (this.#count = count))
      .catch(() => undefined)
      .finally(() => {
        this.#fetching = undefined;
        this.#fetchedMs = clock.nowMs();
      });
    await within(clock, WAIT_MS, this.#fetching);
    return this.#count;
  }
}
