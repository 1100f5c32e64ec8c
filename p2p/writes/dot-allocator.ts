/**
 * Makes dots. Counters are reserved on disk in blocks before they are used, so a counter is never
 * given out twice, whatever was lost of the tail of the log.
 *
 * A context says of an actor "all its writes of this key up to n", which is true only as long as
 * the actor's own disk holds each of them. When the disk refuses a write whose dot is on its way
 * to others already, or gives away a key with writes of the actor, that actor is finished, and the
 * next writes come from a new one.
 */
import { toBase64url } from '../bytes/base64url.ts';
import type { CausalContext } from '../causality/causal-context.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { ActorId, Dot } from '../types.ts';

const ACTOR_BYTES = 8;

export class DotAllocator {
  readonly #kernel: Kernel;
  #actor: ActorId;
  #next: number;
  #leasedThrough: number;
  #isLeasing = false;
  /** Those are called without a counter who wait no longer. */
  readonly #waiting: ((counter: number | undefined) => void)[] = [];

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
    this.#actor = kernel.identity.actor;
    this.#next = kernel.identity.nextCounter;
    this.#leasedThrough = this.#next - 1;
  }

  start(): void {
    this.#lease();
  }

  /**
   * Runs `then` with a counter that is its own; usually at once. In order of the calls.
   * @returns For a request that is over: it waits no more. A disk that stays full would keep its room for ever.
   */
  ready(then: (counter: number) => void): () => void {
    if (this.#leasedThrough - this.#next < this.#kernel.config.dotLease / 2) this.#lease();
    if (this.#waiting.length === 0 && this.#next <= this.#leasedThrough) {
      this.#give(then);
      return () => undefined;
    }
    const waiting = this.#kernel.reservations.held((counter: number | undefined) => {
      if (counter !== undefined) then(counter);
    });
    this.#waiting.push(waiting);
    return () => {
      const place = this.#waiting.indexOf(waiting);
      if (place !== -1) this.#waiting.splice(place, 1)[0]?.(undefined);
    };
  }

  /**
   * The dot of the write that is made now, under a counter of `ready`. What is known of the key must
   * not cover it already: a context may claim counters that were never given out.
   */
  mint(counter: number, known: readonly CausalContext[]): Dot {
    if (known.some((context) => (context.upper.get(this.#actor) ?? 0) >= counter)) this.renewActor();
    return { actor: this.#actor, counter };
  }

  /** The disk no longer has a key that had seen this (`undefined` = nobody knows what): the next write of the key must not claim that it has. */
  gaveAway(seen: CausalContext | undefined): void {
    if (seen === undefined || seen.upper.has(this.#actor)) this.renewActor();
  }

  /** Writes of the old actor may be known to others and not to this disk. */
  renewActor(): void {
    const bytes = new Uint8Array(ACTOR_BYTES).map(() => this.#kernel.random.uint32());
    this.#actor = toBase64url(bytes);
  }

  /** False for a counter of ours that was never given out. */
  mayKnow(upper: ReadonlyMap<ActorId, number>): boolean {
    return (upper.get(this.#actor) ?? 0) < this.#next;
  }

  leased(through: number): void {
    this.#isLeasing = false;
    this.#leasedThrough = Math.max(this.#leasedThrough, through);
    while (this.#next <= this.#leasedThrough) {
      const then = this.#waiting.shift();
      if (then === undefined) return;
      this.#give(then);
    }
    this.#lease();
  }

  /** The disk refused: nobody waits for ever, the requests' own timers answer. */
  leaseFailed(): void {
    this.#isLeasing = false;
    this.#kernel.after(1_000, () => {
      if (this.#waiting.length > 0) this.#lease();
    });
  }

  #give(then: (counter: number) => void): void {
    const counter = this.#next;
    this.#next += 1;
    then(counter);
  }

  #lease(): void {
    if (this.#isLeasing) return;
    this.#isLeasing = true;
    this.#kernel.emit({
      kind: 'lease',
      through: Math.max(this.#leasedThrough, this.#next) + this.#kernel.config.dotLease,
    });
  }
}
