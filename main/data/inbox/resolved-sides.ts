/**
 * Finds the siblings that a write resolves. A typist may have replaced one of them since the resolver's read:
 *
 *     base ─┬─ A ─────┬─ resolution
 *           └─ B ─┬───┘
 *                 └─ B'      stays, and loses what the resolution has changed in B
 */
import { type CausalContext, covers, difference, intersection, isExpiry, withoutMarks } from '../../../p2p/index.ts';
import type { EarlierVersion, HistoryOutcome, ReadOutcome, ReadSibling } from '../../../p2p/index.ts';
import { mergeVersionOf } from '../../base/formats/values.ts';
import { covering, dotOf, isDeparture, isLive } from '../../base/formats/versions.ts';
import type { ColumnSpec } from '../../contract/index.ts';
import { mergePreferring } from '../../shared/merge/auto-merge.ts';
import type { Content } from './addressees.ts';

export interface Resolution {
  readonly read: ReadOutcome;
  readonly readHistory: () => Promise<Pick<HistoryOutcome, 'siblings' | 'versions'>>;
  readonly result: Content;
  readonly seen: CausalContext;
  readonly columns: readonly ColumnSpec[];
}

interface Side {
  readonly sibling: ReadSibling;
  /** The content that takes the sibling's place. */
  readonly result: Content;
}

/** Empty if the write continues only one version. */
export async function resolvedSides(resolution: Resolution): Promise<readonly Side[]> {
  const { read, readHistory, result, seen, columns } = resolution;
  const siblings = read.siblings.filter((one) => !isDeparture(one) && !isExpiry(one));
  const replaced = siblings.filter((one) => isCovered(one, seen));
  const beyond = withoutMarks(difference(seen, covering(replaced)));
  // This spares a typist's saves the history.
  const crossing = siblings.filter(({ past }) => intersection(beyond, past).upper.size > 0);
  const earlier = crossing.length === 0 ? [] : (await readHistory()).versions;
  const known = [...replaced, ...earlier.filter((one) => isCovered(one, seen))];
  const shown = known.filter((one) => !known.some((later) => later !== one && isCovered(one, later.past)));
  const sides = [
    ...replaced.map((sibling) => ({ sibling, result })),
    ...crossing.flatMap((sibling) => {
      const [start, other] = shown.filter((one) => isCovered(one, sibling.past));
      // A sibling that has seen several of these versions is a rival resolution, and people are asked again.
      if (start === undefined || other !== undefined || shown.length < 2) return [];
      return [{ sibling, result: mergeCrossed(sibling, result, start, columns) }];
    }),
  ];
  return sides.length < 2 ? [] : sides;
}

/** A change that is disputed again is not lost yet. */
function mergeCrossed(save: ReadSibling, result: Content, start: ReadSibling, columns: readonly ColumnSpec[]): Content {
  const other = { ...start, value: result.value, contentType: result.contentType };
  if (![save, other, start].every(isLive)) return save;
  const text = mergePreferring(mergeVersionOf(save), mergeVersionOf(other), mergeVersionOf(start), columns);
  return text === undefined ? save : { value: Buffer.from(text), contentType: save.contentType };
}

function isCovered({ dot, attempts = [dotOf(dot)] }: EarlierVersion, context: CausalContext): boolean {
  return attempts.some((one) => covers(context, one));
}
