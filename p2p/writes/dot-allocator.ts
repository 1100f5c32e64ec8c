/**
 * Allocates dots. Counters are leased on disk in blocks before use, so none is issued twice, even if the tail of the
 * log is lost.
 *
 * A context entry means "all of this actor's writes to the key up to n", which holds only while the actor's own disk
 * has them all. The actor is therefore retired, and a new one takes over, when the disk refuses a write that was
 * already sent to peers, or when a key with the actor's writes is dropped.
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
  /** Callbacks waiting for a counter. A cancelled one receives `undefined`. */
  readonly #waiting: ((counter: number | undefined) => void)[] = [];

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
    this.#actor = kernel.identity.actor;
    this.#next = kernel.identity.nextCounter;
    this.#leasedThrough = this.#next - 1;
  }

  /** Whether `ready` would call back at once. */
  get isReady(): boolean {
    return this.#waiting.length === 0 && this.#next <= this.#leasedThrough;
  }

  start(): void {
    this.#lease();
  }

  /**
   * Calls `then` with a fresh counter, usually immediately, in order of the calls.
   * @returns A function that cancels the wait, so that a full disk cannot hold the request's reservation forever.
   */
  ready(then: (counter: number) => void): () => void {
    if (this.#leasedThrough - this.#next < this.#kernel.config.dotLease / 2) this.#lease();
    if (this.isReady) {
      this.#issue(then);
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
   * Creates the dot for a counter from `ready`. Renews the actor if a known context already covers that dot, since a
   * context may claim counters that were never issued.
   */
  mint(counter: number, known: readonly CausalContext[]): Dot {
    if (known.some((context) => (context.upper.get(this.#actor) ?? 0) >= counter)) this.renewActor();
    return { actor: this.#actor, counter };
  }

  /**
   * Call when a key is dropped, with its context or `undefined` if that is unknown. The next write's context must not
   * cover the dropped writes.
   */
  keyDropped(seen: CausalContext | undefined): void {
    if (seen === undefined || seen.upper.has(this.#actor)) this.renewActor();
  }

  /** Switches to a new actor, because peers may have writes of the old one that this disk lacks. */
  renewActor(): void {
    const bytes = new Uint8Array(ACTOR_BYTES).map(() => this.#kernel.random.uint32());
    this.#actor = toBase64url(bytes);
  }

  /** False if the context contains a counter of our actor that was never issued. */
  isPlausible(upper: ReadonlyMap<ActorId, number>): boolean {
    return (upper.get(this.#actor) ?? 0) < this.#next;
  }

  leased(through: number): void {
    this.#isLeasing = false;
    this.#leasedThrough = Math.max(this.#leasedThrough, through);
    while (this.#next <= this.#leasedThrough) {
      const then = this.#waiting.shift();
      if (then === undefined) return;
      this.#issue(then);
    }
    this.#lease();
  }

  /** Retries later. Waiting requests are ended by their own timeouts. */
  leaseFailed(): void {
    this.#isLeasing = false;
    this.#kernel.after(1_000, () => {
      if (this.#waiting.length > 0) this.#lease();
    });
  }

  #issue(then: (counter: number) => void): void {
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
