/**
 * A rate-limited date for expiring data. The wall clock can briefly be a month ahead: a mistyped year, a dead battery,
 * a resumed virtual machine. Tombstones and history would then expire at once and be lost for good. The engine
 * therefore keeps its own date, which follows the wall clock by at most one day per hour:
 *
 *     wall clock       ──────────┐          ┌──────────    corrected after a while
 *                                │  a month │
 *     followed date    ──────────┴╌╌╌╌╌╌╌╌╌╌┴──────────    barely moved in the meantime
 *
 * Data is timestamped with the later of the two and expired against the earlier, so it is kept for at least its
 * retention period. After a month switched off, the followed date catches up in 30 hours of running.
 */
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { NodeConfig } from '../config.ts';
import type { Mutation } from '../ports.ts';
import type { Now } from './events.ts';

/** The meta row that persists the date across restarts. */
export const CALENDAR_ROW = 'self/calendar';
/** The interval is short, so that the date also advances for users who run the app only for minutes at a time. */
const PERSIST_EVERY_MS = 5 * 60_000;

/** The parts of the kernel that the calendar uses. */
interface CalendarHost {
  readonly now: Now;
  readonly config: Pick<NodeConfig, 'dateFollowsBy'>;
  readonly after: (delayMs: number, run: () => void) => unknown;
  readonly commit: (batch: readonly Mutation[], done: () => void) => void;
}

export class Calendar {
  readonly #kernel: CalendarHost;
  #followedMs: number | undefined;
  #atMs = 0;

  constructor(kernel: CalendarHost) {
    this.#kernel = kernel;
  }

  /** @param remembered The meta rows loaded at startup. */
  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    const row = remembered.find(({ name }) => name === CALENDAR_ROW);
    this.#followedMs = row && decodeDate(row.bytes);
    this.#atMs = this.#kernel.now.nowMs;
    this.#kernel.after(PERSIST_EVERY_MS, () => this.#persist());
  }

  /** The wall time (ms) for timestamping data. */
  get latestMs(): number {
    return Math.max(this.#kernel.now.wallMs, this.#follow());
  }

  /** The wall time (ms) for deciding whether data has expired. */
  get earliestMs(): number {
    return Math.min(this.#kernel.now.wallMs, this.#follow());
  }

  #follow(): number {
    const {
      now: { nowMs, wallMs },
      config: { dateFollowsBy },
    } = this.#kernel;
    const followed = this.#followedMs ?? wallMs;
    const most = Math.max(0, nowMs - this.#atMs) * dateFollowsBy;
    this.#atMs = nowMs;
    this.#followedMs = followed + Math.max(-most, Math.min(most, wallMs - followed));
    return this.#followedMs;
  }

  #persist(): void {
    const bytes = new ByteWriter().f64(this.#follow()).finish();
    this.#kernel.commit([{ kind: 'meta', name: CALENDAR_ROW, bytes }], () => undefined);
    this.#kernel.after(PERSIST_EVERY_MS, () => this.#persist());
  }
}

/** An unreadable row is ignored, and the wall clock is used. */
function decodeDate(bytes: Uint8Array): number | undefined {
  try {
    const reader = new ByteReader(bytes);
    const date = reader.f64();
    reader.end();
    return Number.isFinite(date) ? date : undefined;
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error;
    return undefined;
  }
}
