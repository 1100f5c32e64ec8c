/**
 * Serializes anti-entropy for fully replicated buckets. A returning member differs from all peers in the same way, so
 * concurrent exchanges would send each key once per peer. It therefore syncs with one peer at a time; the others
 * compare later and find no difference.
 *
 *     returned ──► m1: differs ──► keys move ──► equal
 *     m2 … m49 ──► returned: busy                m2 … m49: equal, a few bytes each
 *
 * If two members start an exchange with each other at once, only the one with the lower id continues.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { MemberId } from '../types.ts';
import { isReply, type Message, type MessageKind } from '../wire/message.ts';

/** A peer's reservation expires after this much silence. */
const SILENT_MS = 2_000;

/** `tree-top` is omitted: it is periodic, and would keep a reservation from ever expiring. */
const EXCHANGE_KINDS: ReadonlySet<MessageKind> = new Set([
  'tree-roots',
  'tree-roots-reply',
  'tree-leaves',
  'tree-leaves-reply',
  'tree-entries',
  'tree-entries-reply',
  'fetch-keys',
  'fetch-keys-reply',
  'versions',
  'versions-reply',
  'versions-offer',
  'versions-offer-reply',
]);

export class ExchangeTurns {
  readonly #kernel: Kernel;
  readonly #self: MemberId;
  #peer: MemberId | undefined;
  #contactMs = Number.NEGATIVE_INFINITY;
  /** Whether the peer initiated the exchange. */
  #isServing = false;

  constructor(kernel: Kernel, self: MemberId) {
    this.#kernel = kernel;
    this.#self = self;
  }

  /** Whether an exchange with some peer is in progress. */
  get isBusy(): boolean {
    return this.#peer !== undefined && this.#kernel.now.nowMs - this.#contactMs < SILENT_MS;
  }

  /** Reserves this member for an exchange that the peer initiated. Returns false if another exchange is running. */
  serve(peer: MemberId): boolean {
    if (this.isBusy && !(this.#peer === peer && this.#isServing)) return false;
    this.#take(peer, true);
    return true;
  }

  /** Reserves this member for an exchange that it initiates. Returns false if another exchange is running. */
  begin(peer: MemberId): boolean {
    const isBoth = this.#peer === peer && this.#isServing;
    if (this.isBusy && !(isBoth && this.#self < peer)) return false;
    this.#take(peer, false);
    return true;
  }

  end(peer: MemberId): void {
    if (this.#peer === peer && !this.#isServing) this.#peer = undefined;
  }

  /** Call with each message from a peer. */
  observe(peer: MemberId, message: Message): void {
    if (this.#peer === peer && this.#isOfExchange(message)) this.extend(peer, isReply(message));
  }

  /**
   * Renews the peer's reservation when an exchange message arrives, unless the reservation has expired.
   * @param isAnswer Whether the message is a reply. Replies from an initiating peer concern something else, such as a
   * hint.
   */
  extend(peer: MemberId, isAnswer: boolean): void {
    if (this.#peer === peer && this.isBusy && !(isAnswer && this.#isServing)) this.#contactMs = this.#kernel.now.nowMs;
  }

  /** A `replicate` and its reply count if they repair a copy, but not if they carry a new write. */
  #isOfExchange(message: Message): boolean {
    const request = message.kind === 'replicate-reply' ? this.#kernel.pendingRequest(message.id) : message;
    if (request?.kind === 'replicate') return !request.asPrimary && request.standsFor === undefined;
    return EXCHANGE_KINDS.has(message.kind);
  }

  #take(peer: MemberId, isServing: boolean): void {
    this.#peer = peer;
    this.#isServing = isServing;
    this.#contactMs = this.#kernel.now.nowMs;
  }
}
