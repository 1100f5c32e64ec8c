/**
 * Estimates how long this member's own batches keep its link busy. A request that was sent behind them is late through
 * no fault of its peer. Hedging it, or sending it to another owner, would only lengthen the queue.
 *
 * A *burst* is the writes of batches that are sent until the first is answered, within the hedge delay at most. Its rate
 * is never taken from an earlier burst, because the link may have slowed since.
 *
 *     sent ──► no reply yet: the link is assumed to have the lowest supported rate
 *                 └──► replies to it, or to a later burst, prove a rate ──► its other bytes are due at that rate
 *
 * On a fast link, the replies of healthy peers thus end the wait before the hedge delay does. If no peer replies,
 * probes near the front of the burst tell hung peers from a slow link.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { MemberId } from '../types.ts';

/** 512 kbit/s. */
const LOWEST_BYTES_PER_MS = 64;
/** The remaining bytes may take this many times as long as the measured rate suggests. */
const RATE_TOLERANCE = 2;
/** How long a fully answered burst may still delay the requests behind it, which share the link with later waves. */
const TRAILING_MS_MAX = 2_000;
/** With two, one hung peer does not make a slow link look dead. */
const PROBED_PEERS_MAX = 2;

export interface BacklogPeers {
  /** @param burstMs The start of the burst that the probe leads. */
  readonly probe: (member: MemberId, burstMs: number) => void;
  readonly hasFailedProbe: (member: MemberId) => boolean;
}

interface Burst {
  readonly sentMs: number;
  readonly probed: Set<MemberId>;
  /** When the burst would have left at the lowest rate, as estimated while it is sent. */
  latestMs: number;
  unansweredBytes: number;
  answeredBytes: number;
  answeredMs: number;
}

export class Backlog {
  readonly #kernel: Kernel;
  readonly #peers: BacklogPeers;
  /** Oldest first. A burst is dropped once it is due, so a late reply starts no new wait. */
  readonly #bursts: Burst[] = [];

  constructor(kernel: Kernel, peers: BacklogPeers) {
    this.#kernel = kernel;
    this.#peers = peers;
  }

  /**
   * Counts a write that is about to be sent. Call the result at most once, when its request ends.
   * @param batchBytes The size of the write's batch. A large batch is probed first, so that no probe splits its frames.
   */
  add(peer: MemberId, bytes: number, batchBytes: number): (isAnswered: boolean) => void {
    const kernel = this.#kernel;
    const burst = this.#currentBurst();
    const { probed } = burst;
    burst.unansweredBytes += bytes;
    burst.latestMs += bytes / LOWEST_BYTES_PER_MS;
    const longestMs = Math.max(burst.latestMs - burst.sentMs, batchBytes / LOWEST_BYTES_PER_MS);
    if (longestMs > kernel.config.hedgeAfterMs && probed.size < PROBED_PEERS_MAX && !probed.has(peer)) {
      probed.add(peer);
      this.#peers.probe(peer, burst.sentMs);
    }
    return (isAnswered) => {
      if (burst.answeredMs < kernel.now.nowMs) this.#dropDue();
      burst.unansweredBytes -= bytes;
      if (!isAnswered) return;
      burst.answeredBytes += bytes;
      burst.answeredMs = kernel.now.nowMs;
    };
  }

  /**
   * How much longer to wait for a request, before asking again. 0 if the backlog does not explain its delay.
   * @param order `ahead` for the probe that leads the burst which began at `sentMs`. Only earlier bursts delay it.
   */
  waitMs(sentMs: number, order: 'ahead' | 'behind' = 'behind'): number {
    const { now, config } = this.#kernel;
    // An unheard burst must not count again once its peers answer a later probe.
    this.#dropDue();
    const last = this.#bursts.findLastIndex((one) => (order === 'ahead' ? one.sentMs < sentMs : one.sentMs <= sentMs));
    if (last < 0) return 0;
    const leftMs = (this.#dueTimes()[last] ?? now.nowMs) - now.nowMs;
    return Math.max(0, Math.min(config.hedgeAfterMs, Math.ceil(leftMs)));
  }

  #currentBurst(): Burst {
    const { config, now } = this.#kernel;
    const { nowMs } = now;
    const last = this.#bursts.at(-1);
    if (last?.answeredBytes === 0 && nowMs - last.sentMs < config.hedgeAfterMs) return last;
    const burst: Burst = {
      sentMs: nowMs,
      probed: new Set(),
      latestMs: this.#dropDue(),
      unansweredBytes: 0,
      answeredBytes: 0,
      answeredMs: nowMs,
    };
    this.#bursts.push(burst);
    return burst;
  }

  /** Returns when the remaining bursts are due, or the present if there are none. */
  #dropDue(): number {
    const { nowMs } = this.#kernel.now;
    const dueTimes = this.#dueTimes();
    this.#bursts.splice(0, dueTimes.findLastIndex((dueMs) => dueMs < nowMs) + 1);
    return Math.max(nowMs, dueTimes.at(-1) ?? nowMs);
  }

  /** For each burst, the time by which it and all earlier ones should have been answered. */
  #dueTimes(): readonly number[] {
    const rates = this.#provenRates();
    let dueMs = Number.NEGATIVE_INFINITY;
    return this.#bursts.map((burst, index) => {
      const { sentMs, answeredMs } = burst;
      const bytes = this.#isUnheard(burst) ? 0 : burst.unansweredBytes;
      const rate = rates[index] ?? 0;
      const atLowestRateMs = Math.max(dueMs, answeredMs) + bytes / LOWEST_BYTES_PER_MS;
      const atProvenRateMs = rate === 0 ? Infinity : answeredMs + (RATE_TOLERANCE * bytes) / rate;
      // Replies come a frame at a time, and later bursts share the link, so the next may take as long again.
      const gapMs = Math.min(answeredMs - sentMs, bytes > 0 ? Infinity : TRAILING_MS_MAX);
      // A request that its write has given up on never ends here, and no write runs longer than this.
      const givenUpMs = sentMs + this.#kernel.config.requestTimeoutMaxMs;
      dueMs = Math.max(dueMs, Math.min(givenUpMs, Math.min(atLowestRateMs, atProvenRateMs) + gapMs));
      return dueMs;
    });
  }

  /** For each burst, the highest rate at which it or a later one has been answered, in bytes per millisecond. */
  #provenRates(): readonly number[] {
    let rate = 0;
    const newestFirst = this.#bursts.toReversed().map(({ sentMs, answeredMs, answeredBytes }) => {
      rate = Math.max(rate, answeredBytes / Math.max(1, answeredMs - sentMs));
      return rate;
    });
    return newestFirst.reverse();
  }

  #isUnheard({ answeredBytes, probed }: Burst): boolean {
    return answeredBytes === 0 && probed.size > 0 && [...probed].every((peer) => this.#peers.hasFailedProbe(peer));
  }
}
