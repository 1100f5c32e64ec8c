/**
 * Memory budgets shared by all lanes. Per-lane limits alone would let memory grow with the number of members.
 *
 *     frames over 8 MiB   one per lane, with one shared budget per direction
 *     other frames        a guaranteed allowance per lane, plus a shared budget
 */
import { LargeFrameBudget } from './large-frame-budget.ts';
import { LANE_OWN_BYTES, LANES_QUEUE_MAX_BYTES } from '../limits.ts';

/** The budget for ordinary outbound frames. A few slow peers cannot use up the other lanes' allowances. */
export class QueueBudget {
  readonly #maxBytes: number;
  readonly #ownBytes: number;
  #bytes = 0;

  /**
   * @param maxBytes The shared budget.
   * @param ownBytes Each lane's guaranteed allowance.
   */
  constructor(maxBytes: number = LANES_QUEUE_MAX_BYTES, ownBytes: number = LANE_OWN_BYTES) {
    this.#maxBytes = maxBytes;
    this.#ownBytes = ownBytes;
  }

  /** Reserves `bytes` for a lane that already has `queuedBytes` queued. Returns false if they do not fit. */
  take(queuedBytes: number, bytes: number): boolean {
    const shared = this.#shared(queuedBytes + bytes) - this.#shared(queuedBytes);
    if (shared > 0 && this.#bytes + shared > this.#maxBytes) return false;
    this.#bytes += shared;
    return true;
  }

  /** Releases `bytes` of a lane's `queuedBytes`. */
  release(queuedBytes: number, bytes: number): void {
    this.#bytes -= this.#shared(queuedBytes) - this.#shared(queuedBytes - bytes);
  }

  #shared(queuedBytes: number): number {
    return Math.max(0, queuedBytes - this.#ownBytes);
  }
}

/** The budgets that all lanes of a host share. */
export class SendBudget {
  readonly inbound = new LargeFrameBudget();
  readonly outbound: LargeFrameBudget;
  readonly queues: QueueBudget;

  constructor(leaving = new LargeFrameBudget(), queues = new QueueBudget()) {
    this.outbound = leaving;
    this.queues = queues;
  }
}
