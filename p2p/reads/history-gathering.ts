/**
 * Collects the histories of a key's replicas, and transfers each version at most once.
 *
 *     A ── history, seen = [empty context] ──► B
 *     A ◄── history-dots-reply ─────────────── B      the dots of B's versions
 *     A ── history-pick ─────────────────────► B      those that A lacks and has not requested elsewhere
 *     A ◄── history-reply ──────────────────── B
 */
import { type CausalContext, EMPTY_CONTEXT } from '../causality/causal-context.ts';
import { dotName } from '../causality/dot.ts';
import { decodeSibling, encodeContext } from '../causality/object-codec.ts';
import type { StoredSibling } from '../causality/sibling.ts';
import type { Kernel, ReplyMessage, RequestBody } from '../kernel/kernel.ts';
import type { Dot, KeyRef, MemberId } from '../types.ts';

export interface Versions {
  readonly versions: readonly StoredSibling[];
  /** When each version was replaced (wall ms). Present only for the local history. */
  readonly keptAt?: readonly number[];
  readonly isWhole: boolean;
}

export type Answers = ReadonlyMap<MemberId, Versions>;

export interface GatheringInit {
  readonly ref: KeyRef;
  readonly self: MemberId;
  readonly peers: readonly MemberId[];
  readonly withinMs: number;
  readonly readOwn: (done: (own: Versions | undefined) => void) => void;
  /** Called once. A member whose versions did not all arrive has no answer. */
  readonly done: (answers: Answers) => void;
}

interface Listing {
  readonly dots: readonly Dot[];
  readonly isWhole: boolean;
}

export class HistoryGathering {
  readonly #kernel: Kernel;
  readonly #init: GatheringInit;
  readonly #answers = new Map<MemberId, Versions>();
  readonly #waiting: Set<MemberId>;
  /** The listings of waiting peers. */
  readonly #listings = new Map<MemberId, Listing>();
  /** The versions at hand, by dot name. */
  readonly #versions = new Map<string, StoredSibling>();
  /** The peer from which each version is expected, by dot name. */
  readonly #sources = new Map<string, MemberId>();
  readonly #picking = new Set<MemberId>();
  readonly #requestIds: number[] = [];
  readonly #timers: ReturnType<Kernel['after']>[] = [];
  #isHedged = false;

  constructor(kernel: Kernel, init: GatheringInit) {
    this.#kernel = kernel;
    this.#init = init;
    this.#waiting = new Set([init.self, ...init.peers]);
  }

  start(): void {
    const { self, peers, withinMs, readOwn } = this.#init;
    const startMs = this.#kernel.now.nowMs;
    this.#timers.push(
      this.#kernel.after(withinMs / 2, () => this.#hedge(startMs)),
      this.#kernel.after(withinMs, () => this.#finish()),
    );
    for (const peer of peers) this.#list(peer);
    readOwn((own) => {
      if (!this.#waiting.has(self)) return;
      this.#recordReply(self, own);
      this.#evaluate();
    });
  }

  #list(peer: MemberId): void {
    const { bucket, key } = this.#init.ref;
    this.#request(peer, { kind: 'history', bucket, key, seen: [encodeContext(EMPTY_CONTEXT)] }, (reply) => {
      if (reply?.kind === 'history-dots-reply') this.#listings.set(peer, reply);
      else this.#recordReply(peer, undefined);
    });
  }

  #evaluate(): void {
    const mayPick = this.#isHedged || !this.#waiting.has(this.#init.self);
    for (const [peer, { dots, isWhole }] of this.#listings) {
      const versions = dots.flatMap((dot) => this.#versions.get(dotName(dot)) ?? []);
      if (versions.length === dots.length) this.#recordReply(peer, { versions, isWhole });
      else if (mayPick && !this.#picking.has(peer)) this.#pick(peer, { dots, isWhole });
    }
    if (this.#waiting.size === 0) this.#finish();
  }

  #pick(peer: MemberId, listing: Listing): void {
    const { bucket, key } = this.#init.ref;
    const isMissing = (dot: Dot): boolean => !this.#versions.has(dotName(dot));
    const dots = listing.dots.filter((dot) => isMissing(dot) && !this.#sources.has(dotName(dot)));
    if (dots.length === 0) return;
    for (const dot of dots) this.#sources.set(dotName(dot), peer);
    this.#picking.add(peer);
    this.#request(peer, { kind: 'history-pick', bucket, key, dots }, (reply) => {
      const picked = versionsIn(reply);
      this.#picking.delete(peer);
      this.#release(peer);
      if (picked === undefined) return this.#recordReply(peer, undefined);
      this.#keep(picked.versions);
      // The peer may have dropped a version since it listed it.
      const dropped = new Set(dots.filter(isMissing));
      this.#listings.set(peer, {
        dots: listing.dots.filter((dot) => !dropped.has(dot)),
        isWhole: listing.isWhole && picked.isWhole,
      });
    });
  }

  /** Stops relying on the local disk and on peers whose transfer makes no progress. */
  #hedge(startMs: number): void {
    this.#isHedged = true;
    for (const peer of this.#picking) if (this.#kernel.lastProgressMs(peer) < startMs) this.#release(peer);
    this.#evaluate();
  }

  /** Lets other peers supply the versions that were expected from `peer`. */
  #release(peer: MemberId): void {
    for (const [name, source] of this.#sources) if (source === peer) this.#sources.delete(name);
  }

  #request(peer: MemberId, request: RequestBody, handle: (reply: ReplyMessage | undefined) => void): void {
    const id = this.#kernel.request(peer, 'bulk', request, (reply) => {
      if (!this.#waiting.has(peer)) return;
      handle(reply);
      this.#evaluate();
    });
    this.#requestIds.push(id);
  }

  #recordReply(member: MemberId, answer: Versions | undefined): void {
    this.#waiting.delete(member);
    this.#listings.delete(member);
    if (answer === undefined) return;
    this.#answers.set(member, answer);
    this.#keep(answer.versions);
  }

  #keep(versions: readonly StoredSibling[]): void {
    for (const version of versions) this.#versions.set(dotName(version.dot), version);
  }

  #finish(): void {
    this.#waiting.clear();
    for (const timer of this.#timers) this.#kernel.timers.cancel(timer);
    for (const id of this.#requestIds) this.#kernel.forget(id);
    this.#init.done(this.#answers);
  }
}

/** Whether a `history` request asks for dots. A search for a merge base always has several contexts. */
export function asksForDots(seen: readonly CausalContext[]): boolean {
  return seen.length === 1 && seen[0]?.upper.size === 0;
}

/** @throws MalformedError */
export function versionsIn(reply: ReplyMessage | undefined): Versions | undefined {
  if (reply?.kind !== 'history-reply') return undefined;
  return { versions: reply.versions.map(decodeSibling), isWhole: reply.isWhole };
}
