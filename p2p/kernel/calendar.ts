/**
 * The date, for what is dropped after days. A clock may be a month ahead for a minute: a wrong year was typed, a battery is
 * empty, a virtual machine woke up. What was deleted or overwritten would then be old enough at once, and gone for good.
 * So a date of its own follows the wall clock, a day in an hour at most:
 *
 *     wall clock       ──────────┐          ┌──────────    set back after a while
 *                                │  a month │
 *     followed date    ──────────┴╌╌╌╌╌╌╌╌╌╌┴──────────    hardly moved meanwhile
 *
 * What is noted gets the later of both, and is compared with the earlier one: so it is kept for its days, and
 * sometimes longer. After a month of being off, the followed date catches up in 30 hours of running.
 */
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { NodeConfig } from '../config.ts';
import type { Mutation } from '../ports.ts';
import type { Now } from './events.ts';

/** Name of the row in which the next run finds the date. */
export const CALENDAR_ROW = 'self/calendar';
/** Many look into their notes for minutes only, and their days pass as well. */
const KEPT_EVERY_MS = 5 * 60_000;

/** What it needs of the kernel. */
interface Ground {
  readonly now: Now;
  readonly config: Pick<NodeConfig, 'dateFollowsBy'>;
  readonly after: (delayMs: number, run: () => void) => unknown;
  readonly commit: (batch: readonly Mutation[], done: () => void) => void;
}

export class Calendar {
  readonly #kernel: Ground;
  #followedMs: number | undefined;
  #atMs = 0;

  constructor(kernel: Ground) {
    this.#kernel = kernel;
  }

  /** @param remembered Rows of an earlier run. */
  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    const row = remembered.find(({ name }) => name === CALENDAR_ROW);
    this.#followedMs = row && decodeDate(row.bytes);
    this.#atMs = this.#kernel.now.nowMs;
    this.#kernel.after(KEPT_EVERY_MS, () => this.#keep());
  }

  /** For what is noted: wall ms. */
  get latestMs(): number {
    return Math.max(this.#kernel.now.wallMs, this.#follow());
  }

  /** For what may be too old: wall ms. */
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

  #keep(): void {
    const bytes = new ByteWriter().f64(this.#follow()).finish();
    this.#kernel.commit([{ kind: 'meta', name: CALENDAR_ROW, bytes }], () => undefined);
    this.#kernel.after(KEPT_EVERY_MS, () => this.#keep());
  }
}

/** A row that cannot be read is none: the wall clock counts. */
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
