/** The deletions that expiry writes. They yield to a concurrent value, so a renewal causes no conflict. */
import { type CausalContext, covers, intersection, only, unionOf } from '../causality/causal-context.ts';
import { withoutMarks } from '../causality/marks.ts';
import { isExpiry, type KeyObject, type StoredSibling } from '../causality/sibling.ts';

/**
 * The overruled expiries that deleted changes which no other sibling has seen. A value without a common ancestor is
 * another record, and does not need those changes.
 * @param visible The siblings that a read returns.
 */
export function unmergedExpiries(
  siblings: readonly StoredSibling[],
  visible: readonly StoredSibling[],
): readonly StoredSibling[] {
  if (!siblings.some(isExpiry)) return [];
  const known = contextOf(siblings.filter((sibling) => !isExpiry(sibling)));
  return siblings.filter(isExpiry).filter(({ seen }) => {
    const deleted = withoutMarks(seen);
    return (
      visible.some((one) => one.value !== undefined && intersection(deleted, one.seen).upper.size > 0) &&
      [...deleted.upper].some(([actor, counter]) => !covers(known, { actor, counter }))
    );
  });
}

/** The part of an object that a reader may replace. A write over an unmerged expiry would drop its changes unseen. */
export function withoutUnmergedExpiries(object: KeyObject, visible: readonly StoredSibling[]): KeyObject {
  const unmerged = unmergedExpiries(object.siblings, visible);
  if (unmerged.length === 0) return object;
  const siblings = object.siblings.filter((sibling) => !unmerged.includes(sibling));
  return { context: contextOf(siblings), siblings };
}

function contextOf(siblings: readonly StoredSibling[]): CausalContext {
  return unionOf(siblings.flatMap(({ seen, dot }) => [seen, only(dot)]));
}
