/**
 * When a window asks where the copies of a record are. They reach others also in ways that no window is told of,
 * such as a hint that is delivered later: so it asks until there are enough, and less and less often.
 */
const FIRST_MS = 1_200;
const AGAIN_MS_MAX = 30_000;

export class CopiesWatch {
  readonly #look: () => Promise<boolean>;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #turn = 0;
  #isClosed = false;

  /** @param look tells whether there is nothing left to wait for. */
  constructor(look: () => Promise<boolean>) {
    this.#look = look;
  }

  now(): void {
    this.#ask(FIRST_MS);
  }

  /** After a save: it is answered when it has enough copies, and the others come a moment later. */
  soon(): void {
    this.#askAfter(FIRST_MS);
  }

  /** For good: a save that ends later asks nobody. */
  close(): void {
    this.#isClosed = true;
    this.#begin();
  }

  #begin(): number {
    clearTimeout(this.#timer);
    return (this.#turn += 1);
  }

  #ask(pauseMs: number): void {
    const turn = this.#begin();
    void this.#look().then((isEnough) => {
      if (!isEnough && turn === this.#turn) this.#askAfter(pauseMs);
    });
  }

  #askAfter(pauseMs: number): void {
    this.#begin();
    if (this.#isClosed) return;
    const nextMs = Math.min(2 * pauseMs, AGAIN_MS_MAX);
    this.#timer = setTimeout(() => (document.hidden ? this.#askAfter(nextMs) : this.#ask(nextMs)), pauseMs);
  }
}
