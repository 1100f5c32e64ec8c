/**
 * Knows which peers understand a message for several keys: `batch` since release 0.3, `list-some` since 0.6, or
 * `read-group` and `replicate-group` since 0.7. Older releases drop unknown messages, so a peer gets the earlier ones
 * until it has said otherwise on the current connection. It is queried only when the newer message would help.
 *
 *     A ── accepts-batches ──────────► B      both now send batches
 *     A ◄── accepts-batches, reply ─── B
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { MemberId } from '../types.ts';
import type { MessageOf } from '../wire/message.ts';

/** A quarantined peer does not answer, so the query is repeated. The pauses grow, since older peers log each one. */
const FIRST_PAUSE_MS = 2_000;
const PAUSE_GROWTH = 4;

type Greeting = 'accepts-batches' | 'accepts-read-group' | 'accepts-replicate-group' | 'accepts-list-some';

export class BatchPeers {
  readonly #kernel: Kernel;
  readonly #kind: Greeting;
  readonly #accepting = new Set<MemberId>();
  readonly #queried = new Map<MemberId, { readonly atMs: number; readonly pauseMs: number }>();

  constructor(kernel: Kernel, kind: Greeting) {
    this.#kind = kind;
    this.#kernel = kernel;
  }

  /** Queries the peer if the answer is not known. */
  accepts(member: MemberId): boolean {
    if (this.#accepting.has(member)) return true;
    const { nowMs } = this.#kernel.now;
    const queried = this.#queried.get(member);
    if (queried === undefined || nowMs - queried.atMs >= queried.pauseMs) {
      this.#queried.set(member, { atMs: nowMs, pauseMs: queried ? queried.pauseMs * PAUSE_GROWTH : FIRST_PAUSE_MS });
      this.#kernel.send(member, 'quorum', { kind: this.#kind, isReply: false });
    }
    return false;
  }

  receive(from: MemberId, { isReply }: MessageOf<Greeting>): void {
    this.#accepting.add(from);
    if (!isReply) this.#kernel.send(from, 'quorum', { kind: this.#kind, isReply: true });
  }

  /** Call when a connection opens or closes, since the peer may have restarted as another release. */
  forget(member: MemberId): void {
    this.#accepting.delete(member);
    this.#queried.delete(member);
  }
}
