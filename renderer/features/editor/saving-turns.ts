/** Whose turn it is to save where several people write in one line: two saves of it at once would be a question to people. */

/** For a save of somebody who types in the same line: it comes five seconds after the first letter at the latest. */
const WAITS_MS_MAX = 7_000;

/** Who else has the text open, as far as it matters for saving. */
export interface Company {
  /** Somebody else saves first: both write in one line. */
  readonly isFirst: boolean;
  /** What both saw on their screens, where `by` and this window wrote in one line; `undefined`: they did not see each other. */
  woven(by: string, common: string, mine: string, theirs: string): string | undefined;
}

export class SavingTurns {
  #sinceMs: number | undefined;
  /** Who goes first has just saved, and will not again for a second. */
  #isNow = false;

  /** Asked before each save. */
  waitFor(company: Company | null): boolean {
    const nowMs = performance.now();
    const sinceMs = this.#sinceMs ?? nowMs;
    const waits = !this.#isNow && company?.isFirst === true && nowMs - sinceMs < WAITS_MS_MAX;
    this.#isNow = false;
    this.#sinceMs = waits ? sinceMs : undefined;
    return waits;
  }

  /** Others have saved. @returns whether that was waited for. */
  pass(): boolean {
    return (this.#isNow = this.#sinceMs !== undefined);
  }
}
