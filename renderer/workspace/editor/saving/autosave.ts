/** Schedules automatic saves: after a pause in typing, periodically during typing, and with backoff after a failure. */

const PAUSE_MS = 1_000;
/** Continuous typing is saved at least this often. */
const TYPING_MS_MAX = 5_000;
const RETRY_MS = 2_000;
const RETRY_MS_MAX = 60_000;
/** How long to wait for a collaborator's save, which is due within `TYPING_MS_MAX`. */
const YIELD_MS_MAX = 7_000;

export class Autosave {
  readonly #save: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #typingSinceMs: number | undefined;
  #yieldingSinceMs: number | undefined;
  /** The collaborator who goes first has just saved, and will not save again for a second. */
  #hasTurn = false;
  #retryMs = RETRY_MS;
  #isSuspended = false;

  constructor(save: () => void) {
    this.#save = save;
  }

  get isSuspended(): boolean {
    return this.#isSuspended;
  }

  soon(): void {
    const nowMs = performance.now();
    this.#typingSinceMs ??= nowMs;
    this.#schedule(Math.max(0, Math.min(PAUSE_MS, this.#typingSinceMs + TYPING_MS_MAX - nowMs)));
  }

  /** Saves without a pause. Further typing does not postpone this save. */
  now(): void {
    this.#typingSinceMs = Number.NEGATIVE_INFINITY;
    this.#schedule(0);
  }

  retry(): void {
    this.#schedule(this.#retryMs);
    this.#retryMs = Math.min(RETRY_MS_MAX, this.#retryMs * 2);
  }

  succeeded(): void {
    this.#retryMs = RETRY_MS;
  }

  suspend(): void {
    this.#isSuspended = true;
    clearTimeout(this.#timer);
  }

  resume(): void {
    this.#isSuspended = false;
    this.soon();
  }

  /** Call before each save. Windows that edit the same line take turns, because concurrent saves would conflict. */
  shouldYield(otherSavesFirst: boolean): boolean {
    const nowMs = performance.now();
    const sinceMs = this.#yieldingSinceMs ?? nowMs;
    const yields = !this.#hasTurn && otherSavesFirst && nowMs - sinceMs < YIELD_MS_MAX;
    this.#hasTurn = false;
    this.#yieldingSinceMs = yields ? sinceMs : undefined;
    return yields;
  }

  /** Call when a collaborator has saved. @returns whether this window was waiting for that save. */
  takeTurn(): boolean {
    this.#hasTurn = this.#yieldingSinceMs !== undefined;
    return this.#hasTurn;
  }

  #schedule(delayMs: number): void {
    clearTimeout(this.#timer);
    if (this.#isSuspended) return;
    this.#timer = setTimeout(() => {
      this.#typingSinceMs = undefined;
      this.#save();
    }, delayMs);
  }
}
