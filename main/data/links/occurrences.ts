/** Finds where a text has a link, without parsing it, so links in code count too. */
import type { WrittenTarget } from '../../contract/index.ts';

const SIGNS = {
  name: { opening: /\[(?=(\[\s*))/g, closing: /\s*[\]|\\]/y },
  address: { opening: /[(:<](?=(\s*))/g, closing: /[\s)>"\\]|$/y },
} as const;
/** Places are sorted by this many characters. Longer targets that begin alike are compared one by one. */
const SORTED_CHARS = 256;

interface Place {
  readonly at: number;
  readonly start: string;
}

/** Sorts the places at which a target can begin once, so that a note's links are counted in near-linear time. */
export class Occurrences {
  readonly #text: string;
  readonly #places: Partial<Record<WrittenTarget['kind'], readonly Place[]>> = {};

  constructor(text: string) {
    this.#text = text;
  }

  /** The offsets of the link's target, as it is written or escaped for JSON. */
  of({ kind, target }: WrittenTarget): readonly number[] {
    const plain = this.#find(kind, target);
    return plain.length > 0 ? plain : this.#find(kind, JSON.stringify(target).slice(1, -1));
  }

  /** The line around an offset. */
  lineAt(at: number): string {
    const end = this.#text.indexOf('\n', at);
    return this.#text.slice(this.#text.lastIndexOf('\n', at) + 1, end < 0 ? undefined : end);
  }

  #find(kind: WrittenTarget['kind'], written: string): readonly number[] {
    const { closing } = SIGNS[kind];
    const [places, target] = [this.#sorted(kind), written.trimStart()];
    const prefix = target.slice(0, SORTED_CHARS);
    const first = firstWhere(places, ({ start }) => start >= prefix);
    const end = firstWhere(places, ({ start }) => start > prefix && !start.startsWith(prefix));
    return places.slice(first, end).flatMap(({ at }) => {
      closing.lastIndex = at + target.length;
      return this.#text.startsWith(target, at) && closing.test(this.#text) ? at : [];
    });
  }

  #sorted(kind: WrittenTarget['kind']): readonly Place[] {
    return (this.#places[kind] ??= Array.from(this.#text.matchAll(SIGNS[kind].opening), ({ index, 1: rest = '' }) => {
      const at = index + 1 + rest.length;
      return { at, start: this.#text.slice(at, at + SORTED_CHARS) };
    }).sort((a, b) => Number(a.start > b.start) - Number(a.start < b.start)));
  }
}

/** A binary search. The predicate must hold for all places after the first for which it does. */
function firstWhere(places: readonly Place[], holds: (place: Place) => boolean): number {
  let [low, high] = [0, places.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const place = places[middle];
    if (place !== undefined && holds(place)) high = middle;
    else low = middle + 1;
  }
  return low;
}
