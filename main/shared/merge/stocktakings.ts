/** Two people who each set a stock from 10 to 9 write equal versions, but may have taken two. A user has to decide. */
import type { ColumnSpec } from '../../contract/tables.ts';
import { isObject, member } from './json-value.ts';
import { columnOf, type EqualVersions, groupEqual, kindOf, type MergeKind, type Version } from './versions.ts';

/** Whether a record has another number than its base in a field that may be a count. */
export function isStocktaking(version: Version, base: Version, specs: readonly ColumnSpec[] = []): boolean {
  const kind = kindOf([base, version]);
  const [before, after] = [base, version].map((one) => columnOf(one, kind).json);
  if (before === undefined || after === undefined || !isObject(before) || !isObject(after)) return false;
  return Object.entries(after).some(([field, value]) => {
    if (typeof value !== 'number' || value === member(before, field)) return false;
    const declared = specs.find((spec) => spec.field === field)?.kind ?? 'number';
    return declared === 'count' || declared === 'number';
  });
}

/** Like `groupEqual`, but each stocktaking forms its own group. */
export function groupAgreeing<V extends Version>(
  versions: readonly V[],
  kind: MergeKind,
  base: Version | undefined,
  specs?: readonly ColumnSpec[],
): readonly EqualVersions<V>[] {
  return groupEqual(versions, kind).flatMap((group): readonly EqualVersions<V>[] =>
    group.length > 1 && base !== undefined && isStocktaking(group[0], base, specs)
      ? group.map((one) => [one])
      : [group],
  );
}
