/** Two people who each set a stock from 10 to 9 write equal versions, but may have taken two. A user has to decide. */
import type { ColumnSpec } from '../../contract/data/tables.ts';
import { csvRows } from '../csv/csv-rows.ts';
import { fileSeparator, isCsv } from '../csv/separator.ts';
import { isPlainNumber } from '../fields/column-types.ts';
import { readingsOf } from './amounts.ts';
import { isObject, member } from './json-value.ts';
import { columnOf, type EqualVersions, groupEqual, mergeKindOf, type MergeKind, type Version } from './versions.ts';

/** Whether a record or a CSV file has another number than its base where that may be a count. An import takes nothing. */
export function isStocktaking(version: Version, base: Version, specs: readonly ColumnSpec[] = []): boolean {
  if (version.isImported === true) return false;
  const kind = mergeKindOf([base, version]);
  if (kind === 'text' && isCsv(version.contentType)) return changesCount(version, base);
  const [before, after] = [base, version].map((one) => columnOf(one, kind).json);
  if (before === undefined || after === undefined || !isObject(before) || !isObject(after)) return false;
  return Object.entries(after).some(([field, value]) => {
    if (typeof value !== 'number' || value === member(before, field)) return false;
    return isPlainNumber(specs.find((spec) => spec.field === field)?.kind ?? 'number');
  });
}

/** Equal files with other rows than their base are copies of one file, and not the work of two people. */
function changesCount(version: Version, base: Version): boolean {
  const [before = [], after = []] = [base, version].map(({ value, contentType }) =>
    Array.from(csvRows(value ?? '', fileSeparator(value ?? '', contentType)), ({ cells }) => cells),
  );
  const isCounted = (cells: readonly string[], old: readonly string[] = []): boolean =>
    cells[0] === old[0] && cells.some((text, at) => text !== old[at] && isBareNumber(text) && isBareNumber(old[at]));
  return before.length === after.length && after.some((cells, at) => isCounted(cells, before[at]));
}

function isBareNumber(text = ''): boolean {
  return /^[-\d.,'’\s]+$/.test(text) && readingsOf(text, undefined).length > 0;
}

/** Whether several of these equal versions are stocktakings. */
export function areRivalStocktakings(equal: readonly Version[], base: Version, specs?: readonly ColumnSpec[]): boolean {
  return equal.length > 1 && equal.filter((one) => isStocktaking(one, base, specs)).length > 1;
}

/** Like `groupEqual`, but each stocktaking forms its own group. */
export function groupAgreeing<V extends Version>(
  versions: readonly V[],
  kind: MergeKind,
  base: Version | undefined,
  specs?: readonly ColumnSpec[],
): readonly EqualVersions<V>[] {
  return groupEqual(versions, kind).flatMap((group): readonly EqualVersions<V>[] =>
    base !== undefined && areRivalStocktakings(group, base, specs) ? group.map((one) => [one]) : [group],
  );
}
