/**
 * Finds the version that made a change, as `git blame` does. A sibling names only the last writer of its side.
 *
 *   base ── Ben: price 13 ── Cleo: count 2      the sibling is Cleo's, and its price is Ben's
 *      └─── Anna: price 12
 */
import { childrenOf, entriesOf, isSameValue, tokenHunks, type ChangePlace, type ValuePath } from './change-places.ts';
import type { Json } from './json-value.ts';
import type { Hunk } from './text-diff.ts';

interface Written {
  readonly dot: string;
  readonly writtenBy: string;
  readonly writtenAt: string | number;
  readonly origin?: string | undefined;
  readonly parents?: readonly string[];
  readonly skipsVersions?: true;
}

interface AuthorshipInit<V> {
  /** The siblings as a read shows them: a copy has the author and time of its original. */
  readonly siblings: readonly V[];
  /** The current and earlier versions as they were written, newest first and with their parents. */
  readonly history: readonly V[];
  /** The parsed JSON, or the text. */
  readonly contentOf: (version: V) => Json | undefined;
  /** Whether the version's writer only copied or merged what others wrote. */
  readonly isCopy: (version: V) => boolean;
}

export interface ChangeSource<V> {
  /** The earliest known version with the change. */
  readonly version: V;
  /** False if that version may have the change from one that is not in the history. */
  readonly isAuthor: boolean;
}

export class Authorship<V extends Written> {
  readonly #init: AuthorshipInit<V>;
  readonly #byDot: ReadonlyMap<string, V>;
  /** The versions that every sibling has seen. */
  readonly #common: ReadonlySet<V>;
  readonly #contents = new Map<V, Json | undefined>();
  readonly #children = new Map<Json | undefined, ReturnType<typeof childrenOf>>();
  readonly #entries = new Map<Json | undefined, ReadonlySet<string>>();
  readonly #hunks = new Map<string, readonly Hunk[]>();

