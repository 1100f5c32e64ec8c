/**
 * Limits the disk space used by hints. Over the quota, a member refuses to act as a fallback before it stores anything.
 * The coordinator then tries the next fallback, or replies with the copies it has, so no write is acknowledged by a
 * copy that does not exist.
 *
 *     replicate for an offline owner ── within quota? ──yes──► stored with a hint ──► durable
 *                                            └──no──► hints-full-reply
 *
 * Only writes from other coordinators are checked. Locally coordinated writes are always stored, since a user must be
 * able to write on an isolated device; they add at most one hint per other owner. Both kinds count towards the quota,
 * so a device with a large backlog of its own is not used as a fallback.
 *
 * Invariant: hints accepted for other coordinators never exceed the quota, except by the growth from merging with
 * existing siblings.
 */
import type { Kernel } from '../kernel/kernel.ts';

export interface HintQuotaSnapshot {
  readonly bytesMax: number;
  /** Fallback requests refused since startup. */
  readonly refused: number;
  /** The latest request was refused, and no space has been freed since. */
  readonly isFull: boolean;
}

export class HintQuota {
  readonly #kernel: Kernel;
  /** Bytes reserved but not yet on disk. */
  #underWay = 0;
  #refused = 0;
  /** Total hint bytes at the latest refusal. */
  #fullAtBytes: number | undefined;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  /**
   * @param done Receives a function to call once the hint is committed or has failed, or `undefined` if the quota is
   * full.
   */
  take(bytes: number, done: (release: (() => void) | undefined) => void): void {
    this.#underWay += bytes;
    // The store may already count hints in flight. Counting them twice errs on the safe side.
    const underWay = this.#underWay;
    const release = (): void => {
      this.#underWay -= bytes;
    };
    this.#kernel.query({ kind: 'hint-bytes' }, (answer) => {
      const kept = answer?.kind === 'hint-bytes' ? answer.bytes : Infinity;
      if (kept + underWay <= this.#kernel.config.hintBytesMax) {
        this.#fullAtBytes = undefined;
        done(release);
        return;
      }
      release();
      this.#refused += 1;
      this.#fullAtBytes = kept;
      done(undefined);
    });
  }

  /** @param bytes The current total size of all hints. */
  snapshot(bytes: number): HintQuotaSnapshot {
    const isFull = this.#fullAtBytes !== undefined && bytes >= this.#fullAtBytes;
    return { bytesMax: this.#kernel.config.hintBytesMax, refused: this.#refused, isFull };
  }
}
