/**
 * Detects which peers support a kind of request. An older release drops unknown requests, which looks like a busy peer.
 * Each peer is therefore probed with an empty request first, and skipped if it stays silent.
 */
import type { Kernel, RequestBody } from '../kernel/kernel.ts';
import { requestWithRetry } from '../kernel/request-with-retry.ts';
import type { MemberId } from '../types.ts';

/** Exponential backoff for probing a silent peer again, in case its reply was lost. */
const RETRY_MS = 30_000;
const RETRY_MAX_MS = 3_600_000;

/** The probe state of a peer since it connected. */
interface PeerSupport {
  /** `undefined` until the probe has a result. */
  isSupported: boolean | undefined;
  /** Callbacks waiting for the result. */
  readonly waiting: ((isKnown: boolean) => void)[];
  /** A probe is in flight or scheduled. */
  isAsked: boolean;
  askedMs: number;
  retryMs: number;
}

export interface SupportProbeOptions {
  /** A peer silent for this long is treated as an older release until it replies. Defaults to the request timeout. */
  readonly withinMs?: number;
  /**
   * Interval for repeating the first probe, so that one lost frame does not make a peer look like an older release. By
   * default the probe is sent once.
   */
  readonly repeatMs?: number;
  /** Called with the result of each probe. */
  readonly onResult?: (peer: MemberId, isKnown: boolean) => void;
}

export class SupportProbe {
  readonly #kernel: Kernel;
  readonly #emptyRequest: RequestBody;
  readonly #options: SupportProbeOptions;
  readonly #peers = new Map<MemberId, PeerSupport>();

  constructor(kernel: Kernel, emptyRequest: RequestBody, options: SupportProbeOptions = {}) {
    this.#kernel = kernel;
    this.#emptyRequest = emptyRequest;
    this.#options = options;
  }

  /** Call when a peer reconnects, since it may now run a different release. */
  forget(peer: MemberId): void {
    this.#peers.delete(peer);
  }

  /** Marks a peer as supporting the request, because it sent a message that implies so. */
  learn(peer: MemberId): void {
    const known = this.#peers.get(peer);
    if (known === undefined)
      this.#peers.set(peer, { isSupported: true, waiting: [], isAsked: false, askedMs: 0, retryMs: RETRY_MS });
    else if (known.isSupported !== true) this.#resolve(peer, known, true);
  }

  isSupportedBy(peer: MemberId): boolean | undefined {
    return this.#peers.get(peer)?.isSupported;
  }

  /** Probes the peer, unless that has been done. */
  probe(peer: MemberId): void {
    this.#stateOf(peer);
  }

  whenProbed(peer: MemberId, done: (isKnown: boolean) => void): void {
    const { isSupported, waiting } = this.#stateOf(peer);
    if (isSupported === undefined) waiting.push(done);
    else done(isSupported);
  }

  /** Forgets an old negative result, since the peer may just have been busy. */
  reconsider(peer: MemberId): void {
    const known = this.#peers.get(peer);
    if (known?.isSupported === false && this.#kernel.now.nowMs - known.askedMs >= RETRY_MS) this.#peers.delete(peer);
  }

  /** Schedules another probe of a silent peer, with backoff. */
  probeLater(peer: MemberId): void {
    const known = this.#stateOf(peer);
    if (known.isAsked) return;
    known.isAsked = true;
    this.#kernel.after(known.retryMs, () => {
      known.retryMs = Math.min(2 * known.retryMs, RETRY_MAX_MS);
      if (this.#peers.get(peer) === known) this.#request(peer, known);
    });
  }

  #stateOf(peer: MemberId): PeerSupport {
    const before = this.#peers.get(peer);
    if (before !== undefined) return before;
    const known: PeerSupport = { isSupported: undefined, waiting: [], isAsked: true, askedMs: 0, retryMs: RETRY_MS };
    this.#peers.set(peer, known);
    const { withinMs } = this.#options;
    if (withinMs !== undefined)
      this.#kernel.after(withinMs, () => {
        if (known.isSupported === undefined) this.#resolve(peer, known, false);
      });
    this.#request(peer, known);
    this.#repeat(peer, known);
    return known;
  }

  #repeat(peer: MemberId, known: PeerSupport): void {
    const { repeatMs } = this.#options;
    if (repeatMs === undefined) return;
    this.#kernel.after(repeatMs, () => {
      if (known.isSupported !== undefined || this.#peers.get(peer) !== known) return;
      requestWithRetry(this.#kernel, peer, this.#emptyRequest, (reply) => {
        if (reply !== undefined) this.#resolve(peer, known, true);
      });
      this.#repeat(peer, known);
    });
  }

  #request(peer: MemberId, known: PeerSupport): void {
    known.askedMs = this.#kernel.now.nowMs;
    requestWithRetry(this.#kernel, peer, this.#emptyRequest, (reply) => {
      known.isAsked = false;
      // A timeout must not override support that was learned in the meantime.
      if (reply !== undefined || known.isSupported !== true) this.#resolve(peer, known, reply !== undefined);
    });
  }

  #resolve(peer: MemberId, known: PeerSupport, isKnown: boolean): void {
    known.isSupported = isKnown;
    for (const run of known.waiting.splice(0)) run(isKnown);
    this.#options.onResult?.(peer, isKnown);
  }
}
