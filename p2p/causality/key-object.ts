/**
 * The object stored under a key: a causal context and siblings, each with its own dot. This is a dotted version vector
 * set as in Riak's `dvvset.erl`, with explicit dots as in an observed-remove set.
 *
 *     merge keeps a sibling if both sides have it, or if the other side's context does not cover it
 *
 *       A: context {x:2}  siblings x2          B: context {x:1, y:1}  siblings x1, y1
 *       x2: B has not seen it  → kept          x1: A has seen it and dropped it → dropped
 *       y1: A has not seen it  → kept          A ⊔ B: context {x:2, y:1}, siblings x2, y1
 *
 * Invariants: the context covers every sibling's dot; siblings are unique and sorted by dot; a dot identifies one write
 * forever, so equal clocks imply equal objects. A deletion is a sibling without a value. `merge` is commutative,
 * associative and idempotent.
 *
 * Last-writer-wins buckets store and merge objects the same way: a merge drops only what a write has replaced. A
 * bucket's setting can therefore change freely while members are offline. The setting has two effects: a write replaces
 * everything its coordinator stores (`writeLatest`), and a read returns only the latest sibling (`latestOnly`).
 */
import type { Dot } from '../types.ts';
import type { CausalContext, DotRange } from './causal-context.ts';
import { covers, difference, EMPTY_CONTEXT, only, union, unionOf, upTo, withWrite } from './causal-context.ts';
import { compareDots, sameDot } from './dot.ts';
import { withoutMarks } from './marks.ts';
import { distinctWrites, replacedBy, withoutAbandoned } from './replaced-writes.ts';
import type { KeyObject, NewSibling, ReplacedWrite, StoredSibling } from './sibling.ts';
import { withoutOverruledExpiries } from './sibling.ts';
import { isLater } from './stamp.ts';

export const EMPTY_OBJECT: KeyObject = { context: EMPTY_CONTEXT, siblings: [] };

/**
 * The result has a sibling whenever either input has one. No sequence of writes can make each side drop the other's
 * siblings, but early development versions left such states when a bucket changed its resolution while a member was
 * offline. The latest sibling is kept in that case.
 */
export function merge(a: KeyObject, b: KeyObject): KeyObject {
  const siblings = [
    ...a.siblings.filter((sibling) => holdsDot(b, sibling.dot) || !covers(b.context, sibling.dot)),
    ...b.siblings.filter((sibling) => !holdsDot(a, sibling.dot) && !covers(a.context, sibling.dot)),
  ];
  const context = union(a.context, b.context);
  if (siblings.length > 0) return { context, siblings: inOrder(siblings) };
  return { context, siblings: lastOf([...a.siblings, ...b.siblings]) };
}

export interface WriteOptions {
  /**
   * The context recorded in the new sibling, if it is smaller than the context being replaced. An imported sibling, for
   * example, replaces what the whole backup had seen.
   */
  readonly writerSaw?: CausalContext;
  /** Covered writes listed in the client's token, which this replica may never have stored. */
  readonly tokenWrites?: readonly ReplacedWrite[];
}

export interface Written {
  readonly object: KeyObject;
  /** The context to return to the client: its own context plus the new write. */
  readonly context: CausalContext;
  readonly replaced: readonly StoredSibling[];
}

/** Applies a write on its coordinator: replaces exactly the siblings that `seen` covers, and adds one sibling. */
export function applyWrite(
  object: KeyObject,
  seen: CausalContext,
  sibling: NewSibling,
  { writerSaw = seen, tokenWrites }: WriteOptions = {},
): Written {
  const replaced = object.siblings.filter(({ dot }) => covers(seen, dot));
  const unseen = object.siblings.filter(({ dot }) => !covers(seen, dot));
  const remembered = replacedBy(replaced, tokenWrites);
  const added: StoredSibling = { ...sibling, seen: writerSaw, ...(remembered && { replaced: remembered }) };
  const written = {
    context: withWrite(union(object.context, seen), sibling.dot),
    siblings: inOrder([...unseen, added]),
  };
  return { object: written, context: replyContext(written, seen, sibling.dot), replaced };
}

/**
 * The context returned for a write: the client's context plus the new dot.
 *
 * To avoid a long list of exceptions, it also covers the actor's earlier writes, except for unseen siblings and the
 * writes that those siblings replaced. Such a sibling may exist on one disk only. If that disk is lost, the client's
 * next write must not replace versions that only the lost sibling had superseded.
 */
export function replyContext({ context, siblings }: KeyObject, seen: CausalContext, dot: Dot): CausalContext {
  const unseen = siblings.filter((sibling) => !sameDot(sibling.dot, dot) && !covers(seen, sibling.dot));
  // Common case: the client has seen every other sibling.
  if (unseen.length === 0 && context.except.length === 0 && covers(context, dot))
    return union(seen, { upper: new Map([[dot.actor, dot.counter]]), except: [] });
  const unseenContext = unionOf(unseen.flatMap((sibling) => [upTo(sibling.seen, dot), only(sibling.dot)]));
  const known = difference(upTo(context, dot), unseenContext);
  return union(seen, covers(known, dot) ? known : union(known, only(dot)));
}

