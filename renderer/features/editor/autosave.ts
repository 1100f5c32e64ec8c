/** When what is typed is saved without being asked: after a pause, now and then while it goes on, and again after a failure. */

const PAUSE_MS = 1_000;
/** Whoever types without a pause is saved all the same. */
const TYPING_MS_MAX = 5_000;
const AGAIN_MS = 2_000;
const AGAIN_MS_MAX = 60_000;

export class SavingItself {
  readonly #save: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #sinceMs: number | undefined;
  #againMs = AGAIN_MS;
  #isStopped = false;

  constructor(save: () => void) {
    this.#save = save;
  }

  /** Something was typed. */
  soon(): void {
    const nowMs = performance.now();
    this.#sinceMs ??= nowMs;
    this.#after(Math.max(0, Math.min(PAUSE_MS, this.#sinceMs + TYPING_MS_MAX - nowMs)));
  }

  /** What was typed has waited long enough, and does not wait for the next letter either. */
  now(): void {
    this.#sinceMs = Number.NEGATIVE_INFINITY;
    this.#after(0);
  }

  /** It did not come through: each time it waits for longer. */
  again(): void {
    this.#after(this.#againMs);
    this.#againMs = Math.min(AGAIN_MS_MAX, this.#againMs * 2);
  }

  succeeded(): void {
    this.#againMs = AGAIN_MS;
  }

  get isStopped(): boolean {
    return this.#isStopped;
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  goOn(): void {
    this.#isStopped = false;
    this.soon();
  }

  #after(ms: number): void {
    clearTimeout(this.#timer);
    if (this.#isStopped) return;
    this.#timer = setTimeout(() => {
      this.#sinceMs = undefined;
      this.#save();
    }, ms);
  }
}
