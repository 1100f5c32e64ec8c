/**
 * Probes a member that left a request unanswered. A member with a slow disk still answers the probe, while a hung
 * process or a one-way link does not. Only the latter become suspect, so slow members do not flap.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { MemberId } from '../types.ts';
import type { FailureDetector } from './failure-detector.ts';

export class Prober {
  readonly #kernel: Kernel;
  readonly #detector: FailureDetector;
  readonly #probed = new Set<MemberId>();

  constructor(kernel: Kernel, detector: FailureDetector) {
    this.#kernel = kernel;
    this.#detector = detector;
  }

  /** At most one probe per member is in flight. */
  probe(member: MemberId): void {
    if (this.#probed.has(member) || !this.#detector.isConnected(member)) return;
    this.#probed.add(member);
    const timer = this.#kernel.after(this.#kernel.config.probeTimeoutMs, () => {
      this.#kernel.forget(id);
      this.#probed.delete(member);
      this.#detector.probeFailed(member, this.#kernel.now.nowMs);
    });
    const id = this.#kernel.request(member, 'quorum', { kind: 'probe' }, () => {
      this.#kernel.timers.cancel(timer);
      this.#probed.delete(member);
    });
  }
}
