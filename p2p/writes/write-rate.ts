/** How fast the latest writes reached other members. It tells how many may be under way without risking a timeout. */
import type { Kernel } from '../kernel/kernel.ts';

/** A put's key, context and metadata. */
const OVERHEAD_BYTES = 256;
const SHARE_OF_TIMEOUT = 1 / 8;
/** An older rate may be that of another network. */
const LIFETIME_MS = 10_000;

export class WriteRate {
  readonly #kernel: Kernel;
  #bytesPerMs = 0;
  #measuredMs = Number.NEGATIVE_INFINITY;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  record(bytes: number, startedMs: number): void {
    this.#measuredMs = this.#kernel.now.nowMs;
    this.#bytesPerMs = bytes / Math.max(1, this.#measuredMs - startedMs);
  }

  /** The bytes that would be written in that time. `undefined` if the rate is unknown. */
  bytesWithin(durationMs: number): number | undefined {
    return this.#kernel.now.nowMs - this.#measuredMs > LIFETIME_MS ? undefined : this.#bytesPerMs * durationMs;
  }

  /** The bytes that would be written before the hedge delay, and long before the timeout. 0 if the rate is unknown. */
  bytesWellWithin(timeoutMs: number): number {
    return this.bytesWithin(Math.min(this.#kernel.config.hedgeAfterMs, timeoutMs * SHARE_OF_TIMEOUT)) ?? 0;
  }
}

export function transferBytes({ value }: { readonly value?: Uint8Array | undefined }): number {
  return (value?.length ?? 0) + OVERHEAD_BYTES;
}
