/**
 * Polls the replica count of a record, with exponential backoff, until it is high enough. Polling is needed because
 * some replication, such as hinted handoff, raises no event in the window.
 */
import { pausableTimeout } from '../../ui/pause.ts';

const FIRST_MS = 1_200;
const AGAIN_MS_MAX = 30_000;

export class CopiesWatch {
  readonly #look: () => Promise<boolean>;
  #cancelTimer: (() => void) | undefined;
  #turn = 0;
  #isClosed = false;

  /** @param look Fetches the count, and resolves to true if polling can stop. */
  constructor(look: () => Promise<boolean>) {
    this.#look = look;
  }

  now(): void {
    this.#ask(FIRST_MS);
  }

  /** Call after a save. A save returns at quorum, and the remaining replicas follow shortly. */
  soon(): void {
    this.#askAfter(FIRST_MS);
  }

  /** Stops polling permanently, even if a save finishes later. */
  close(): void {
    this.#isClosed = true;
    this.#begin();
  }

  #begin(): number {
    this.#cancelTimer?.();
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
    this.#cancelTimer = pausableTimeout(() => this.#ask(nextMs), pauseMs);
  }
}
