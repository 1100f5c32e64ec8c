/** Progress of the first sync after joining. */
import type { JoinProgress, Status } from '../../../main/contract/index.ts';
import { createContext } from 'svelte';

/** No estimate is shown until this much time has passed and this share has arrived. */
const ESTIMATE_AFTER_MS = 5_000;
const ESTIMATE_SHARE = 0.2;
/** The estimate is hidden after this long without progress. */
const STALLED_MS = 10_000;
const MINUTE_MS = 60_000;

export class FirstSync {
  #isSkipped = $state(false);
  #isJoining = $state(false);
  /** The number of partitions to fetch. Partitions hold roughly equal numbers of records. */
  total = $state(0);
  remaining = $state(0);
  /** Records stored locally so far. */
  here = $state(0);
  /** The number of devices that are sending data. */
  sources = $state(0);
  /** `null` if there is no estimate. */
  minutesLeft = $state<number | null>(null);
  #beganMs = 0;
  #doneAtBegin = 0;
  #lastMs = 0;

  get isShown(): boolean {
    return this.#isJoining && !this.#isSkipped;
  }

  get done(): number {
    return this.total - this.remaining;
  }

  update(status: Status | null, progress: JoinProgress | undefined, nowMs: number): void {
    this.#isJoining = status?.membership?.status === 'joining';
    if (status === null || !this.#isJoining) {
      this.#isSkipped = false;
      [this.total, this.remaining, this.minutesLeft] = [0, 0, null];
      return;
    }
    // A reader that has used the recovery key stays `joining` until it removes the lost device in Team.
    if (status.teamAccess.promoted && status.teamAccess.own === 'admin') this.skip();
    const { received, total } = progress ?? { received: this.done, total: this.total };
    // Restart the clock until the first partition arrives, so that time spent connecting does not count.
    if (received === 0 || total !== this.total) [this.#beganMs, this.#doneAtBegin] = [nowMs, received];
    if (received !== this.done) this.#lastMs = nowMs;
    this.total = total;
    this.remaining = total - received;
    this.here = status.counts.keys;
    this.sources = status.transfers.underWay.filter(({ direction }) => direction === 'in').length;
    this.minutesLeft = this.#minutesAt(nowMs);
  }

  skip(): void {
    this.#isSkipped = true;
  }

  #minutesAt(nowMs: number): number | null {
    const tookMs = nowMs - this.#beganMs;
    const arrived = this.done - this.#doneAtBegin;
    if (
      this.remaining === 0 ||
      tookMs < ESTIMATE_AFTER_MS ||
      arrived < this.total * ESTIMATE_SHARE ||
      nowMs - this.#lastMs > STALLED_MS
    )
      return null;
    return Math.ceil((tookMs * this.remaining) / arrived / MINUTE_MS);
  }
}

export const [getFirstSync, setFirstSync] = createContext<FirstSync>();
