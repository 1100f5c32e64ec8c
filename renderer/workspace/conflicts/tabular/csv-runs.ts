/** Groups the aligned rows of a CSV file into passages, and writes the results that a passage can have. */
import { readCell } from '../../../../main/shared/csv/cell-meaning.ts';
import type { Why } from '../../../../main/shared/merge/decision.ts';
import { withOtherNumbers } from '../../../../main/shared/merge/merge-law.ts';
import { mayBeCount } from '../../../../main/shared/merge/stocktakings.ts';
import { passageLine, writtenCell, type CsvFormat, type WrittenCell } from './csv-file.ts';
import { comparedAsWritten, spelledCells, type MergedRow, type Spelling } from './csv-spelling.ts';
import type { MeantRow } from './csv-versions.ts';
import { alignRows, cellChanges, changersOf, rowsIn, type Dispute, type Slot } from './row-slots.ts';

type Rows = readonly MeantRow[];

/** Neighbouring slots that make one passage. */
export interface Run {
  readonly slots: [Slot<MeantRow>, ...Slot<MeantRow>[]];
  readonly dispute: Dispute<MeantRow> | undefined;
}

/** One entry for each slot of a run, which is `undefined` if the result has no row there. */
type RunRows = readonly (MergedRow | undefined)[];

export interface RunFormat extends CsvFormat {
  /** `undefined` if all versions have one spelling, so that every cell stays as it is written. */
  readonly spelling: Spelling | undefined;
}

/** A row that several versions have edited in place. */
export interface EditedRow {
  readonly base: MeantRow;
  /** The changed cells, from left to right. */
  readonly cells: readonly EditedCell[];
}

export interface EditedCell {
  readonly column: number;
  /** The rows that change the cell. */
  readonly changed: readonly [MeantRow, ...MeantRow[]];
  /** `undefined` if the cell is not disputed. */
  readonly why: Why | undefined;
}

export function runsOf(base: Rows, versions: readonly Rows[], guarded: Rows): readonly Run[] {
  const { slots, disputes } = alignRows(base, versions, { guarded, replacementsIn: comparedAsWritten });
  const kindOf = (slot: Slot<MeantRow>): unknown => disputes.get(slot) ?? changersOf(slot).join();
  const runs: Run[] = [];
  for (const slot of slots) {
    const last = runs.at(-1);
    if (last !== undefined && kindOf(last.slots[0]) === kindOf(slot)) last.slots.push(slot);
    else runs.push({ slots: [slot], dispute: disputes.get(slot) });
  }
  return runs;
}

/**
 * The rows of a version, or of the base. Equal rows are represented by the first, preferably the base's, so a program's
 * way of quoting is no change.
 */
export function versionRows({ slots }: Run, version?: number): RunRows {
  return slots.map((slot) => {
    const own = version === undefined ? slot.base : slot.rows[version];
    const row = rowsIn(slot).find(({ content }) => content === own?.content);
    return row && { row };
  });
}

/** Returns `undefined` unless the run is a single disputed row whose versions have the same columns. */
export function editedRow({ slots: [slot], dispute }: Run): EditedRow | undefined {
  const [base, changes] = [slot.base, dispute && cellChanges(dispute)];
  if (base === undefined || changes === undefined) return undefined;
  if (rowsIn(slot).some((one) => one.hasStrayQuote || one.values.length !== base.values.length)) return undefined;
  const cells = [...base.values.keys()].flatMap((column) => {
    const changed = changes.get(String(column));
    return changed === undefined ? [] : { column, changed, why: cellDispute(base, changed, column) };
  });
  return { base, cells };
}

function cellDispute(base: MeantRow, [first, ...others]: EditedCell['changed'], column: number): Why | undefined {
  if (others.length === 0) return undefined;
  if (others.some((row) => !isSameCell(row, first, column))) return 'changed-differently';
  const [before = '', after = ''] = [base.values[column], first.values[column]];
  const hasOtherNumber = readCell(after).kind === 'number' || withOtherNumbers([before], [after]).length > 0;
  return hasOtherNumber && mayBeCount(after) ? 'same-number' : undefined;
}