/**
 * Closes the gaps in the contexts of some of the object's siblings that exclude no write.
 *
 * An actor's counters serve all keys, so a write that replaces one version by its dot leaves a gap below that dot. The
 * gaps would add up with each such write. A gap is closed if the key's context covers it, and no sibling is or has
 * seen a write in it. The gaps of marks have a meaning, and stay.
 */
export function compacted({ context, siblings }: KeyObject, some: readonly StoredSibling[]): readonly StoredSibling[] {
  if (some.every(({ seen }) => seen.except.length === 0)) return some;
  const unused = difference(withoutMarks(context), unionOf(siblings.flatMap(({ seen, dot }) => [seen, only(dot)])));
  const isNeeded = ({ actor, from, to }: DotRange): boolean => {
    const used = firstFrom(unused.except, { actor, counter: from }, (one) => ({ actor: one.actor, counter: one.to }));
    return to > (unused.upper.get(actor) ?? 0) || (used?.actor === actor && used.from <= to);
  };
  return some.map((sibling) => {
    const { upper, except } = sibling.seen;
    return except.length === 0 ? sibling : { ...sibling, seen: { upper, except: except.filter(isNeeded) } };
  });
}

/**
 * Applies a write in a last-writer-wins bucket: replaces every earlier sibling on the coordinator. A new write is
 * stamped above all of them; an imported write keeps its old stamp and leaves later siblings in place.
 */
export function writeLatest(
  object: KeyObject,
  seen: CausalContext,
  sibling: NewSibling,
  options: WriteOptions = {},
): Written {
  const later = object.siblings.filter((other) => isLater(other, sibling)).map(({ dot }) => only(dot));
  const known = union(object.context, seen);
  const written = applyWrite(object, later.length === 0 ? known : difference(known, unionOf(later)), sibling, {
    writerSaw: seen,
    ...options,
  });
  return { ...written, context: replyContext(written.object, seen, sibling.dot) };
}

/** Siblings of `before` that `after` no longer has. */
export function superseded(before: KeyObject, after: KeyObject): readonly StoredSibling[] {
  return before.siblings.filter(({ dot }) => !holdsDot(after, dot));
}

/** Keeps only the latest sibling by (stamp, dot), for last-writer-wins reads. Every replica picks the same one. */
export function latestOnly(object: KeyObject): KeyObject {
  const { context, siblings } = object;
  if (siblings.length < 2) return object;
  return { context, siblings: lastOf(withoutOverruledExpiries(withoutAbandoned(siblings, [context]))) };
}

/**
 * The values that a read returns, without duplicates of a write and late retries of a replaced one. Derive from these
 * whatever users see.
 */
export function shownValues({ siblings }: KeyObject): readonly StoredSibling[] {
  return distinctWrites(siblings).filter(({ value }) => value !== undefined);
}

/** Whether a read would return a value. */
export function hasLiveValue(object: KeyObject): boolean {
  return shownValues(object).length > 0;
}

/** The stored values, including those that a read hides (`shownValues`). */
export function liveSiblings(object: KeyObject): readonly StoredSibling[] {
  return object.siblings.filter(({ value }) => value !== undefined);
}

/** Whether any earlier version of this key has been replaced. */
export function hasHistory({ context, siblings }: KeyObject): boolean {
  if (siblings.some(({ seen }) => withoutMarks(seen).upper.size > 0)) return true;
  for (const [actor, counter] of withoutMarks(context).upper)
    if (!siblings.some(({ dot }) => dot.actor === actor && dot.counter === counter)) return true;
  return false;
}

export function holdsDot(object: KeyObject, dot: Dot): boolean {
  const found = firstFrom(object.siblings, dot, (sibling) => sibling.dot);
  return found !== undefined && sameDot(found.dot, dot);
}

/** Finds the first item whose dot is not below `dot`, by binary search. */
function firstFrom<T>(sorted: readonly T[], dot: Dot, dotOf: (item: T) => Dot): T | undefined {
  let low = 0;
  for (let high = sorted.length; low < high;) {
    const middle = (low + high) >>> 1;
    const item = sorted[middle];
    if (item !== undefined && compareDots(dotOf(item), dot) < 0) low = middle + 1;
    else high = middle;
  }
  return sorted[low];
}

function lastOf([first, ...others]: readonly StoredSibling[]): readonly StoredSibling[] {
  return first === undefined ? [] : [others.reduce((latest, next) => (isLater(next, latest) ? next : latest), first)];
}

function inOrder(siblings: StoredSibling[]): readonly StoredSibling[] {
  return siblings.length < 2 ? siblings : siblings.sort((a, b) => compareDots(a.dot, b.dot));
}
