/**
 * Traces a chain of link rewrites to the version that it began with, without the history. The first rewrite's id is a
 * hash of that version's dot. The second one stores the dot in a mark, which the later ones inherit. The mark is named
 * after the last change, so it no longer applies once somebody edits the note.
 */
import { type CausalContext, type Dot, dotName, EMPTY_CONTEXT } from '../../../../p2p/index.ts';
import { type ReadSibling, withoutMarks } from '../../../../p2p/index.ts';
import { writeKind } from '../../../../p2p/write-id.ts';
import { hasBackupImportMark, rewrittenCounterIn, rewrittenMark } from './marks.ts';
import { lastChangeOf } from './move-log.ts';
import { isWrittenBy } from '../moving/writes.ts';

/** The mark of a link rewrite that replaces `version`. Empty unless it is the second of a chain. */
export function marksToRewrite(version: ReadSibling): CausalContext {
  if (writeKind(version) !== 'relink' || rewrittenDotOf(version) !== undefined) return EMPTY_CONTEXT;
  const first = latestDots(version).find((dot) => isWrittenBy(version, 'relink', [dotName(dot)]));
  return first === undefined ? EMPTY_CONTEXT : rewrittenMark(lastChangeOf(version), first);
}

/** The version from which this one differs only in rewritten links, if a mark names it. */
export function rewrittenDotOf(version: ReadSibling): Dot | undefined {
  // A version from a backup keeps its last change, although importing it is an act.
  if (writeKind(version) !== 'relink' || hasBackupImportMark(version.past)) return undefined;
  const lastChange = lastChangeOf(version);
  return latestDots(version)
    .map(({ actor }) => ({ actor, counter: rewrittenCounterIn(version.past, lastChange, actor) }))
    .find(({ counter }) => counter > 0);
}

function latestDots({ past }: ReadSibling): readonly Dot[] {
  return [...withoutMarks(past).upper].map(([actor, counter]) => ({ actor, counter }));
}
