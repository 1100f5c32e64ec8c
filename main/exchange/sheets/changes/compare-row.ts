/**
 * Decides which cells of a row are written. A cell never replaces a value that the file's author may not have seen.
 *
 * With the base of an export. A file cannot show whether it corrects an earlier import of the export or is another copy:
 *
 *     cell in the file                           field of the record    result
 *     as exported, or as such an import wrote    any                    the record keeps its value
 *     edited, and such an import wrote it        any                    a conflict
 *     edited otherwise                           as exported            written
 *                                                changed                a conflict
 *
 * Without one:
 *
 *     as in the row's last import                any                    the record keeps its value
 *     otherwise                                  never filled           written
 *                                                as an import wrote     written if the key column is named
 *                                                any other              a conflict
 *
 * If the earlier imports are not all known, only a field that was never filled is written.
 */
import type { Cell } from '../../../shared/fields/cell.ts';
import { type Period, reversedByMerge } from '../../../shared/merge/periods.ts';
import type { Hashes } from '../../import-bases/bases.ts';
import type { FieldHashes } from '../../import-bases/field-hashes.ts';
import type { ImportedRow } from '../imported-row.ts';
import { changedRecord, differingColumns, valueForColumn } from '../record-row.ts';
import { isFormulaError } from '../sheet.ts';
import type { Column } from '../table.ts';
import type { RowBase } from './export-base.ts';

/** A row and its record. */
interface Pair {
  /** The record's JSON. */
  readonly before: string;
  readonly columns: readonly Column[];
  /** Link cells hold ids. */
  readonly cells: readonly Cell[];
  readonly imported: ImportedRow;
  /** The row's last import. */
  readonly base?: Hashes | undefined;
  readonly exported: RowBase | undefined;
  /** The cells that each import of that export has written to the record, oldest first. */
  readonly edits: readonly FieldHashes[];
  /** The columns in which the record has never had a value. */
  readonly unfilled: readonly Column[];
  /** `base` or `edits` may lack an import, because devices are offline. */
  readonly isUnverified: boolean;
}

interface Options {
  readonly keepsLater?: boolean | undefined;
  readonly keyColumn?: string | undefined;
  readonly periods: readonly Period[];
}

export interface Comparison {
  /** The record has changed since. */
  readonly outdated: readonly Column[];
  /** The latest import of the same export wrote another value. */
  readonly superseded: readonly Column[];
  readonly conflicts: readonly Column[];
  /** Unedited and unchanged, although the cell's text differs from the record's. */
  readonly respelled: readonly Column[];
}

const ALL_WRITTEN: Comparison = { outdated: [], superseded: [], conflicts: [], respelled: [] };

export function compareRow(pair: Pair, { keepsLater, keyColumn, periods }: Options): Comparison {
  const { before, columns, cells, exported } = pair;
  const differing = differingColumns(before, columns, cells) ?? [];
  if (differing.length === 0) return ALL_WRITTEN;
  const comparison =
    exported === undefined
      ? compareWithLastImport(pair, differing, keyColumn !== undefined)
      : compareWithBase(pair, differing, exported, periods);
  return keepsLater === false ? { ...ALL_WRITTEN, superseded: comparison.superseded } : comparison;
}

function compareWithLastImport(pair: Pair, differing: readonly Column[], hasNamedKey: boolean): Comparison {
  const { before, imported, base = {}, unfilled, isUnverified } = pair;
  const since = imported.sinceImport(base, before);
  const outdated: Column[] = [];
  const conflicts: Column[] = [];
  for (const column of differing) {
    const { isRepeated, isIntact, isReread } = since(column);
    const isUpdate = !isUnverified && (isReread || (hasNamedKey && isIntact));
    if (isRepeated && !isReread) outdated.push(column);
    else if (!isUpdate && !unfilled.includes(column)) conflicts.push(column);
  }
  return { ...ALL_WRITTEN, outdated, conflicts };
}

function compareWithBase(
  pair: Pair,
  differing: readonly Column[],
  exported: RowBase,
  periods: readonly Period[],
): Comparison {
  const { before, cells, imported, edits, unfilled, isUnverified } = pair;
  const resultOf = (column: Column): keyof Comparison | 'written' => {
    const cell = cells[column.index];
    const [isUnedited, isChanged] = [exported.isUnedited(column, cell), exported.isChangedIn(before, column)];
    if (isUnedited && !isChanged) return 'respelled';
    const matches = imported.matchesEdits(edits, column);
    if (isUnedited || matches.includes(true)) return matches.at(-1) === false ? 'superseded' : 'outdated';
    const mayBeImported = matches.length > 0 || (isUnverified && !unfilled.includes(column));
    return mayBeImported || isChanged || exported.mayBeMisread(column, cell) ? 'conflicts' : 'written';
  };
  const results = Map.groupBy(differing, resultOf);
  const columnsOf = (result: keyof Comparison | 'written'): readonly Column[] => results.get(result) ?? [];
  return {
    outdated: columnsOf('outdated'),
    superseded: columnsOf('superseded'),
    conflicts: [...columnsOf('conflicts'), ...findReversing(pair, columnsOf('written'), exported, periods)],
    respelled: columnsOf('respelled'),
  };
}

/** The columns of `written` that would put an end before its start, although neither the file nor the record does. */
function findReversing(
  pair: Pair,
  written: readonly Column[],
  exported: RowBase,
  periods: readonly Period[],
): readonly Column[] {
  const { before, columns, cells } = pair;
  const reversing = periods.flatMap((period) => {
    const fields = [period.start, period.end];
    const byName = new Map(fields.map((field) => [field, true]));
    const dates = columns.filter((one) => valueForColumn(byName, one) === true && !isFormulaError(cells[one.index]));
    const [column, other] = dates.filter((one) => written.includes(one));
    if (column === undefined || other !== undefined) return [];
    const edited = dates.filter((one) => !exported.isUnedited(one, cells[one.index]));
    const inFile = changedRecord(exported.recordOf(fields), edited, cells) ?? before;
    const merged = changedRecord(before, [column], cells) ?? before;
    return reversedByMerge(merged, [before, inFile], [period]).length > 0 ? [column] : [];
  });
  if (reversing.length === 0) return [];
  // A column that keeps its value can reverse another period to which it belongs.
  const rest = written.filter((column) => !reversing.includes(column));
  return [...new Set(reversing), ...findReversing(pair, rest, exported, periods)];
}
