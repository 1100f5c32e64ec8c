/** Progress of the first sync after joining. */
import type { JoinProgress, Status } from '../../../main/contract/index.ts';
import { createContext } from 'svelte';
import type { ItemStorage } from '../../client/storage-items.ts';

/** No estimate is shown until this much time has passed and this share has arrived. */
const ESTIMATE_AFTER_MS = 5_000;
const ESTIMATE_SHARE = 0.2;
/** The estimate is hidden after this long without progress. */
const STALLED_MS = 10_000;
const MINUTE_MS = 60_000;

type SkipStorage = Pick<ItemStorage, 'getItem' | 'setItem' | 'removeItem'>;

export class FirstSync {
  readonly #storage: SkipStorage;
  readonly #item: string;
  #isSkipped = $state(false);
  #isJoining = $state(false);
  /** The number of partitions to fetch. Partitions hold roughly equal numbers of records. */
  total = $state(0);
  remaining = $state(0);
  /** Records stored locally so far. */
  here = $state(0);
  /** The number of devices that are sending data. */
  sources = $state(0);
  /** The number of other devices that are online. */
  connected = $state(0);
  /** `null` if there is no estimate. */
  minutesLeft = $state<number | null>(null);
  #beganMs = 0;
  #doneAtBegin = 0;
  #lastMs = 0;

  /** @param item The name under which `storage` remembers that this join continues in the background. */
  constructor(storage: SkipStorage, item: string) {
    this.#storage = storage;
    this.#item = item;
  }

  get isInBackground(): boolean {
    return this.#isJoining && this.#isSkipped;
  }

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
      if (status !== null && this.#storage.getItem(this.#item) !== null) this.#storage.removeItem(this.#item);
      [this.total, this.remaining, this.minutesLeft] = [0, 0, null];
      return;
    }
    // The page must not return over somebody's work when a further device starts sending.
    if (isUsable(status) || this.#storage.getItem(this.#item) !== null) this.skip();
    const { received, total } = progress ?? { received: this.done, total: this.total };
    // Restart the clock until the first partition arrives, so that time spent connecting does not count.
    if (received === 0 || total !== this.total) [this.#beganMs, this.#doneAtBegin] = [nowMs, received];
    if (received !== this.done) this.#lastMs = nowMs;
    this.total = total;
    this.remaining = total - received;
    this.here = status.counts.keys;
    this.sources = status.transfers.underWay.filter(({ direction }) => direction === 'in').length;
    this.connected = Math.max(0, status.counts.alive - 1);
    this.minutesLeft = this.#minutesAt(nowMs);
  }

  skip(): void {
    if (this.#isSkipped) return;
    this.#isSkipped = true;
    try {
      this.#storage.setItem(this.#item, 'yes');
    } catch {
      // The storage is full, so the choice lasts until the next reload.
    }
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

function isUsable({ transfers, teamAccess }: Status): boolean {
  // A reader that has used the recovery key stays `joining` until it removes the lost device in Team.
  return transfers.caughtUp === true || (teamAccess.promoted === true && teamAccess.own === 'admin');
}

export const [getFirstSync, setFirstSync] = createContext<FirstSync>();
