/**
 * A causal context: the exact set of writes to one key that have been seen.
 *
 * A plain version vector can only express "all writes of actor a up to n". The context returned for a write must cover
 * the client's context plus the new write. It must not cover a sibling that the client never saw, nor writes that only
 * such a sibling replaced, even if their counters are lower. A context is therefore a version vector with exceptions:
 *
 *     upper { a: 8 }, except { (a, 4..5) }   =   every write of a up to 8, but not (a,4) and (a,5)
 *
 *     counter   1  2  3  4  5  6  7  8  9
 *     a         ●  ●  ●  ○  ○  ●  ●  ●  ·        ● seen   ○ exception   · not seen
 *
 * Sources: Malkhi and Terry, "Concise Version Vectors in WinFS" (2005), section 4, for exceptions; Almeida et al.,
 * "Scalable and Accurate Causality Tracking for Eventually Consistent Stores" (2014), section 5, for dots.
 *
 * Invariants: `except` is sorted by actor and counter. Its ranges lie below their actor's upper bound and neither
 * overlap nor touch, so each set of writes has one canonical form. Union and difference are the set operations. An
 * actor's counters may have gaps: an upper bound implies nothing about counters that were never used for this key.
 */
import type { ActorId, Dot } from '../types.ts';
import type { Span } from './dot-span.ts';
import { differenceOfSpans, overlapOfSpans, unionOfSpans } from './dot-span.ts';
import { changedEntries, SharedVector, withEntries } from './shared-vector.ts';
import { append } from '../maps.ts';

/** A range of consecutive counters of one actor. */
export interface DotRange extends Span {
  readonly actor: ActorId;
}

export interface CausalContext {
  readonly upper: ReadonlyMap<ActorId, number>;
  readonly except: readonly DotRange[];
}

export const EMPTY_CONTEXT: CausalContext = { upper: new Map(), except: [] };

export function covers(context: CausalContext, dot: Dot): boolean {
  if (dot.counter > (context.upper.get(dot.actor) ?? 0)) return false;
  if (context.except.length === 0) return true;
  return !context.except.some(({ actor, from, to }) => actor === dot.actor && from <= dot.counter && dot.counter <= to);
}

export function union(a: CausalContext, b: CausalContext): CausalContext {
  if (a.except.length > 0 || b.except.length > 0 || isShared(a) || isShared(b)) return unionOf([a, b]);
  const upper = new Map(a.upper);
  for (const [actor, counter] of b.upper) {
    if (counter > (upper.get(actor) ?? 0)) upper.set(actor, counter);
  }
  return { upper, except: [] };
}

/** Unites many contexts in a single pass; there may be a thousand. */
export function unionOf(contexts: readonly CausalContext[]): CausalContext {
  if (contexts.some(isShared)) return overStem(contexts, unionOf, () => true);
  return canonical([...allSpans(contexts)].map(([actor, spans]) => [actor, unionOfSpans(spans)]));
}

/** The writes covered by at least two of the contexts, computed in a single pass. */
export function seenTwice(contexts: readonly CausalContext[]): CausalContext {
  if (contexts.some(isShared)) return overStem(contexts, seenTwice, (sharing) => sharing.length > 1);
  return canonical([...allSpans(contexts)].map(([actor, spans]) => [actor, overlapOfSpans(spans)]));
}

/** The writes covered by `context` but not by `subtrahend`. */
export function difference(context: CausalContext, subtrahend: CausalContext): CausalContext {
  if (isShared(context) || isShared(subtrahend))
    return overStem(
      [context, subtrahend],
      ([a = context, b = subtrahend]) => difference(a, b),
      (sharing) => !sharing.includes(subtrahend),
    );
  const removed = new Map(spansByActor(subtrahend));
  return canonical(
    spansByActor(context).map(([actor, spans]) => [actor, differenceOfSpans(spans, removed.get(actor) ?? [])]),
  );
}

/** The writes covered by both contexts. */
export function intersection(a: CausalContext, b: CausalContext): CausalContext {
  return difference(a, difference(a, b));
}

/** A context that covers exactly one write. */
export function only({ actor, counter }: Dot): CausalContext {
  return canonical([[actor, [{ from: counter, to: counter }]]]);
}

