/**
 * The states in which a walk has returned its keys. A walk remembers every key with a value, so the states are lines
 * of a few long strings. A map entry with an object for each key would need six times the memory.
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

  /** @param log The `logOf` the key. */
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

  /** Returns whether the key was there. */
  delete(log: string): boolean {
    const [first, ...others] = this.#split(log);
    if (others.length === 0) return false;
    this.#shards.set(log.slice(0, SHARD_CHARS), [first, ...others.map((rest) => rest.replace(/^[^\n]*/, ''))].join(''));
    return true;
  }

  /** Each piece after the first begins with one of the key's states. */
  #split(log: string): readonly string[] {
    return (this.#shards.get(log.slice(0, SHARD_CHARS)) ?? '').split(startOf(log));
  }
}

function startOf(log: string): string {
  return `\n${log.slice(SHARD_CHARS)}`;
}
