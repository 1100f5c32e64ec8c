/**
 * Decides which cells of a row are written, because the record may have changed since the file was made.
 *
 *     cell in the file    field of the record    result
 *     edited              unchanged              written
 *     unedited            changed                outdated: the record keeps its value
 *     edited              changed                a conflict, which the user decides
 *
 * The export's base tells the cases apart. Without one, each value that an export would replace in an edited record is
 * treated as a conflict.
 */
import type { ReadSibling } from '../../../../p2p/index.ts';
import type { KeyName } from '../../../contract/index.ts';
import { isCreation } from '../../../data/moves/identity.ts';
import type { MovePorts } from '../../../data/moves/ports.ts';
import { type Cell, isEmpty } from '../../../shared/fields/cell.ts';
import { type Period, reversedByMerge } from '../../../shared/merge/periods.ts';
import type { Hashes, ImportBases } from '../../import-bases/bases.ts';
import type { ImportedRow } from '../imported-row.ts';
import { changedRecord, differingColumns, storedCell, valueForColumn } from '../record-row.ts';
import { isFormulaError } from '../sheet.ts';
import type { Column } from '../table.ts';
import { earlierValues } from './earlier-values.ts';
import type { RowBase } from './export-base.ts';

/** A row and its live record. */
interface Pair {
  readonly name: KeyName;
  readonly version: ReadSibling;
  /** The record's JSON. */
  readonly before: string;
  readonly columns: readonly Column[];
  /** Link cells hold ids. */
  readonly cells: readonly Cell[];
  readonly imported: ImportedRow;
  /** The row's last import. */
  readonly base?: Hashes | undefined;
  readonly exported: RowBase | undefined;
  /** The file has the key column or the ids of an export. */
  readonly isExport: boolean;
}

interface Sources {
  readonly keepsLater?: boolean | undefined;
  readonly bases: Pick<ImportBases, 'isExport'>;
  readonly ports: MovePorts;
  readonly periods: readonly Period[];
}

interface Comparison {
  readonly outdated: readonly Column[];
  readonly conflicts: readonly Column[];
  /** Unedited and unchanged, although the cell's text differs from the record's. */
  readonly respelled: readonly Column[];
}

const ALL_WRITTEN: Comparison = { outdated: [], conflicts: [], respelled: [] };

export async function compareRow(pair: Pair, sources: Sources): Promise<Comparison> {
  const { name, version, before, columns, cells, exported, isExport } = pair;
  const differing = sources.keepsLater === false ? [] : (differingColumns(before, columns, cells) ?? []);
  if (differing.length === 0) return ALL_WRITTEN;
  if (exported !== undefined) return compareWithBase(pair, differing, exported, sources.periods);
  const outdated = await findOutdated(pair, differing, sources);
  const replaces = (column: Column): boolean => !outdated.includes(column) && !isEmpty(storedCell(before, column));
  const conflicts = isExport && !isCreation(name, version) ? differing.filter(replaces) : [];
  return { outdated, conflicts, respelled: [] };
}

/** Once a file is imported, that import is the base for the file's further edits. */
function compareWithBase(
  pair: Pair,
  differing: readonly Column[],
  exported: RowBase,
  periods: readonly Period[],
): Comparison {
  const { before, cells, imported, base } = pair;
  const last = base !== undefined && imported.isFromExport(base, exported.exportId) ? base : {};
  const isUnedited = (column: Column): boolean => exported.isUnedited(column, cells[column.index]);
  const isChanged = (column: Column): boolean => exported.isChangedIn(before, column);
  const mayBeMisread = (column: Column): boolean => exported.mayBeMisread(column, cells[column.index]);
  const respelled = differing.filter((column) => isUnedited(column) && !isChanged(column));
  const others = differing.filter((column) => !respelled.includes(column));
  const repeated = imported.outdated(last, before, others);
  const open = others.filter((column) => !repeated.includes(column) && !imported.isStored(last, before, column));
  const outdated = [...repeated, ...open.filter(isUnedited)];
  const conflicts = open.filter((column) => !isUnedited(column) && (isChanged(column) || mayBeMisread(column)));
  const written = others.filter((column) => !outdated.includes(column) && !conflicts.includes(column));
  return { outdated, conflicts: [...conflicts, ...findReversing(pair, written, exported, periods)], respelled };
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

async function findOutdated(
  { name, before, columns, cells, imported, base }: Pair,
  differing: readonly Column[],
  { keepsLater, bases, ports }: Sources,
): Promise<readonly Column[]> {
  const known = base ? imported.outdated(base, before, differing) : [];
  // Only the history shows that an export, or a row that was never imported, is older than an edit.
  if (keepsLater !== true || (base !== undefined && !bases.isExport)) return known;
  return [...new Set([...known, ...(await earlierValues(ports, name, before, columns, cells))])];
}
