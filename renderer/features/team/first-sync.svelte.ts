/** How far a device that has just joined is with fetching what it is to keep. */
import type { Status } from '../../../main/contract/index.ts';
import { createContext } from 'svelte';
import { t } from './messages.ts';

/** Sooner, or with less of it here, nobody can tell how long the rest takes. */
const TOLD_AFTER_MS = 5_000;
const TOLD_SHARE = 0.2;
/** Nothing has come for so long: what it took until then says nothing of the rest. */
const STALLED_MS = 10_000;
const MINUTE_MS = 60_000;

export class FirstSync {
  #isSkipped = $state(false);
  #isJoining = $state(false);
  /** The most that was to be fetched: partitions, which have about as many records each. */
  most = $state(0);
  owed = $state(0);
  /** Notes, records and files that this device has by now. */
  here = $state(0);
  /** Devices that are being fetched from now. */
  sources = $state(0);
  /** As far as it can be told. */
  minutesLeft = $state<number | null>(null);
  #beganMs = 0;
  #lastMs = 0;

  get isShown(): boolean {
    return this.#isJoining && !this.#isSkipped;
  }

  get done(): number {
    return this.most - this.owed;
  }

  look(status: Status | null, nowMs: number): void {
    this.#isJoining = status?.membership?.status === 'joining';
    if (status === null || !this.#isJoining) {
      this.#isSkipped = false;
      [this.most, this.owed, this.minutesLeft] = [0, 0, null];
      return;
    }
    const { owed, underWay } = status.transfers;
    // Nobody was reached before: that time says nothing, either.
    if (owed >= this.most) this.#beganMs = nowMs;
    if (owed !== this.owed) this.#lastMs = nowMs;
    this.most = Math.max(this.most, owed);
    this.owed = owed;
    this.here = status.counts.keys;
    this.sources = underWay.filter(({ direction }) => direction === 'in').length;
    this.minutesLeft = this.#minutesAt(nowMs);
  }

  skip(): void {
    this.#isSkipped = true;
  }

  #minutesAt(nowMs: number): number | null {
    const tookMs = nowMs - this.#beganMs;
    if (tookMs < TOLD_AFTER_MS || this.done < this.most * TOLD_SHARE || nowMs - this.#lastMs > STALLED_MS) return null;
    return Math.ceil((tookMs * this.owed) / this.done / MINUTE_MS);
  }
}

/** "1,240 notes and records are here. The rest comes from 2 devices, in about 3 minutes." */
export function firstSyncWords({
  here,
  sources,
  minutesLeft,
}: Pick<FirstSync, 'here' | 'sources' | 'minutesLeft'>): string {
  const progress = { sources, received: here, minutes: minutesLeft ?? 0 };
  return `${t('syncReceived', { count: here })} ${t(minutesLeft === null ? 'syncSources' : 'syncSourcesWithEstimate', progress)}`;
}

export const [getFirstSync, setFirstSync] = createContext<FirstSync>();
