/**
 * Which peers know a kind of question. An earlier release drops one that is new to it, and that looks like a peer that is
 * busy. So each is first asked for nothing, and left out if it stays silent.
 */
import type { Kernel, RequestBody } from '../kernel/kernel.ts';
import { requestWithRetry } from '../kernel/request-with-retry.ts';
import type { MemberId } from '../types.ts';

/** One that has not answered is asked again after this, then after twice that, and so on: its answer may have been lost. */
const AGAIN_MS = 30_000;
const AGAIN_MAX_MS = 3_600_000;

/** A peer since it connected. */
interface Acquaintance {
  /** `undefined`: it has yet to say. */
  knows: boolean | undefined;
  /** Those who wait for that. */
  readonly waiting: ((isKnown: boolean) => void)[];
  /** The question is out, or will be. */
  isAsked: boolean;
  askedMs: number;
  againMs: number;
}

export interface KnownQuestionOptions {
  /** Who has not answered by then is taken for one of an earlier release, until it does. By itself: once the request has timed out. */
  readonly withinMs?: number;
  /** The first question is repeated so often until it has timed out: silence then means more than one lost frame. By itself: never. */
  readonly repeatMs?: number;
  /** Called whenever a peer has answered, or stayed silent. */
  readonly heard?: (peer: MemberId, isKnown: boolean) => void;
}

export class KnownQuestion {
  readonly #kernel: Kernel;
  readonly #forNothing: RequestBody;
  readonly #options: KnownQuestionOptions;
  readonly #peers = new Map<MemberId, Acquaintance>();

  constructor(kernel: Kernel, forNothing: RequestBody, options: KnownQuestionOptions = {}) {
    this.#kernel = kernel;
    this.#forNothing = forNothing;
    this.#options = options;
  }

  /** It has connected anew, perhaps with another release. */
  forget(peer: MemberId): void {
    this.#peers.delete(peer);
  }

  /** It knows this question as well: it has sent what only releases with both send. */
  learn(peer: MemberId): void {
    const known = this.#peers.get(peer);
    if (known === undefined)
      this.#peers.set(peer, { knows: true, waiting: [], isAsked: false, askedMs: 0, againMs: AGAIN_MS });
    else if (known.knows !== true) this.#hear(peer, known, true);
  }

  isKnownTo(peer: MemberId): boolean | undefined {
    return this.#peers.get(peer)?.knows;
  }

  /** Soon heard: it has nothing to look for. */
  ask(peer: MemberId): void {
    this.#acquaint(peer);
  }

  whenHeard(peer: MemberId, done: (isKnown: boolean) => void): void {
    const { knows, waiting } = this.#acquaint(peer);
    if (knows === undefined) waiting.push(done);
    else done(knows);
  }

  /** Silent long ago? It may have been busy, and is to be asked again by whoever needs it next. */
  reconsider(peer: MemberId): void {
    const known = this.#peers.get(peer);
    if (known?.knows === false && this.#kernel.now.nowMs - known.askedMs >= AGAIN_MS) this.#peers.delete(peer);
  }

  /** It has not answered, and somebody waits for it to. */
  askLater(peer: MemberId): void {
    const known = this.#acquaint(peer);
    if (known.isAsked) return;
    known.isAsked = true;
    this.#kernel.after(known.againMs, () => {
      known.againMs = Math.min(2 * known.againMs, AGAIN_MAX_MS);
      if (this.#peers.get(peer) === known) this.#request(peer, known);
    });
  }

  #acquaint(peer: MemberId): Acquaintance {
    const before = this.#peers.get(peer);
    if (before !== undefined) return before;
    const known: Acquaintance = { knows: undefined, waiting: [], isAsked: true, askedMs: 0, againMs: AGAIN_MS };
    this.#peers.set(peer, known);
    const { withinMs } = this.#options;
    if (withinMs !== undefined)
      this.#kernel.after(withinMs, () => {
        if (known.knows === undefined) this.#hear(peer, known, false);
      });
    this.#request(peer, known);
    this.#repeat(peer, known);
    return known;
  }

  #repeat(peer: MemberId, known: Acquaintance): void {
    const { repeatMs } = this.#options;
    if (repeatMs === undefined) return;
    this.#kernel.after(repeatMs, () => {
      if (known.knows !== undefined || this.#peers.get(peer) !== known) return;
      requestWithRetry(this.#kernel, peer, this.#forNothing, (reply) => {
        if (reply !== undefined) this.#hear(peer, known, true);
      });
      this.#repeat(peer, known);
    });
  }

  #request(peer: MemberId, known: Acquaintance): void {
    known.askedMs = this.#kernel.now.nowMs;
    requestWithRetry(this.#kernel, peer, this.#forNothing, (reply) => {
      known.isAsked = false;
      // It may have shown in another way meanwhile that it knows the question.
      if (reply !== undefined || known.knows !== true) this.#hear(peer, known, reply !== undefined);
    });
  }

  #hear(peer: MemberId, known: Acquaintance, isKnown: boolean): void {
    known.knows = isKnown;
    for (const run of known.waiting.splice(0)) run(isKnown);
    this.#options.heard?.(peer, isKnown);
  }
}
