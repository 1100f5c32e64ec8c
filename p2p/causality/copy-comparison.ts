/**
 * Compares the copies of one key by their version vectors, for display.
 *
 *              x   y
 *     ada      4   ·     concurrent
 *     ben      2   1     concurrent
 *     cleo     2   ·     behind
 *
 * An aged key has thousands of actors, so the vectors list only a few. The states come from the whole contexts.
 */
import type { ActorId, MemberId } from '../types.ts';
import { type CausalContext, difference, includes, unionOf } from './causal-context.ts';
import type { Span } from './dot-span.ts';
import { compareDots, dotName } from './dot.ts';
import { withoutMarks } from './marks.ts';
import type { KeyObject, StoredSibling } from './sibling.ts';

/** As many columns as a person can compare in a table. */
const ACTORS_MAX = 8;

type Vector = readonly { readonly actor: ActorId; readonly counter: number; readonly except?: readonly Span[] }[];

export interface ComparedCopy {
  readonly vector: Vector;
  readonly state: 'current' | 'behind' | 'concurrent';
}

/** `Placement` in `main/contract/data/records.ts` documents the fields. */
export interface Causality {
  readonly actors: readonly { readonly actor: ActorId; readonly writers: readonly MemberId[] }[];
  readonly actorsOmitted: number;
  readonly versions: readonly {
    readonly dot: string;
    readonly writtenBy: MemberId;
    readonly writtenAt: number;
    readonly deleted: boolean;
    readonly seen: Vector;
  }[];
}

/**
 * @param current The siblings that a read of all copies would return.
 * @param earlier Retained versions. An actor id is random, so only versions connect it with a device.
 */
export function compareCopies(
  objects: readonly KeyObject[],
  current: readonly StoredSibling[],
  earlier: readonly StoredSibling[],
): { readonly causality: Causality; readonly copies: ReadonlyMap<KeyObject, ComparedCopy> } {
  const contexts = objects.map(({ context }) => withoutMarks(context));
  const all = unionOf(contexts);
  const known = [...earlier, ...objects.flatMap(({ siblings }) => siblings)].sort(byTime);
  const shown = chooseActors(all, contexts, current, known);
  const compare = (context: CausalContext): ComparedCopy => ({
    vector: vectorOf(context, shown),
    state: stateOf(context, contexts),
  });
  return {
    copies: new Map(objects.map((object) => [object, compare(withoutMarks(object.context))])),
    causality: {
      actors: shown.map((actor) => ({
        actor,
        writers: [...new Set(known.filter(({ dot }) => dot.actor === actor).map(({ writtenBy }) => writtenBy))],
      })),
      actorsOmitted: all.upper.size - shown.length,
      versions: current
        .toSorted(byTime)
        .map(({ dot, writtenBy, writtenAt, value, seen }) => ({
          dot: dotName(dot),
          writtenBy,
          writtenAt,
          deleted: value === undefined,
          seen: vectorOf(seen, shown),
        })),
    },
  };
}

/** Prefers the actors of current siblings, then those in which the copies differ, then those that wrote last. */
function chooseActors(
  all: CausalContext,
  contexts: readonly CausalContext[],
  current: readonly StoredSibling[],
  known: readonly StoredSibling[],
): readonly ActorId[] {
  const actorsOf = (versions: readonly StoredSibling[]): ActorId[] => versions.map(({ dot }) => dot.actor);
  const differing = new Set(contexts.flatMap((context) => [...difference(all, context).upper.keys()]));
  const newestFirst = [...actorsOf(known).reverse(), ...[...all.upper.keys()].sort()];
  const preferred = new Set([
    ...actorsOf(current.toSorted(byTime)),
    ...newestFirst.filter((actor) => differing.has(actor)),
    ...newestFirst,
  ]);
  return [...preferred].filter((actor) => all.upper.has(actor)).slice(0, ACTORS_MAX);
}

function stateOf(context: CausalContext, contexts: readonly CausalContext[]): ComparedCopy['state'] {
  const withMore = contexts.filter((other) => !includes(context, other));
  if (withMore.length === 0) return 'current';
  return withMore.some((other) => includes(other, context)) ? 'behind' : 'concurrent';
}

function vectorOf(context: CausalContext, actors: readonly ActorId[]): Vector {
  return actors.flatMap((actor) => {
    const counter = context.upper.get(actor);
    const except = context.except.filter((range) => range.actor === actor).map(({ from, to }) => ({ from, to }));
    return counter === undefined ? [] : [{ actor, counter, ...(except.length > 0 && { except }) }];
  });
}

function byTime(a: StoredSibling, b: StoredSibling): number {
  return a.writtenAt - b.writtenAt || compareDots(a.dot, b.dot);
}
