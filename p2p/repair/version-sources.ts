/**
 * Schedules the retries of earlier versions that a peer did not supply, with backoff. A peer that leaves several
 * requests unanswered is not asked until its next retry, so that other keys do not wait for it.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { MemberId } from '../types.ts';

const RETRY_MS = 30_000;
const RETRY_MAX_MS = 3_600_000;
/** One lost frame does not pause a peer. */
const FAILURES_MAX = 2;

interface Source {
  /** Consecutive requests without a reply. */
  failures: number;
  retryMs: number;
  timer: ReturnType<Kernel['after']> | undefined;
}

export class VersionSources {
  readonly #kernel: Kernel;
  readonly #retry: (peer: MemberId) => void;
  readonly #sources = new Map<MemberId, Source>();

  constructor(kernel: Kernel, retry: (peer: MemberId) => void) {
    this.#kernel = kernel;
    this.#retry = retry;
  }

  isPaused(peer: MemberId): boolean {
    return (this.#sources.get(peer)?.failures ?? 0) >= FAILURES_MAX;
  }

  recordResult(peer: MemberId, hasReplied: boolean): void {
    const source = this.#sourceOf(peer);
    source.failures = hasReplied ? 0 : source.failures + 1;
  }

  /** Retries now, and resets the backoff. */
  resume(peer: MemberId): void {
    this.#kernel.timers.cancel(this.#sources.get(peer)?.timer);
    this.#sources.delete(peer);
    this.#retry(peer);
  }

  retryLater(peer: MemberId): void {
    const source = this.#sourceOf(peer);
    source.timer ??= this.#kernel.after(source.retryMs, () => {
      source.timer = undefined;
      source.retryMs = Math.min(2 * source.retryMs, RETRY_MAX_MS);
      source.failures = Math.min(source.failures, FAILURES_MAX - 1);
      this.#retry(peer);
    });
  }

  #sourceOf(peer: MemberId): Source {
    const source = this.#sources.get(peer) ?? { failures: 0, retryMs: RETRY_MS, timer: undefined };
    this.#sources.set(peer, source);
    return source;
  }
}