  constructor(init: AuthorshipInit<V>) {
    this.#init = init;
    this.#byDot = new Map(init.history.map((version) => [version.dot, version]));
    const pasts = init.siblings.map((sibling) => this.#withAncestors(this.#originalOf(sibling)));
    this.#common = new Set(init.history.filter((version) => pasts.every((past) => past.has(version))));
  }

  /** The sources of some changes of a sibling, newest first. Empty if the history does not explain them. */
  sourcesOf(sibling: V, places: readonly ChangePlace[]): readonly ChangeSource<V>[] {
    const start = this.#originalOf(sibling);
    const paths = [...new Set(places.map(({ path }) => path))];
    // A read may show a value that no version has, such as a count with later movements.
    if (start === undefined || !paths.every((path) => this.#agree(sibling, start, path))) return [];
    const exact = places.flatMap((place) => this.#trace(start, place));
    const found = new Set(exact.length > 0 ? exact : paths.flatMap((path) => this.#editsOfOneWriter(start, path)));
    return this.#init.history
      .filter((version) => found.has(version))
      .map((version) => ({ version, isAuthor: version.skipsVersions !== true && !this.#init.isCopy(version) }));
  }

  #trace(start: V, place: ChangePlace): readonly V[] {
    const { path } = place;
    switch (place.is) {
      case 'value':
        return this.#firstWith(start, 0, (version, parent) => (this.#agree(version, parent, path) ? 0 : undefined));
      case 'entry': {
        const has = (version: V): boolean =>
          cached(this.#entries, this.#valueAt(version, path), entriesOf).has(place.entry);
        return this.#firstWith(start, 0, (version, parent) => (has(version) === has(parent) ? 0 : undefined));
      }
      case 'token':
        return this.#firstWith(start, place.at, (version, parent, at) => {
          const hunk = this.#diff(parent, version, path).findLast(({ to }) => to <= at);
          if (hunk === undefined) return at;
          return at < hunk.to + hunk.added ? undefined : at + shiftAfter(hunk);
        });
      case 'removal':
        return this.#removers(start, place);
      case 'somewhere':
        return [];
    }
  }

  /** @param inParent The change's position in a parent; `undefined` if the parent lacks the change. */
  #firstWith(start: V, position: number, inParent: (version: V, parent: V, at: number) => number | undefined): V[] {
    const found: V[] = [];
    const reached = new Map([[start, position]]);
    for (const [version, at] of reached) {
      const parents = this.#parentsOf(version);
      const holders = parents.flatMap((parent) => {
        const before = inParent(version, parent, at);
        return before === undefined ? [] : [{ parent, before }];
      });
      const own = holders.filter(({ parent }) => !this.#common.has(parent));
      for (const { parent, before } of own) reached.set(parent, before);
      // Choosing among versions that every side has seen is a change too.
      if (holders.length === 0 || (own.length === 0 && holders.length < parents.length)) found.push(version);
    }
    return found;
  }

  /** Follows a range of tokens back to the base. The range grows at each version that removed text from it. */
  #removers(start: V, place: Extract<ChangePlace, { is: 'removal' }>): readonly V[] {
    const finalSize = place.to - place.from;
    let found: V[] = [];
    const reached = new Map([[start, { from: place.from, to: place.to }]]);
    for (const [version, { from, to }] of reached) {
      if (this.#common.has(version)) return found;
      const [step] = this.#parentsOf(version)
        .map((parent) => ({ parent, ...rangeBefore(this.#diff(parent, version, place.path), from, to) }))
        .sort((a, b) => a.to - a.from - (b.to - b.from));
      if (step === undefined) break;
      // The text was already gone, so later versions removed only what they had added.
      if (step.to - step.from <= finalSize) found = [];
      else if (step.hasRemoval) found.push(version);
      reached.set(step.parent, step);
    }
    return [];
  }

  /** The versions of a side that changed a value, if one device wrote them all. */
  #editsOfOneWriter(start: V, path: ValuePath): readonly V[] {
    const edits = [...this.#withAncestors(start)].filter(
      (version) =>
        !this.#common.has(version) && !this.#parentsOf(version).some((parent) => this.#agree(version, parent, path)),
    );
    return new Set(edits.map(({ writtenBy }) => writtenBy)).size === 1 ? edits : [];
  }

  /** The sibling in the history, or the version that an undo or a move has copied. */
  #originalOf(sibling: V): V | undefined {
    const { history, isCopy } = this.#init;
    const stored = this.#byDot.get(sibling.dot);
    if (stored === undefined || !isCopy(stored)) return stored;
    // Each undo dates a row one millisecond later.
    const isOriginal = (one: V): boolean =>
      !isCopy(one) &&
      one.writtenBy === sibling.writtenBy &&
      new Date(one.writtenAt) <= new Date(sibling.writtenAt) &&
      this.#agree(one, stored, []);
    return history.find(isOriginal) ?? stored;
  }

  /** A history may name who undid the merge as a restored version's writer. Then only its content shows the original. */
  #restoredFrom(restored: V): V | undefined {
    const original = this.#originalOf(restored);
    if (original !== restored) return original;
    const { history, isCopy } = this.#init;
    const equal = history
      .slice(history.indexOf(restored))
      .filter((one) => !isCopy(one) && this.#agree(one, restored, []));
    return equal.length === 1 ? equal[0] : restored;
  }

  #withAncestors(version: V | undefined): ReadonlySet<V> {
    const all = new Set(version === undefined ? [] : [version]);
    for (const one of all) for (const parent of this.#parentsOf(one)) all.add(parent);
    return all;
  }

  #parentsOf(version: V): readonly V[] {
    const isRestored = (one: V): boolean => one.origin === 'apart' && this.#init.isCopy(one);
    // A restored version has seen the undone merge, but has nothing from it.
    if (isRestored(version)) return [];
    return (version.parents ?? [])
      .map((dot) => this.#byDot.get(dot))
      .map((parent) =>
        version.origin === 'apart' && parent && isRestored(parent) ? this.#restoredFrom(parent) : parent,
      )
      .filter((parent) => parent !== undefined);
  }

  #agree(a: V, b: V, path: ValuePath): boolean {
    return isSameValue(this.#valueAt(a, path), this.#valueAt(b, path));
  }

  #valueAt(version: V, path: ValuePath): Json | undefined {
    let value = cached(this.#contents, version, this.#init.contentOf);
    for (const name of path) value = cached(this.#children, value, childrenOf)?.get(name);
    return value;
  }

  #diff(parent: V, version: V, path: ValuePath): readonly Hunk[] {
    const textOf = (one: V): string => {
      const value = this.#valueAt(one, path);
      return typeof value === 'string' ? value : '';
    };
    return cached(this.#hunks, JSON.stringify([parent.dot, version.dot, path]), () =>
      tokenHunks(textOf(parent), textOf(version)),
    );
  }
}

/** Maps a range to the earlier text. It includes what was removed at its ends. */
function rangeBefore(
  all: readonly Hunk[],
  from: number,
  to: number,
): { from: number; to: number; hasRemoval: boolean } {
  const first = all.findLast((hunk) => hunk.to < from);
  const last = all.findLast((hunk) => hunk.to < to || (hunk.to === to && hunk.added === 0));
  return {
    from: first === undefined ? from : from < first.to + first.added ? first.at : from + shiftAfter(first),
    to: last === undefined ? to : Math.max(to, last.to + last.added) + shiftAfter(last),
    hasRemoval: all.some((hunk) => hunk.added === 0 && hunk.to >= from && hunk.to <= to),
  };
}

function shiftAfter({ at, removed, to, added }: Hunk): number {
  return at + removed - to - added;
}

function cached<K, T>(cache: Map<K, T>, key: K, compute: (key: K) => T): T {
  const value = cache.get(key) ?? compute(key);
  cache.set(key, value);
  return value;
}
