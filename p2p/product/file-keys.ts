import type { KeySummary } from '../ports.ts';

/** The content types of notes, checklists and records, for which `isFile` in `main/shared/content-type.ts` is false. */
const TEXT_TYPE = /^\s*(?:application\/json|text\/markdown|text\/plain|[^;]*\+json)\s*(?:;|$)/i;

/** True for all keys with siblings, because a summary has only the type of the newest one. */
export function mayHoldFile({ live, siblings, contentType }: KeySummary): boolean {
  return live > 0 && (siblings > 1 || !TEXT_TYPE.test(contentType));
}