function isSameCell(a: MeantRow, b: MeantRow, column: number): boolean {
  return a.cells.get(String(column)) === b.cells.get(String(column));
}

/** The index of a version whose row has everybody's changes, or -1. */
export function versionWithAll({ slots: [{ rows }] }: Run, { cells }: EditedRow): number {
  return rows.findIndex((row) => cells.every(({ changed, why }) => !why && changed.some((one) => one === row)));
}

/** The result of "Keep both": all new rows, or one row with everybody's cells. */
export function joinedRows(run: Run): RunRows | undefined {
  const { slots, dispute } = run;
  if (dispute === undefined) return undefined;
  if (dispute.slots.length > 1 && dispute.slots.every(({ base }) => base === undefined))
    return slots.flatMap((slot) => rowsIn(slot).slice(0, 1)).map((row) => ({ row }));
  const edited = editedRow(run);
  if (edited === undefined || edited.cells.some(({ why }) => why) || versionWithAll(run, edited) >= 0) return undefined;
  return [
    { row: edited.base, edits: new Map(edited.cells.map(({ column, changed }) => [String(column), changed[0]])) },
  ];
}

/** Whether every version has the base's item in this row, so that their cells can be joined without a question. */
export function isMergedByCell({ slots: [slot] }: Run, renumbered: ReadonlySet<MeantRow>): boolean {
  const before = [...(slot.base?.cells ?? [])];
  const keepsMost = ({ cells }: MeantRow): boolean =>
    before.filter(([column, meaning]) => cells.get(column) === meaning).length > before.length / 2;
  return rowsIn(slot).every((row) => slot.base && isSameItem(row, slot.base, renumbered) && keepsMost(row));
}

/** Whether a row has disputed cells, and no answer about them could put a change into another item's row. */
export function isAskedByCell({ base, cells }: EditedRow, renumbered: ReadonlySet<MeantRow>): boolean {
  if (!cells.some(({ why }) => why)) return false;
  const rows = cells.flatMap(({ changed }) => changed);
  const areRenamedAlike = rows.every(({ name }) => name !== base.name && name === rows[0]?.name);
  return cells.length === 1 || areRenamedAlike || rows.every((row) => isSameItem(row, base, renumbered));
}

function isSameItem(row: MeantRow, base: MeantRow, renumbered: ReadonlySet<MeantRow>): boolean {
  return row.name === base.name ? !renumbered.has(row) : restOf(row) === restOf(base);
}

/** The changed rows that differ only in their first cell from a row that their version has changed or removed. */
export function renumberedRows(slots: readonly Slot<MeantRow>[]): ReadonlySet<MeantRow> {
  return new Set(
    (slots[0]?.rows ?? []).flatMap((_, version) => {
      const changed = slots.filter(({ base, rows }) => rows[version]?.content !== base?.content);
      const gone = new Set(changed.flatMap(({ base }) => (base === undefined ? [] : restOf(base))));
      return changed.flatMap(({ rows }) => rows[version] ?? []).filter((row) => gone.has(restOf(row)));
    }),
  );
}

/** The meanings of all cells but the first. */
function restOf({ cells }: MeantRow): string {
  return JSON.stringify([...cells].filter(([column]) => column !== '0'));
}

export function textOf({ slots }: Run, rows: RunRows, { separator, lineEnd, spelling }: RunFormat): string {
  return rows
    .map((merged, at) => {
      if (merged === undefined) return '';
      const slot = slots[at];
      const sources = cellsIn(slot, merged, spelling).map(({ source }) => source);
      const ownEnd = slot?.base?.lineEnd ?? '';
      return passageLine(sources, separator, ownEnd === '' ? lineEnd : ownEnd);
    })
    .join('');
}

export function cellsIn(
  slot: Slot<MeantRow> | undefined,
  merged: MergedRow,
  spelling: Spelling | undefined,
): readonly WrittenCell[] {
  if (spelling !== undefined) return spelledCells(slot, merged, spelling);
  return merged.row.sources.map((_, column) => writtenCell(merged.edits?.get(String(column)) ?? merged.row, column));
}
