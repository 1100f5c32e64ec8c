/** A sorted set of strings. It is divided into chunks, so that a change moves at most one chunk's entries. */
const CHUNK_NAMES_MAX = 512;

export class SortedNames {
  /** No chunk is empty. */
  readonly #chunks: string[][] = [];

  get isEmpty(): boolean {
    return this.#chunks.length === 0;
  }

  add(name: string): void {
    const { index, chunk, at } = this.#locate(name);
    if (chunk[at] === name) return;
    if (this.isEmpty) this.#chunks.push(chunk);
    chunk.splice(at, 0, name);
    if (chunk.length > CHUNK_NAMES_MAX) this.#chunks.splice(index + 1, 0, chunk.splice(CHUNK_NAMES_MAX / 2));
  }

  delete(name: string): void {
    const { index, chunk, at } = this.#locate(name);
    if (chunk[at] !== name) return;
    chunk.splice(at, 1);
    if (chunk.length === 0) this.#chunks.splice(index, 1);
  }

  /** Returns the first `limit` names of a half-open range. */
  slice(gte: string, lt: string, limit: number): string[] {
    const names: string[] = [];
    for (let { index, at } = this.#locate(gte); index < this.#chunks.length; index += 1, at = 0) {
      for (const name of this.#chunks[index]?.slice(at, at + limit) ?? []) {
        if (name >= lt || names.push(name) === limit) return names;
      }
    }
    return names;
  }

  /** Finds the position that the name has or would have. */
  #locate(name: string): { index: number; chunk: string[]; at: number } {
    const index = countBelow(this.#chunks.length - 1, (at) => this.#chunks[at]?.at(-1), name);
    const chunk = this.#chunks[index] ?? [];
    return { index, chunk, at: countBelow(chunk.length, (at) => chunk[at], name) };
  }
}

function countBelow(length: number, nameAt: (at: number) => string | undefined, name: string): number {
  let low = 0;
  for (let high = length; low < high;) {
    const middle = (low + high) >>> 1;
    if ((nameAt(middle) ?? name) < name) low = middle + 1;
    else high = middle;
  }
  return low;
}
