/**
 * Pairs the rows, columns or sheets of two versions of a workbook, which are all called lines here. Equal lines are
 * paired by a diff, changed and moved lines by the values that only they share, and the rest by position.
 */
import { hunks } from '../../../shared/merge/text-diff.ts';

export interface Line {
  readonly at: number;
  /** Lines with the same signature are the same line. */
  readonly signature: string;
  readonly tokens: ReadonlySet<string>;
}

type Pair = readonly [from: number, to: number];

const SIMILARITY_MIN = 0.5;

/** Maps the positions of one version to those of another. */
class Mapping {
  readonly #pairs: readonly Pair[];
  readonly #targets: ReadonlyMap<number, number>;
  /** The lines that the other version lacks, in ascending order. */
  readonly unpaired: ReadonlySet<number>;
  readonly isReordered: boolean;

  constructor(pairs: Iterable<Pair>, lines: readonly number[]) {
    this.#pairs = [...pairs].sort(([a], [b]) => a - b);
    this.#targets = new Map(this.#pairs);
    this.unpaired = new Set(lines.filter((at) => !this.#targets.has(at)));
    this.isReordered = this.#pairs.some(([, to], index) => to < (this.#pairs[index - 1]?.[1] ?? -1));
  }

  get(at: number): number | undefined {
    return this.#targets.get(at);
  }

  without(lines: readonly number[]): Mapping {
    const dropped = new Set(lines);
    const unpaired = [...this.unpaired, ...lines].sort((a, b) => a - b);
    return new Mapping(
      this.#pairs.filter(([from]) => !dropped.has(from)),
      unpaired,
    );
  }

  /** Where a position would be if it had moved with the previous paired line, and with the next. */
  estimates(at: number): readonly [byPrevious: number, byNext: number | undefined] {
    const index = countWhile(this.#pairs, ([from]) => from <= at);
    const [from, to] = this.#pairs[index - 1] ?? [-1, -1];
    const next = this.#pairs[from === at ? index - 1 : index];
    return [at + to - from, next && at + next[1] - next[0]];
  }

  /** The other version's position of the last paired line up to `at`, or -1. */
  previous(at: number): number {
    return this.#pairs[countWhile(this.#pairs, ([from]) => from <= at) - 1]?.[1] ?? -1;
  }

  /** The position in the other version, or for an unpaired line the position at which it would be inserted. */
  nearest(at: number): number {
    const index = countWhile(this.#pairs, ([from]) => from <= at);
    return (
      this.get(at) ??
      Math.max(this.previous(at) + 1, Math.min(this.estimates(at)[0], this.#pairs[index]?.[1] ?? Infinity))
    );
  }
}

export interface Alignment {
  readonly forward: Mapping;
  readonly back: Mapping;
}

export function align(before: readonly Line[], after: readonly Line[]): Alignment {
  const pairs = pairEqual(before, after);
  pairSimilar(before, after, pairs);
  pairInPlace(before, after, pairs);
  return { forward: new Mapping(pairs, positionsOf(before)), back: new Mapping(inverseOf(pairs), positionsOf(after)) };
}

/** Makes these lines of the first version removed, and their partners new. */
export function withoutPairs({ forward, back }: Alignment, lines: readonly number[]): Alignment {
  return { forward: forward.without(lines), back: back.without(lines.flatMap((at) => forward.get(at) ?? [])) };
}

function positionsOf(lines: readonly Line[]): number[] {
  return lines.map(({ at }) => at);
}

function pairEqual(before: readonly Line[], after: readonly Line[]): Map<number, number> {
  const signatures = (lines: readonly Line[]): string[] => lines.map(({ signature }) => signature);
  const end = { at: before.length, to: after.length, removed: 0 };
  const pairs = new Map<number, number>();
  let index = 0;
  for (const { at, to, removed } of [...hunks(signatures(before), signatures(after)), end]) {
    for (; index < at; index += 1) pairs.set(before[index]?.at ?? 0, after[index + to - at]?.at ?? 0);
    index += removed;
  }
  return pairs;
}

/** Adds to `pairs`, the most similar lines first. */
export function pairSimilar(before: readonly Line[], after: readonly Line[], pairs: Map<number, number>): void {
  const taken = new Set(pairs.values());
  const owners = soleOwners(after);
  const candidates = new Map<string, { from: number; to: number; score: number }>();
  for (const [token, line] of soleOwners(before)) {
    const other = owners.get(token);
    if (line === undefined || other === undefined || pairs.has(line.at)) continue;
    const id = `${line.at} ${other.at}`;
    if (!candidates.has(id)) candidates.set(id, { from: line.at, to: other.at, score: similarity(line, other) });
  }
  for (const { from, to, score } of [...candidates.values()].sort((a, b) => b.score - a.score)) {
    if (score < SIMILARITY_MIN || pairs.has(from) || taken.has(to)) continue;
    pairs.set(from, to);
    taken.add(to);
  }
}

/** Between neighbours that kept their distance, a line was overwritten, cleared or filled in. */
function pairInPlace(before: readonly Line[], after: readonly Line[], pairs: Map<number, number>): void {
  const taken = new Set(pairs.values());
  const pair = (from: number, to: number): void => {
    if (pairs.has(from) || taken.has(to)) return;
    pairs.set(from, to);
    taken.add(to);
  };
  const lines = new Map(after.map((line) => [line.at, line]));
  const forward = new Mapping(pairs, positionsOf(before));
  for (const line of before.filter(({ at }) => !pairs.has(at))) {
    const [to, byNext] = forward.estimates(line.at);
    const scoreAt = (at: number): number => (taken.has(at) ? 0 : similarity(line, lines.get(at)));
    const best = byNext !== undefined && scoreAt(byNext) > scoreAt(to) ? byNext : to;
    if (byNext === undefined ? lines.has(to) : byNext === to || scoreAt(best) >= SIMILARITY_MIN) pair(line.at, best);
  }
  const back = new Mapping(inverseOf(pairs), positionsOf(after));
  for (const to of back.unpaired) {
    const [from, byNext] = back.estimates(to);
    if (from === byNext) pair(from, to);
  }
}

/** The line of each token and signature; `undefined` if several lines have it. */
function soleOwners(lines: readonly Line[]): ReadonlyMap<string, Line | undefined> {
  const owners = new Map<string, Line | undefined>();
  for (const line of lines)
    for (const token of [`\0${line.signature}`, ...line.tokens])
      owners.set(token, owners.has(token) ? undefined : line);
  return owners;
}

/** The Sørensen–Dice coefficient. */
function similarity(one: Line, other: Line | undefined): number {
  if (other === undefined) return 0;
  if (one.signature === other.signature) return Infinity;
  const shared = one.tokens.intersection(other.tokens).size;
  return (2 * shared) / (one.tokens.size + other.tokens.size);
}

function inverseOf(pairs: Iterable<Pair>): Pair[] {
  return [...pairs].map(([from, to]) => [to, from]);
}

/** The length of the prefix of a sorted list that satisfies `holds`, by binary search. */
export function countWhile<T>(sorted: readonly T[], holds: (item: T) => boolean): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(sorted[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}
