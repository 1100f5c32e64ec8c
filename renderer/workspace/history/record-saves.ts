/** Computes which fields each save of a record changed. */
import type { Sibling } from '../../../main/contract/index.ts';
import { compareWithCurrent } from './compare.ts';
import type { FieldDiff } from './field-diff.ts';

export interface RecordSave extends FieldDiff {
  /** True if intermediate versions were pruned, so the diff may span several saves. */
  readonly isOfMany: boolean;
}

/**
 * How far back to search for a version's parent. Merged siblings are adjacent in the history, but neither is the
 * other's parent.
 */
const SIDES_MAX = 8;

/**
 * Returns the changes by dot. The oldest version, automatic merges, texts and files have no entry.
 * @param versions The current version, then the earlier ones, newest first.
 * @param keptEach The number of recent versions that are retained without gaps.
 */
export function recordSaves(versions: readonly Sibling[], keptEach: number): ReadonlyMap<string, RecordSave> {
  const saves = new Map<string, RecordSave>();
  let isMerged = false;
  for (const [index, version] of versions.entries()) {
    isMerged ||= version.origin === 'merged';
    if (version.deleted || version.origin === 'merged') continue;
    const changed = leastChanged(version, versions.slice(index + 1, index + 1 + (isMerged ? SIDES_MAX : 1)));
    if (changed !== undefined) saves.set(version.dot, { ...changed, isOfMany: index >= keptEach });
  }
  return saves;
}

/** Diffs `version` against the earlier version with the fewest differing fields, which is assumed to be its parent. */
function leastChanged(version: Sibling, earlier: readonly Sibling[]): FieldDiff | undefined {
  const diffs = earlier.flatMap((before) => {
    const { difference } = compareWithCurrent(before, version);
    return before.deleted || difference.kind !== 'fields' ? [] : [{ fields: difference.fields, cut: difference.cut }];
  });
  return diffs.toSorted((a, b) => a.fields.length + a.cut - b.fields.length - b.cut)[0];
}
