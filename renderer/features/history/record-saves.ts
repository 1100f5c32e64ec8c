/** Pure: the history of a record as its people made it: what each of them changed, and not what it was as a whole. */
import type { Sibling } from '../../../main/contract/index.ts';
import { compare } from './compare.ts';
import type { FieldDiff } from './field-diff.ts';

export interface RecordSave extends FieldDiff {
  /** Only some versions of that time are kept: others may have changed some of it. */
  readonly isOfMany: boolean;
}

/** Versions that a merge has joined stand one after the other, though none was made of the other. */
const SIDES_MAX = 8;

/**
 * @param versions What is there now, then the earlier ones, newest first.
 * @param keptEach So many earlier versions are kept one by one.
 * @returns by the dot of the version; none for the oldest, for what was merged by itself, and where a text or a file was.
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

/** Compared with the version that it was made of, a save has changed the fewest fields. */
function leastChanged(version: Sibling, earlier: readonly Sibling[]): FieldDiff | undefined {
  const diffs = earlier.flatMap((before) => {
    const { difference } = compare(before, version);
    return before.deleted || difference.kind !== 'fields' ? [] : [{ fields: difference.fields, cut: difference.cut }];
  });
  return diffs.toSorted((a, b) => a.fields.length + a.cut - b.fields.length - b.cut)[0];
}
