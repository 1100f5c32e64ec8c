/**
 * Remembers the state in which a walk returned each key. A walk returns every key with a value, so the states are
 * packed as lines into a few long strings. A `Map` with an object per key would need six times the memory.
 */

export interface Returned {
  readonly dots: readonly string[];
  /** The number of arrivals and departures. */
  readonly marks: number;
}

/** Two characters of a hash select one of 4,096 strings. */
const SHARD_CHARS = 2;

export class ReturnedKeys {
  readonly #shards = new Map<string, string>();

  /** @param log The key's hash, from `logOf`. */
  add(log: string, { dots, marks }: Returned): void {
    const shard = log.slice(0, SHARD_CHARS);
    // `join` copies the characters, whereas `+` would keep each piece as an object.
    this.#shards.set(shard, [this.#shards.get(shard), startOf(log), JSON.stringify([marks, ...dots])].join(''));
  }

  of(log: string): readonly Returned[] {
    return this.#split(log)
      .slice(1)
      .map((rest) => {
        const [marks, ...dots] = JSON.parse(rest.split('\n', 1).join('')) as [number, ...string[]];
        return { marks, dots };
      });
  }

  /** Returns whether the key had an entry. */
  delete(log: string): boolean {
    const [first, ...others] = this.#split(log);
    if (others.length === 0) return false;
    this.#shards.set(log.slice(0, SHARD_CHARS), [first, ...others.map((rest) => rest.replace(/^[^\n]*/, ''))].join(''));
    return true;
  }

  /** Splits the key's shard at its lines. Each piece after the first begins with one of its states. */
  #split(log: string): readonly string[] {
    return (this.#shards.get(log.slice(0, SHARD_CHARS)) ?? '').split(startOf(log));
  }
}

function startOf(log: string): string {
  return `\n${log.slice(SHARD_CHARS)}`;
}
