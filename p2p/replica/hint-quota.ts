/**
 * Limits the disk space used by hints. Over the quota, a member refuses to act as a fallback before it stores anything.
 * The coordinator then tries the next fallback, or replies with the copies it has, so no write is acknowledged by a
 * copy that does not exist.
 *
 *     replicate for an offline owner ── within quota? ──yes──► stored with a hint ──► durable
 *                                            └──no──► hints-full-reply
 *
 * Hints may take as much space as they leave free, and at least `hintBytesMax`. A device that stays off therefore
 * exhausts the quota only on a disk that is filling up.
 *
 * Only writes from other coordinators are checked. Locally coordinated writes are always stored, since a user must be
 * able to write on an isolated device; they add at most one hint per other owner. Both kinds count towards the quota,
 * so a device with a large backlog of its own is not used as a fallback.
 *
 * Invariant: hints accepted for other coordinators never exceed the quota, except by the growth from merging with
 * existing siblings.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { DiskReserve } from './disk-reserve.ts';

export interface HintQuotaSnapshot {
  readonly bytesMax: number;
  /** Fallback requests refused since startup. */
  readonly refused: number;
  /** The latest request was refused, and no space has been freed since. */
  readonly isFull: boolean;
}

export class HintQuota {
  readonly #kernel: Kernel;
  readonly #reserve: DiskReserve;
  /** Bytes reserved but not yet on disk. */
  #inFlight = 0;
  #refused = 0;
  /** The bytes of the stored and the requested hints at the latest refusal. */
  #fullAt: { readonly kept: number; readonly inFlight: number } | undefined;

  constructor(kernel: Kernel, reserve: DiskReserve) {
    this.#reserve = reserve;
    this.#kernel = kernel;
  }

  /**
   * @param done Receives a function to call once the hint is committed or has failed, or `undefined` if the quota is
   * full.
   */
  take(bytes: number, done: (release: (() => void) | undefined) => void): void {
    this.#inFlight += bytes;
    // The store may already count hints in flight. Counting them twice errs on the safe side.
    const inFlight = this.#inFlight;
    const release = (): void => {
      this.#inFlight -= bytes;
    };
    this.#kernel.query({ kind: 'hint-bytes' }, (answer) => {
      const kept = answer?.kind === 'hint-bytes' ? answer.bytes : Infinity;
      if (kept + inFlight <= this.#bytesMax(kept)) {
        this.#fullAt = undefined;
        done(release);
        return;
      }
      release();
      this.#refused += 1;
      this.#fullAt = { kept, inFlight };
      done(undefined);
    });
  }

  /** @param bytes The current total size of all hints. */
  snapshot(bytes: number): HintQuotaSnapshot {
    const bytesMax = this.#bytesMax(bytes);
    const isFull = this.#fullAt !== undefined && bytes >= this.#fullAt.kept && bytes + this.#fullAt.inFlight > bytesMax;
    return { bytesMax, refused: this.#refused, isFull };
  }

  #bytesMax(kept: number): number {
    const half = Math.floor((kept + this.#reserve.freeBytes) / 2);
    return Math.max(this.#kernel.config.hintBytesMax, Number.isFinite(half) ? half : 0);
  }
}