/** Restricts the context to the dot's actor, and to counters up to the dot's. */
export function upTo({ upper, except }: CausalContext, { actor, counter }: Dot): CausalContext {
  const to = Math.min(counter, upper.get(actor) ?? 0);
  return canonical([
    [
      actor,
      differenceOfSpans(
        [{ from: 1, to }],
        except.filter((range) => range.actor === actor),
      ),
    ],
  ]);
}

/** Adds a new write to `context`. The caller must know all of that actor's writes to the key. */
export function withWrite(context: CausalContext, { actor, counter }: Dot): CausalContext {
  const before = context.upper.get(actor) ?? 0;
  if (counter > before) return { upper: withEntries(context.upper, [[actor, counter]]), except: context.except };
  return union(context, only({ actor, counter }));
}

/** By actor, then counter: the canonical order of exceptions. */
export function compareRanges(a: DotRange, b: DotRange): number {
  if (a.actor !== b.actor) return a.actor < b.actor ? -1 : 1;
  return a.from - b.from;
}

/** Entries of the version vector, in canonical order. */
export function upperEntries(context: CausalContext): readonly (readonly [ActorId, number])[] {
  const entries = [...context.upper];
  return entries.length < 2 ? entries : entries.sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Whether `context` covers every write of `part`. */
export function includes(context: CausalContext, part: CausalContext): boolean {
  return difference(part, context).upper.size === 0;
}

export function contextsEqual(a: CausalContext, b: CausalContext): boolean {
  if (a.upper.size !== b.upper.size || a.except.length !== b.except.length) return false;
  if (changedEntries(a.upper, b.upper).size > 0) return false;
  return a.except.every(({ actor, from, to }, index) => {
    const other = b.except[index];
    return other?.actor === actor && other.from === from && other.to === to;
  });
}

function isShared(context: CausalContext): context is CausalContext & { readonly upper: SharedVector } {
  return context.upper instanceof SharedVector;
}

/**
 * Runs a set operation only on the actors that some context has changed. Of each other actor, a context has either the
 * stem's entry or none.
 * @param keepsStem Whether the result has a write that exactly these contexts have.
 */
function overStem(
  contexts: readonly CausalContext[],
  operate: (contexts: readonly CausalContext[]) => CausalContext,
  keepsStem: (sharing: readonly CausalContext[]) => boolean,
): CausalContext {
  const stem = contexts.find(isShared)?.upper.stem;
  const sharing = contexts.filter(isShared).filter(({ upper }) => upper.stem === stem);
  const changed = new Set<ActorId>();
  for (const { upper, except } of contexts) {
    for (const actor of (upper instanceof SharedVector && upper.stem === stem ? upper.changes : upper).keys())
      changed.add(actor);
    for (const { actor } of except) changed.add(actor);
  }
  const entriesOf = ({ upper }: CausalContext) => [...changed].map((actor) => [actor, upper.get(actor) ?? 0] as const);
  const result = operate(
    contexts.map((one) => (isShared(one) ? { ...one, upper: withEntries(EMPTY_CONTEXT.upper, entriesOf(one)) } : one)),
  );
  return stem !== undefined && keepsStem(sharing)
    ? { ...result, upper: new SharedVector(stem, entriesOf(result)) }
    : result;
}

type SpansOfActor = readonly [ActorId, readonly Span[]];

function spansByActor({ upper, except }: CausalContext): readonly SpansOfActor[] {
  const holes = new Map<ActorId, Span[]>();
  for (const range of except) append(holes, range.actor, range);
  return [...upper].map(([actor, to]) => [actor, differenceOfSpans([{ from: 1, to }], holes.get(actor) ?? [])]);
}

function allSpans(contexts: readonly CausalContext[]): ReadonlyMap<ActorId, readonly Span[]> {
  const all = new Map<ActorId, Span[]>();
  for (const [actor, spans] of contexts.flatMap(spansByActor)) for (const span of spans) append(all, actor, span);
  return all;
}

function canonical(seen: readonly SpansOfActor[]): CausalContext {
  const upper = new Map<ActorId, number>();
  const except: DotRange[] = [];
  for (const [actor, spans] of seen) {
    const to = spans.at(-1)?.to;
    if (to === undefined) continue;
    upper.set(actor, to);
    except.push(...differenceOfSpans([{ from: 1, to }], spans).map((span) => ({ actor, ...span })));
  }
  return { upper, except: except.sort(compareRanges) };
}
