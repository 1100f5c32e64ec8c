/**
 * Decides whether a key's history may lose the versions that an emptying of the Trash names. The emptying's context
 * covers a deletion, and the versions that the deletion had seen.
 */
import { BIRTH_LOG, MARKS, VACATED } from '../mark-kinds.ts';
import { type CausalContext, covers, difference, intersection } from './causal-context.ts';
import { liveSiblings } from './key-object.ts';
import { distinctWrites } from './replaced-writes.ts';
import { marksIn, withoutMarks } from './marks.ts';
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
      difference(emptied, seen).upper.size > 0 &&
      !isSuccessor(seen, emptied),
  );
}

/**
 * Whether a value's marks show that it took the key after the emptied records were deleted or moved away. Such a value
 * has seen some of their versions, but is another record. main/data/moves/record/marks.ts describes the marks.
 */
function isSuccessor(seen: CausalContext, emptied: CausalContext): boolean {
  const { arrival, deletion, departure, ended } = MARKS;
  const counterOf = (mark: string): number => seen.upper.get(mark) ?? 0;
  const arrivals = marksIn(seen, arrival.prefix).map(([name]) => name);
  // Where creations have no marks, deletions have none either, so `emptied` may not name all its records.
  if (!arrivals.some((name) => name.startsWith(BIRTH_LOG))) return false;
  const open = arrivals
    .map((name) => name.slice(BIRTH_LOG.length))
    .filter((id) => counterOf(ended.prefix + id) % 2 === 0);
  const left = marksIn(seen, departure.prefix).map(([id]) => id);
  const lacksArrival = (stay: string): boolean => stay === '' || left.some((id) => id.startsWith(stay));
  const deletions = marksIn(emptied, deletion.prefix).filter(([stay]) => stay !== VACATED);
  const departures = marksIn(emptied, departure.prefix);
  return (
    open.length > 0 &&
    deletions.length + departures.length > 0 &&
    departures.every(([id]) => left.includes(id)) &&
    deletions.every(([stay, counter]) =>
      lacksArrival(stay) ? counterOf(deletion.prefix + stay) >= counter : !open.some((id) => id.startsWith(stay)),
    )
  );
}

/** Whether a deleted version is still current in this copy, because the deletion has not arrived. */
export function lacksDeletion(object: KeyObject, emptied: CausalContext): boolean {
  return liveSiblings(object).some(({ dot }) => covers(emptied, dot));
}
