/**
 * Tracks the copies of large values that are in transit. On a slow link a copy outlasts its write, and the write's
 * retry, its hint and read repair would each queue the same bytes again.
 */
import { bytesEqual } from '../bytes/bytes.ts';
import type { Kernel, ReplyMessage } from '../kernel/kernel.ts';
import { whenStalled } from '../kernel/request-with-retry.ts';
import type { Lane } from '../ports.ts';
import type { KeyRef, MemberId } from '../types.ts';
import type { MessageOf } from '../wire/message.ts';

type Replicate = Omit<MessageOf<'replicate'>, 'id'>;
type Done = (reply: ReplyMessage | undefined) => void;

interface Transit {
  readonly message: Replicate;
  readonly sentMs: number;
  readonly retries: Done[];
}

/** As much as a lane queues for one peer. */
const PEER_BYTES_MAX = 24 * 1024 * 1024;
/** Each retry keeps its own value in memory. */
const RETRIES_MAX = 4;

export class OutboundCopies {
  readonly #kernel: Kernel;
  readonly #byPeer = new Map<MemberId, readonly Transit[]>();

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  has(peer: MemberId, { bucket, key }: KeyRef, object: Uint8Array): boolean {
    return this.#byPeer.get(peer)?.some(({ message }) => isSameCopy(message, { bucket, key, object })) ?? false;
  }

  /**
   * Sends the message, or shares the reply to an identical one that is in transit.
   * @returns False, without sending, if too many bytes or retries are tracked already.
   */
  send(peer: MemberId, lane: Lane, message: Replicate, done: Done): boolean {
    const kernel = this.#kernel;
    const transits = this.#byPeer.get(peer) ?? [];
    const same = transits.find((one) => this.#isRecent(one) && isSameMessage(one.message, message));
    if (same !== undefined) {
      if (same.retries.length >= RETRIES_MAX) return false;
      same.retries.push(kernel.reservations.bound(done));
      return true;
    }
    if (transits.reduce((sum, one) => sum + one.message.object.length, 0) >= PEER_BYTES_MAX) return false;
    const transit: Transit = { message, sentMs: kernel.now.nowMs, retries: [] };
    this.#byPeer.set(peer, [...transits, transit]);
    let timer: ReturnType<Kernel['after']> | undefined;
    const stopWatching = whenStalled(kernel, peer, message, () => {
      // The copy may be lost, so others may send it again. A write with a long timeout still awaits the reply.
      this.#remove(peer, transit);
      timer = kernel.after(kernel.config.requestTimeoutMaxMs, () => kernel.forget(id));
    });
    const id = kernel.request(peer, lane, message, (reply) => {
      stopWatching();
      kernel.timers.cancel(timer);
      this.#remove(peer, transit);
      done(reply);
      for (const retry of transit.retries) retry(this.#isRecent(transit) ? reply : undefined);
    });
    return true;
  }

  #remove(peer: MemberId, transit: Transit): void {
    const others = this.#byPeer.get(peer)?.filter((one) => one !== transit) ?? [];
    if (others.length === 0) this.#byPeer.delete(peer);
    else this.#byPeer.set(peer, others);
  }

  /** An older copy counts in no quorum, since its receiver may have handed it off (`recent-writes.ts`). */
  #isRecent({ sentMs }: Transit): boolean {
    return this.#kernel.now.nowMs - sentMs <= this.#kernel.config.requestTimeoutMaxMs;
  }
}

function isSameCopy(a: Replicate, b: Pick<Replicate, 'bucket' | 'key' | 'object'>): boolean {
  return a.key === b.key && a.bucket === b.bucket && bytesEqual(a.object, b.object);
}

function isSameMessage(a: Replicate, b: Replicate): boolean {
  return a.asPrimary === b.asPrimary && a.standsFor === b.standsFor && a.readEpoch === b.readEpoch && isSameCopy(a, b);
}
