/**
 * Accounts for the memory of requests. A request holds its reservation until it has been answered and all its local
 * disk operations have finished. Peers can complete a quorum while the local disk is stalled; the uncommitted data then
 * waits in memory, and must count against the budget.
 *
 *     request ── reserve ─┬─► answered ───────────────────┐
 *                         ├─► reads, commits ─► all done ─┴─► release
 *                         └─► waits behind another write to its key, or for a dot
 *
 * A disk operation is attributed to the current request: the one whose handler or continuation (after a store result,
 * timer or peer reply) is running.
 *
 * Invariants: a reservation is released once, and cannot grow or be held again afterwards.
 */

/** The resources used by the requests of one kind, or of one peer. */
export interface Usage {
  requests: number;
  bytes: number;
}

/** One request's share of the budget. */
export class Reservation {
  readonly #loads: readonly Usage[];
  readonly #freed: () => void;
  #bytes = 0;
  /** Reference count. Starts at 1, for the pending reply. */
  #holds = 1;

  /**
   * @param loads The accounts to charge.
   * @param freed Called when the reservation is released.
   */
  constructor(bytes: number, loads: readonly Usage[], freed: () => void = () => undefined) {
    this.#loads = loads;
    this.#freed = freed;
    for (const load of loads) load.requests += 1;
    this.grow(bytes);
  }

  /** Charges additional bytes to the reservation. */
  grow(bytes: number): void {
    if (this.#holds === 0) return;
    this.#bytes += bytes;
    for (const load of this.#loads) load.bytes += bytes;
  }

  hold(): void {
    if (this.#holds > 0) this.#holds += 1;
  }

  release(): void {
    if (this.#holds === 0) return;
    this.#holds -= 1;
    if (this.#holds > 0) return;
    for (const load of this.#loads) {
      load.requests -= 1;
      load.bytes -= this.#bytes;
    }
    this.#freed();
  }
}

export class MemoryReservations {
  /** The reservation of the request being processed. */
  #current: Reservation | undefined;

  within(reservation: Reservation | undefined, work: () => void): void {
    const before = this.#current;
    this.#current = reservation;
    try {
      work();
    } finally {
      this.#current = before;
    }
  }

  /** Holds the current request's reservation. The caller must release it. */
  hold(): Reservation | undefined {
    this.#current?.hold();
    return this.#current;
  }

  /**
   * Wraps a continuation that waits for the local disk, holding the reservation until it has run. Call the result
   * exactly once.
   */
  held<Args extends unknown[]>(done: (...args: Args) => void): (...args: Args) => void {
    const reservation = this.hold();
    return (...args) => {
      try {
        this.within(reservation, () => done(...args));
      } finally {
        reservation?.release();
      }
    };
  }

  /**
   * Wraps a callback so that it runs as part of the current request, without keeping the reservation alive while it
   * waits.
   */
  bound<Args extends unknown[]>(done: (...args: Args) => void): (...args: Args) => void {
    const reservation = this.#current;
    return reservation === undefined ? done : (...args) => this.within(reservation, () => done(...args));
  }

  /** Charges additional bytes to the current request. */
  grow(bytes: number): void {
    this.#current?.grow(bytes);
  }
}
