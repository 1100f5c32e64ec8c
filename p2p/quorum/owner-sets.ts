/** Keys with the same set of owners can share a tally, whatever the order of their preference lists. */
import type { MemberId } from '../types.ts';

const names = new WeakMap<readonly MemberId[], string>();

/** The sorted members, as one string. */
export function ownerSetName(primaries: readonly MemberId[]): string {
  let name = names.get(primaries);
  if (name === undefined) names.set(primaries, (name = primaries.toSorted().join()));
  return name;
}
