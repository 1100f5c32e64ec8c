/**
 * Chooses which absent owners get a hint. A hint is a full copy of the object, so with full replication and twenty
 * laptops offline, every write would be stored twenty times. A few hints suffice to spread a write quickly; the other
 * owners get it by anti-entropy when they return.
 */
import type { MemberId } from '../types.ts';

/** Equal to the default `n`. */
const HINTED_OWNERS_MAX = 3;

/** @param hinted The number of owners that already have a hint for this write. */
export function ownersToHint(missing: readonly MemberId[], hinted = 0): readonly MemberId[] {
  return missing.slice(0, Math.max(0, HINTED_OWNERS_MAX - hinted));
}
