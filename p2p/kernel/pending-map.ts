/**
 * A map for work in progress, whose entries live for milliseconds while the map lives for days.
 *
 * Each time a `Map` grows or shrinks, V8 abandons its table without emptying it. Those tables are in the old generation,
 * so their values survive every minor collection until the next full one. This map keeps each value in a box, which a
 * deletion empties.
 */
export class PendingMap<Key, Value> {
  readonly #boxes = new Map<Key, { value: Value | undefined }>();

  get size(): number {
    return this.#boxes.size;
  }

  has(key: Key): boolean {
    return this.#boxes.has(key);
  }

  get(key: Key): Value | undefined {
    return this.#boxes.get(key)?.value;
  }

  /** The key must not be in the map. */
  add(key: Key, value: Value): void {
    this.#boxes.set(key, { value });
  }

  /** Deletes the key, and returns its value. */
  take(key: Key): Value | undefined {
    const box = this.#boxes.get(key);
    if (box === undefined) return undefined;
    const { value } = box;
    box.value = undefined;
    this.#boxes.delete(key);
    return value;
  }

  *[Symbol.iterator](): Generator<readonly [Key, Value], void> {
    for (const [key, { value }] of this.#boxes) if (value !== undefined) yield [key, value];
  }
}
