/**
 * Bounds the memory of replies that contain whole objects or histories, by queueing them. A reply's size is unknown
 * until the disk responds, so its maximum size is reserved first.
 *
 *     read, history, fetch ── maximum fits? ──yes──► built ──► reservation adjusted ──► sent
 *                                  └──no──► waits in its peer's queue
 *
 * A waiting request holds no data, and still counts in `peer-limiter.ts`.
 *
 * Invariant: reservations never exceed the per-peer or total limit, except for a single oversized reply.
 */
import type { MemberId } from '../types.ts';

export interface BudgetBounds {
  readonly peerBytesMax: number;
  readonly peersBytesMax: number;
}

/** The reservation for one reply. */
export interface Grant {
  /** Adjusts the reservation once the reply's size is known. */
  resize(bytes: number): void;
  end(): void;
}

interface Waiting {
  readonly bytes: number;
  readonly work: (turn: Grant) => void;
}

interface Peer {
  bytes: number;
  answers: number;
  readonly waiting: Waiting[];
}

export class ResponseBudget {
  readonly #of: { readonly config: BudgetBounds };
  /** Peers with active or waiting replies, least recently served first. */
  readonly #peers = new Map<MemberId, Peer>();
  #bytes = 0;
  #answers = 0;
  #isGranting = false;

  constructor(of: { readonly config: BudgetBounds }) {
    this.#of = of;
  }

  /**
   * @param bytes The reply's maximum size.
   * @param work Runs now, or when the budget allows.
   */
  take(from: MemberId, bytes: number, work: (turn: Grant) => void): void {
    const peer = this.#peers.get(from) ?? { bytes: 0, answers: 0, waiting: [] };
    this.#peers.set(from, peer);
    peer.waiting.push({ bytes, work });
    this.#grantWaiting();
  }

  /** Grants waiting requests in a loop, so that synchronous replies do not recurse. */
  #grantWaiting(): void {
    if (this.#isGranting) return;
    this.#isGranting = true;
    try {
      for (let next = this.#next(); next !== undefined; next = this.#next()) next();
    } finally {
      this.#isGranting = false;
    }
  }

  #next(): (() => void) | undefined {
    const { peerBytesMax, peersBytesMax } = this.#of.config;
    for (const [from, peer] of this.#peers) {
      const [first] = peer.waiting;
      if (first === undefined || !this.#fits(peer.answers, peer.bytes + first.bytes, peerBytesMax)) continue;
      // Do not skip to the next peer, or a large reply could starve.
      if (!this.#fits(this.#answers, this.#bytes + first.bytes, peersBytesMax)) return undefined;
      peer.waiting.shift();
      this.#peers.delete(from);
      this.#peers.set(from, peer);
      return () => first.work(this.#begin(from, peer, first.bytes));
    }
    return undefined;
  }

  #fits(answers: number, bytes: number, bytesMax: number): boolean {
    return answers === 0 || bytes <= bytesMax;
  }

  #begin(from: MemberId, peer: Peer, expected: number): Grant {
    let bytes = 0;
    let isFinished = false;
    const grow = (by: number): void => {
      bytes += by;
      peer.bytes += by;
      this.#bytes += by;
    };
    grow(expected);
    peer.answers += 1;
    this.#answers += 1;
    return {
      resize: (known) => {
        if (isFinished) return;
        grow(known - bytes);
        this.#grantWaiting();
      },
      end: () => {
        if (isFinished) return;
        isFinished = true;
        grow(-bytes);
        peer.answers -= 1;
        this.#answers -= 1;
        if (peer.answers === 0 && peer.waiting.length === 0 && this.#peers.get(from) === peer) this.#peers.delete(from);
        this.#grantWaiting();
      },
    };
  }
}
