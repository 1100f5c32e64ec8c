/**
 * A memory budget for large frames, shared by all lanes. Each lane may carry one, so without it memory would grow with
 * the number of lanes. A frame over budget is dropped when sending and skipped when receiving, so its lane keeps
 * moving. Either way it counts as lost, and the requester retries.
 *
 * Blocking the lane until budget is free was rejected: it would also block failure probes, and two members could
 * deadlock.
 */
import { LARGE_FRAME_BYTES, LARGE_FRAMES_MAX_BYTES } from '../limits.ts';

/** Returns the bytes to the budget. Call exactly once. */
export type Release = () => void;

const NOTHING_RESERVED: Release = () => undefined;

export class LargeFrameBudget {
  readonly #maxBytes: number;
  #bytes = 0;

  /** @param maxBytes The total budget. A single frame is always admitted, however large. */
  constructor(maxBytes: number = LARGE_FRAMES_MAX_BYTES) {
    this.#maxBytes = maxBytes;
  }

  /** Returns `undefined` if the budget is exhausted. Frames that are not large are free. */
  take(bytes: number): Release | undefined {
    if (bytes <= LARGE_FRAME_BYTES) return NOTHING_RESERVED;
    if (this.#bytes > 0 && this.#bytes + bytes > this.#maxBytes) return undefined;
    this.#bytes += bytes;
    return () => {
      this.#bytes -= bytes;
    };
  }
}
