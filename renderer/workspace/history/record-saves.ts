/** Computes which fields each save of a record changed, compared with the versions that its author saw. */
import type { Sibling } from '../../../main/contract/index.ts';
import { canonical } from '../../../main/shared/merge/json-value.ts';
import { compareWithCurrent } from './compare.ts';
import type { FieldChange, FieldDiff } from './field-diff.ts';

export interface SavedField extends FieldChange {
  /** The author saw several values, and `after` is the result of their merge. `before` is only one of them. */
  readonly isMerged?: true;
}

export interface RecordSave extends FieldDiff {
  readonly fields: readonly SavedField[];
  /** True if the version that the author saw is no longer kept, so the diff spans several saves. */
  readonly isOfMany: boolean;
}

/**
 * Returns the changes by dot. Texts, files and versions without a kept ancestor have no entry.
 * @param versions The current and the earlier versions, with their `parents`.
 */
export function recordSaves(versions: readonly Sibling[]): ReadonlyMap<string, RecordSave> {
  const live = new Map(versions.filter(({ deleted }) => !deleted).map((version) => [version.dot, version]));
  const saves = new Map<string, RecordSave>();
  for (const version of live.values()) {
    const diffs = (version.parents ?? [])
      .flatMap((dot) => live.get(dot) ?? [])
      .map((parent) => {
        const { difference } = compareWithCurrent(parent, version);
        return difference.kind === 'fields' ? difference : { fields: [], cut: 0 };
      });
    const fields = joinFields(diffs);
    const cut = Math.max(0, ...diffs.map((diff) => diff.cut));
    if (fields.length > 0) saves.set(version.dot, { fields, cut, isOfMany: version.skipsVersions === true });
  }
  return saves;
}

/** A field in which all parents agree is an ordinary change. */
function joinFields(diffs: readonly FieldDiff[]): readonly SavedField[] {
  if (diffs.length < 2) return diffs[0]?.fields ?? [];
  const all = diffs.flatMap(({ fields }) => fields);
  const textOf = ({ before }: FieldChange): string => (before === undefined ? '' : canonical(before));
  // The order of the parents must not show.
  const paths = [...new Set(all.map(({ path }) => path))].sort();
  return paths.flatMap((path) => {
    const [first, ...others] = all.filter((change) => change.path === path);
    if (first === undefined) return [];
    const isAgreed = others.length === diffs.length - 1 && others.every((one) => textOf(one) === textOf(first));
    return isAgreed ? first : { ...first, isMerged: true };
  });
}
