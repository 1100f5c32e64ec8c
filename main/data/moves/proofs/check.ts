/**
 * The checks of the five proofs (main/data/moves/README.md). They are pure, and use neither `Acts` nor `Lineage`,
 * because they exist to catch the mistakes of those two.
 */
import type { CausalContext, ReadSibling } from '../../../../p2p/index.ts';
import { isByMember } from '../../../../p2p/write-id.ts';
import { hashOfCanonical, mergeVersionOf } from '../../../base/formats/values.ts';
import { type Content, hasMark, isIn, isLive } from '../../../base/formats/versions.ts';
import { withField } from '../../../shared/fields/record.ts';
import { mergeKindOf } from '../../../shared/merge/versions.ts';
import { arrivalMark, carriedMark } from '../record/marks.ts';
import type { Move } from '../record/move-log.ts';
import { Changes } from './changes.ts';
import { differOnlyInLinks, type Units } from './units.ts';
import type { Node, VersionGraph, Writes } from './version-graph.ts';

/** `unkept`: the proof fails, and a version that the history has dropped might have completed it. */
export type Verdict = 'holds' | 'fails' | 'unkept';

/** The outcome of a merge, or the base from which a later merge will start. */
export type Outcome = { readonly result: Content } | { readonly base: Content };

/** An origin is unknown while an entry of the log is missing. */
export function compareOrigins(a: readonly string[], b: readonly string[]): 'same' | 'different' | 'unknown' {
  if (a.length === 0 || b.length === 0) return 'unknown';
  return a.some((origin) => b.includes(origin)) ? 'same' : 'different';
}

export function hasSameContent(a: Content, b: Content): boolean {
  return isLive(a) && isLive(b) && a.contentType === b.contentType && hashOfCanonical(a) === hashOfCanonical(b);
}

/** Whether a context has the mark of this very version's copy, or of a moved version that has replaced it. */
export function hasMarkOf(context: CausalContext, move: Move, version: ReadSibling): boolean {
  const hasOwnMark = !isIn(move.context, version) || (move.versions.length > 1 && move.versions.includes(version.dot));
  return hasMark(context, hasOwnMark ? carriedMark(move, version) : arrivalMark(move.arrival));
}

/** @param field A field that repeats the record's key, and so counts as a link. */
export function isRelinked(before: Content, after: Content, field?: string): boolean {
  const withoutName = (content: Content): Content =>
    field === undefined || content.value === undefined
      ? content
      : { ...content, value: Buffer.from(withField(Buffer.from(content.value).toString(), field, 'null')) };
  return isLive(after) && differOnlyInLinks(withoutName(before), withoutName(after));
}

export function checkMerged(graph: VersionGraph, [a, b]: readonly [Node, Node], outcome: Outcome): Verdict {
  const content = 'base' in outcome ? outcome.base : outcome.result;
  const changes = new Changes(graph, kindOf([a.content, b.content, content]));
  const [own, ours, theirs] = [content, a.content, b.content].map((one) => changes.unitsOf(one));
  if (!isLive(content) || own === undefined || ours === undefined || theirs === undefined) return 'fails';
  const result = 'base' in outcome ? mergeUnits(own, ours, theirs) : own;
  if (changes.areAllMade(a, b, result) && changes.areAllMade(b, a, result)) return 'holds';
  return graph.hasGaps([a, b]) ? 'unkept' : 'fails';
}

/** @param deletions The writes that the deletions had seen. */
export function checkDeleted(graph: VersionGraph, node: Node, deletions: readonly Writes[]): Verdict {
  const isSeen = graph.repeatsSeen(deletions);
  if (isSeen(node)) return 'holds';
  if (node.kept !== undefined && !isByMember(node.kept)) return 'fails';
  const changes = new Changes(graph, kindOf([graph.contentOf(node)]));
  if (changes.addsNothing(node, graph.nodes.filter(isSeen))) return 'holds';
  return graph.hasGaps([node]) ? 'unkept' : 'fails';
}

function kindOf(contents: readonly (Content | undefined)[]) {
  return mergeKindOf(
    contents.flatMap((content) => (content ? mergeVersionOf({ ...content, dot: '', writeId: '' }) : [])),
  );
}

/** The units that any merge from this base has, whatever a person answers to its questions. */
function mergeUnits(base: Units, ...sides: readonly Units[]): Units {
  const units = new Set([base, ...sides].flatMap((one) => [...one.keys()]));
  return new Map(
    [...units].map((unit) => {
      const count = base.get(unit) ?? 0;
      const changes = sides.map((side) => (side.get(unit) ?? 0) - count);
      return [unit, count + Math.max(0, ...changes) + Math.min(0, ...changes)];
    }),
  );
}
