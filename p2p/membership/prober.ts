/**
 * Probes a member that left a request unanswered. A member with a slow disk still answers the probe, while a hung
 * process or a one-way link does not. Only the latter become suspect, so slow members do not flap.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { MemberId } from '../types.ts';
import type { Backlog } from './backlog.ts';
import type { FailureDetector } from './failure-detector.ts';

export class Prober {
  readonly #kernel: Kernel;
  readonly #detector: FailureDetector;
  readonly #backlog: Backlog;
  readonly #probed = new Set<MemberId>();

  constructor(kernel: Kernel, detector: FailureDetector, backlog: Backlog) {
    this.#kernel = kernel;
    this.#detector = detector;
    this.#backlog = backlog;
  }

  /**
   * At most one probe per member is in flight. It does not time out while it is queued behind a batch.
   * @param burstMs Set if the probe leads a burst of the backlog, to that burst's start.
   */
  probe(member: MemberId, burstMs?: number): void {
    if (this.#probed.has(member) || !this.#detector.isConnected(member)) return;
    this.#probed.add(member);
    const sentMs = this.#kernel.now.nowMs;
    const timedOut = (): void => {
      const waitMs = burstMs === undefined ? this.#backlog.waitMs(sentMs) : this.#backlog.waitMs(burstMs, 'ahead');
      if (waitMs > 0) {
        timer = this.#kernel.after(waitMs, timedOut);
        return;
      }
      this.#kernel.forget(id);
      this.#probed.delete(member);
      this.#detector.probeFailed(member, this.#kernel.now.nowMs);
    };
    let timer = this.#kernel.after(this.#kernel.config.probeTimeoutMs, timedOut);
    const id = this.#kernel.request(member, 'quorum', { kind: 'probe' }, () => {
      this.#kernel.timers.cancel(timer);
      this.#probed.delete(member);
    });
  }
}
