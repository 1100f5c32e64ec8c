/** Two people who each set a stock from 10 to 9 write equal versions, but may have taken two. A user has to decide. */
import type { ColumnSpec } from '../../contract/data/tables.ts';
import { comparedMeaningOf, readCell } from '../csv/cell-meaning.ts';
import { csvRows } from '../csv/csv-rows.ts';
import { fileSeparator, isCsv, SEPARATOR_LINE } from '../csv/separator.ts';
import { isPlainNumber } from '../fields/column-types.ts';
import { isObject, member } from './json-value.ts';
import { columnOf, type EqualVersions, groupEqual, mergeKindOf, type MergeKind, type Version } from './versions.ts';

type Rows = readonly (readonly string[])[];

const MONEY_OR_PERCENT = /[%\p{Sc}]/u;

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

/** Whether a CSV cell may hold a count. As in a table, two people who set the same date or price agree. */
export function mayBeCount(text: string): boolean {
  const { kind } = readCell(text);
  return kind === 'number' ? !MONEY_OR_PERCENT.test(text) : kind !== 'date' && /\d/.test(text);
}

/** Whether rows were replaced by rows with other counts. A file does not say which rows are the same item. */
function changesCount(version: Version, base: Version): boolean {
  const [before = [], after = []] = [base, version].map(filledRowsOf);
  const removed = without(before, after);
  const counts = countsIn(without(after, before));
  return removed.length > 0 && counts.length > 0 && JSON.stringify(counts) !== JSON.stringify(countsIn(removed));
}

/** A spreadsheet may add or drop empty rows and the separator line when it saves. */
function filledRowsOf({ value, contentType }: Version): Rows {
  const text = value ?? '';
  const rows = csvRows(text.replace(SEPARATOR_LINE, ''), fileSeparator(text, contentType));
  return Array.from(rows, ({ cells }) => cells).filter((cells) => cells.some(Boolean));
}

/** The multiset difference: `rows` minus `others`. */
function without(rows: Rows, others: Rows): Rows {
  const grouped = (all: Rows) => Map.groupBy(all, (cells) => JSON.stringify(cells));
  const equal = grouped(others);
  return [...grouped(rows)].flatMap(([key, group]) => group.slice(equal.get(key)?.length ?? 0));
}

/** The counts by their meaning, so that `12.50` equals `12.5`. */
function countsIn(rows: Rows): readonly string[] {
  return rows.flat().flatMap((cell) => (mayBeCount(cell) ? comparedMeaningOf(readCell(cell), undefined) : []));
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
