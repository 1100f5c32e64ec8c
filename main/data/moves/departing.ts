import type { Located } from './locate.ts';

/** Prefix of the write id of a deletion that moves its record to another team. */
export const DEPARTING = 'departing-';

/** Also recognizes the deletion where it has no marks: below level 2, and in buckets that do not merge automatically. */
export function hasDeparted(found: Located): boolean {
  if (found.state !== 'deleted') return found.state === 'departed';
  return found.siblings.some(({ writeId }) => writeId.startsWith(DEPARTING));
}
