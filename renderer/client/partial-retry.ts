/**
 * Repeats a query whose answer was partial. A device that returns causes an event, but one that was slow or still
 * syncing does not, so the query is also repeated with backoff.
 */
import type { ApiEvent } from '../../main/contract/index.ts';
import { pausableTimeout } from '../ui/pause.ts';

const FIRST_MS = 1_000;
const MAX_MS = 60_000;

export class PartialRetry {
  readonly #ask: () => unknown;
  #cancelTimer: (() => void) | undefined;
  /** The delay of the running timer, or else of the next one. */
  #delayMs = FIRST_MS;

  constructor(ask: () => unknown) {
    this.#ask = ask;
  }

  onAnswer(isPartial: boolean): void {
    if (!isPartial) return this.cancel();
    this.#cancelTimer ??= pausableTimeout(() => {
      this.#cancelTimer = undefined;
      this.#delayMs = Math.min(2 * this.#delayMs, MAX_MS);
      this.#ask();
    }, this.#delayMs);
  }

  onEvent({ type }: ApiEvent): void {
    if (type !== 'members' || this.#delayMs === FIRST_MS) return;
    const isWaiting = this.#cancelTimer !== undefined;
    this.cancel();
    this.onAnswer(isWaiting);
  }

  cancel(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
    this.#delayMs = FIRST_MS;
  }
}
