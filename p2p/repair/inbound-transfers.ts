/**
 * Defers anti-entropy while this member receives a long transfer. The keys that are still queued at the sender would
 * show as differences, and cross the slow link once more for each peer that has them.
 *
 * A peer whose round trip is much shorter than the sender's is not behind that link, and is not deferred.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { MemberId } from '../types.ts';

/** A transfer has ended after this long without progress, which is reported about once per second. */
const ENDED_AFTER_MS = 3_000;
/** A longer transfer defers nothing further, so that it cannot prevent repair. */
const DEFER_MAX_MS = 600_000;
const NEARER_FACTOR = 2;

export class InboundTransfers {
  readonly #kernel: Pick<Kernel, 'now'>;
  readonly #roundTripMs: (peer: MemberId) => number | undefined;
  readonly #bySender = new Map<MemberId, { readonly sinceMs: number; readonly lastMs: number }>();

  constructor(kernel: Pick<Kernel, 'now'>, roundTripMs: (peer: MemberId) => number | undefined) {
    this.#kernel = kernel;
    this.#roundTripMs = roundTripMs;
  }

  recordProgress(sender: MemberId): void {
    const { nowMs } = this.#kernel.now;
    this.#forgetEnded();
    this.#bySender.set(sender, { sinceMs: this.#bySender.get(sender)?.sinceMs ?? nowMs, lastMs: nowMs });
  }

  /** Whether a comparison with the peer should wait. */
  defers(peer: MemberId): boolean {
    this.#forgetEnded();
    return [...this.#bySender].some(
      ([sender, { sinceMs }]) =>
        this.#kernel.now.nowMs - sinceMs < DEFER_MAX_MS &&
        NEARER_FACTOR * (this.#roundTripMs(peer) ?? Infinity) >= (this.#roundTripMs(sender) ?? Infinity),
    );
  }

  #forgetEnded(): void {
    for (const [sender, { lastMs }] of this.#bySender)
      if (this.#kernel.now.nowMs - lastMs > ENDED_AFTER_MS) this.#bySender.delete(sender);
  }
}
