/**
 * A min segment tree over a sequence of prices. It finds the lowest price, or the first below a limit, in logarithmic
 * time.
 *
 *               3
 *          3         5
 *       7    3     5    ∞
 *
 * `Infinity` marks an unavailable entry.
 */
const LEAVES_MIN = 4;

export class PriceTree {
  /** The root is at index 1, the children of `node` at 2·node and 2·node + 1, and the prices in the second half. */
  #lowest: Float64Array;
  /** False while only the leaves are valid. */
  #isBuilt = false;

  /** @param expected The initial capacity. The tree grows as needed. */
  constructor(expected: number) {
    let leaves = LEAVES_MIN;
    while (leaves < expected) leaves *= 2;
    this.#lowest = new Float64Array(2 * leaves).fill(Infinity);
  }

  get lowest(): number {
    this.#build();
    return this.#lowest[1] ?? Infinity;
  }

  set(index: number, price: number): void {
    while (index >= this.#leaves) this.#grow();
    let node = this.#leaves + index;
    const lowest = this.#lowest;
    lowest[node] = price;
    if (!this.#isBuilt) return;
    for (node >>>= 1; node >= 1; node >>>= 1) {
      const of = Math.min(lowest[2 * node] ?? Infinity, lowest[2 * node + 1] ?? Infinity);
      if (lowest[node] === of) return;
      lowest[node] = of;
    }
  }

  /** The first index with a price below the limit, which must exist. */
  firstBelow(limit: number): number {
    this.#build();
    const leaves = this.#leaves;
    let node = 1;
    while (node < leaves) node = (this.#lowest[2 * node] ?? Infinity) < limit ? 2 * node : 2 * node + 1;
    return node - leaves;
  }

  get #leaves(): number {
    return this.#lowest.length / 2;
  }

  #grow(): void {
    const leaves = this.#leaves;
    const prices = this.#lowest.subarray(leaves);
    this.#lowest = new Float64Array(4 * leaves).fill(Infinity);
    this.#lowest.set(prices, 2 * leaves);
    this.#isBuilt = false;
  }

  #build(): void {
    if (this.#isBuilt) return;
    this.#isBuilt = true;
    const lowest = this.#lowest;
    for (let node = this.#leaves - 1; node >= 1; node -= 1)
      lowest[node] = Math.min(lowest[2 * node] ?? Infinity, lowest[2 * node + 1] ?? Infinity);
  }
}
