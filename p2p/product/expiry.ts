/** The deletions that expiry writes. They yield to a concurrent value, so a renewal causes no conflict. */
import { type CausalContext, covers, intersection, only, unionOf } from '../causality/causal-context.ts';
import { markEntries, withoutMarks } from '../causality/marks.ts';
import { isExpiry, type KeyObject, type StoredSibling } from '../causality/sibling.ts';
import { MARKS } from '../mark-kinds.ts';
import { isByMember } from '../write-id.ts';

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
      visible.some((one) => one.value !== undefined && sharesAncestor(one, seen)) &&
      [...deleted.upper].some(([actor, counter]) => !covers(known, { actor, counter }))
    );
  });
}

/**
 * A saved file can continue a version at the record's earlier key, and then shares only the arrival mark with the
 * expiry. A move's repeated copy has that mark too, but does not renew the record.
 */
function sharesAncestor(value: StoredSibling, deleted: CausalContext): boolean {
  const shared = intersection(deleted, value.seen);
  if (withoutMarks(shared).upper.size > 0) return true;
  return !isByMember(value) && markEntries(shared).some(([actor]) => actor.startsWith(MARKS.arrival.prefix));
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
