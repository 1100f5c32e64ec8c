/**
 * The version vector of an aged key. It has an entry for each boot that wrote the key, and all contexts of the key agree
 * on nearly all of them. They therefore share one decoded copy, the *stem*, and hold only their differences. Set
 * operations then take time for those differences alone. Sharing changes neither the meaning nor the encoding.
 */
import type { ActorId } from '../types.ts';

export type Vector = ReadonlyMap<ActorId, number>;

/** Has no marks, so that a search for marks can skip it. */
export interface Stem {
  readonly entries: Vector;
  /** In canonical order. */
  readonly actors: readonly ActorId[];
  /** The encoded entries. */
  readonly bytes: Uint8Array;
  /** The start of each entry in `bytes`, and the end of the last. */
  readonly offsets: readonly number[];
}

/** The stem's entries from `from` up to `to`, and then the changed entry of `actor`. */
interface Run {
  readonly from: number;
  readonly to: number;
  readonly actor: ActorId | undefined;
}

export class SharedVector implements Vector {
  readonly stem: Stem;
  /** The entries that differ from the stem. The counter 0 removes one. */
  readonly changes: Vector;
  readonly size: number;

  constructor(stem: Stem, changes: Iterable<readonly [ActorId, number]>) {
    const own = new Map(changes);
    let { size } = stem.entries;
    for (const [actor, counter] of own) {
      const shared = stem.entries.get(actor) ?? 0;
      if (counter === shared) own.delete(actor);
      size += Math.sign(counter) - Math.sign(shared);
    }
    this.stem = stem;
    this.changes = own;
    this.size = size;
  }

  get(actor: ActorId): number | undefined {
    const counter = this.changes.get(actor) ?? this.stem.entries.get(actor);
    return counter === 0 ? undefined : counter;
  }

  has(actor: ActorId): boolean {
    return this.get(actor) !== undefined;
  }

  /** Divides the vector into runs, in canonical order. */
  runs(): readonly Run[] {
    const { actors } = this.stem;
    const runs: Run[] = [];
    let from = 0;
    for (const actor of [...this.changes.keys()].sort()) {
      const to = lowerBoundIndex(actors, actor);
      runs.push({ from, to, actor: this.has(actor) ? actor : undefined });
      from = actors[to] === actor ? to + 1 : to;
    }
    return [...runs, { from, to: actors.length, actor: undefined }];
  }

  *entries(): MapIterator<[ActorId, number]> {
    for (const actor of sortedActors(this)) yield [actor, this.get(actor) ?? 0];
  }

  keys(): MapIterator<ActorId> {
    return sortedActors(this).values();
  }

  *values(): MapIterator<number> {
    for (const [, counter] of this) yield counter;
  }

  forEach(visit: (counter: number, actor: ActorId, vector: Vector) => void): void {
    for (const [actor, counter] of this) visit(counter, actor, this);
  }

  [Symbol.iterator](): MapIterator<[ActorId, number]> {
    return this.entries();
  }

  toJSON(): readonly (readonly [ActorId, number])[] {
    return [...this];
  }
}

export function sortedActors(vector: Vector): readonly ActorId[] {
  if (!(vector instanceof SharedVector)) return [...vector.keys()].sort();
  const actors: ActorId[] = [];
  for (const { from, to, actor } of vector.runs()) {
    for (let index = from; index < to; index += 1) actors.push(vector.stem.actors[index] ?? '');
    if (actor !== undefined) actors.push(actor);
  }
  return actors;
}

/** Sets these entries. The counter 0 removes one. */
export function withEntries(vector: Vector, entries: Iterable<readonly [ActorId, number]>): Vector {
  if (vector instanceof SharedVector) return new SharedVector(vector.stem, [...vector.changes, ...entries]);
  const changed = new Map(vector);
  for (const [actor, counter] of entries)
    if (counter === 0) changed.delete(actor);
    else changed.set(actor, counter);
  return changed;
}

/** The entries that `withEntries` needs to turn `from` into `to`. */
export function changedEntries(from: Vector, to: Vector): Vector {
  const isShared = from instanceof SharedVector && to instanceof SharedVector && from.stem === to.stem;
  const changed = new Map<ActorId, number>();
  for (const side of isShared ? [from.changes, to.changes] : [from, to])
    for (const actor of side.keys()) if (from.get(actor) !== to.get(actor)) changed.set(actor, to.get(actor) ?? 0);
  return changed;
}

/** The number of items below `item`. */
export function lowerBoundIndex<T>(sorted: readonly T[], item: T): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sorted[middle] as T) < item) low = middle + 1;
    else high = middle;
  }
  return low;
}
