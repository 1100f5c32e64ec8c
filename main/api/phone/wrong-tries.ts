/**
 * Rate-limits failed attempts. After ten failures within a minute, an address is rejected for the rest of that minute.
 */
const TRIES_MAX = 10;
const WINDOW_MS = 60_000;
/** More addresses than a home or office network has. */
const ADDRESSES_MAX = 1_024;

interface Tries {
  readonly since: number;
  readonly count: number;
}

export class WrongTries {
  readonly #now: () => number;
  readonly #tries = new Map<string, Tries>();

  /** @param now Milliseconds, monotonic. */
  constructor(now: () => number) {
    this.#now = now;
  }

  isOver(address: string): boolean {
    return this.#recent(address).count >= TRIES_MAX;
  }

  count(address: string): void {
    const { since, count } = this.#recent(address);
    this.#tries.delete(address);
    // Evict the address whose last failure is oldest.
    const [oldest] = this.#tries.keys();
    if (this.#tries.size >= ADDRESSES_MAX && oldest !== undefined) this.#tries.delete(oldest);
    this.#tries.set(address, { since, count: count + 1 });
  }

  #recent(address: string): Tries {
    const now = this.#now();
    const known = this.#tries.get(address);
    return known !== undefined && now - known.since < WINDOW_MS ? known : { since: now, count: 0 };
  }
}
