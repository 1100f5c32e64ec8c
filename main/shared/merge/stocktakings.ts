/** Two people who each set a stock from 10 to 9 write equal versions, but may have taken two. A user has to decide. */
import type { ColumnSpec } from '../../contract/data/tables.ts';
import { csvRows } from '../csv/csv-rows.ts';
import { fileSeparator, isCsv, SEPARATOR_LINE } from '../csv/separator.ts';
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

/** Equal files with more or fewer rows than their base are copies of one file, and not the work of two people. */
function changesCount(version: Version, base: Version): boolean {
  const [before = [], after = []] = [base, version].map(filledRowsOf);
  return before.length === after.length && after.some((cells, at) => isRecounted(cells, before[at]));
}

/** A spreadsheet may add or drop empty rows and the separator line when it saves. */
function filledRowsOf({ value, contentType }: Version): readonly (readonly string[])[] {
  const text = value ?? '';
  const rows = csvRows(text.replace(SEPARATOR_LINE, ''), fileSeparator(text, contentType));
  return Array.from(rows, ({ cells }) => cells).filter((cells) => cells.some(Boolean));
}

/** A row whose first cell changes along with another is a different item. */
function isRecounted(cells: readonly string[], old: readonly string[] = []): boolean {
  const changed = [...cells.keys()].filter((at) => cells[at] !== old[at]);
  return (changed[0] !== 0 || changed.length === 1) && changed.some((at) => areOtherNumbers(cells[at], old[at]));
}

/** A respelling, such as `12.50` to `12.5`, is the same number. */
function areOtherNumbers(text = '', old = ''): boolean {
  const [after, before] = [bareValuesOf(text), bareValuesOf(old)];
  return after.length > 0 && before.length > 0 && !after.some((value) => before.includes(value));
}

/** The possible values of a number without a unit. */
function bareValuesOf(text: string): readonly number[] {
  return /^[-\d.,'’\s]+$/.test(text) ? readingsOf(text.trim(), undefined).map(({ value }) => value) : [];
}

/** Whether several of these equal versions are stocktakings. */
export function areRivalStocktakings(equal: readonly Version[], base: Version, specs?: readonly ColumnSpec[]): boolean {
  const [, second] = equal.filter(({ isImported }) => isImported !== true);
  return second !== undefined && isStocktaking(second, base, specs);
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
