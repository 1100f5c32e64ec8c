/**
 * Decides whether a key's history may lose the versions that an emptying of the Trash names. The emptying's context
 * covers a deletion, and the versions that the deletion had seen.
 */
import { type CausalContext, covers, difference, intersection } from './causal-context.ts';
import { liveSiblings } from './key-object.ts';
import { distinctWrites } from './replaced-writes.ts';
import { withoutMarks } from './marks.ts';
import type { KeyObject } from './sibling.ts';

/**
 * Whether the key has an edit of the deleted versions that was made without seeing the deletion. The edit needs those
 * versions as its merge base.
 */
export function hasConcurrentEdit(object: KeyObject, emptied: CausalContext): boolean {
  return distinctWrites(object.siblings).some(
    ({ dot, seen, value }) =>
      value !== undefined &&
      !covers(emptied, dot) &&
      withoutMarks(intersection(seen, emptied)).upper.size > 0 &&
      difference(emptied, seen).upper.size > 0,
  );
}

/** Whether a deleted version is still current in this copy, because the deletion has not arrived. */
export function lacksDeletion(object: KeyObject, emptied: CausalContext): boolean {
  return liveSiblings(object).some(({ dot }) => covers(emptied, dot));
}
