/** Groups the aligned rows of a CSV file into passages, and writes the results that a passage can have. */
import { passageLine, type CsvFormat } from './csv-file.ts';
import { comparedAsWritten, spelledCells, type MergedRow, type Spelling } from './csv-spelling.ts';
import type { MeantRow } from './csv-versions.ts';
import { alignRows, cellSources, changersOf, rowsIn, type Dispute, type Slot } from './row-slots.ts';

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

/** The result of "Keep both": all new rows, or one row with everybody's cells. */
export function joinedRows({ slots, dispute }: Run): RunRows | undefined {
  if (dispute === undefined) return undefined;
  if (dispute.slots.length > 1 && dispute.slots.every(({ base }) => base === undefined))
    return slots.flatMap((slot) => rowsIn(slot).slice(0, 1)).map((row) => ({ row }));
  const [slot] = slots;
  const [row, edits] = [slot.base, cellSources(dispute)];
  if (row === undefined || edits === undefined) return undefined;
  const isMisshapen = rowsIn(slot).some((one) => one.hasStrayQuote || one.values.length !== row.values.length);
  return isMisshapen ? undefined : [{ row, edits }];
}

/** Whether every version has the base's item in this row, so that their cells can be joined without a question. */
export function isMergedByCell({ slots: [slot] }: Run, renumbered: ReadonlySet<MeantRow>): boolean {
  const before = [...(slot.base?.cells ?? [])];
  const keepsMost = ({ cells }: MeantRow): boolean =>
    before.filter(([column, meaning]) => cells.get(column) === meaning).length > before.length / 2;
  const isSameItem = (row: MeantRow): boolean =>
    row.name === slot.base?.name ? !renumbered.has(row) : restOf(row) === (slot.base && restOf(slot.base));
  return rowsIn(slot).every((row) => isSameItem(row) && keepsMost(row));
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
      const sources = spelling
        ? spelledCells(slot, merged, spelling).map(({ source }) => source)
        : merged.row.sources.map((source, column) => merged.edits?.get(String(column))?.sources[column] ?? source);
      const ownEnd = slot?.base?.lineEnd ?? '';
      return passageLine(sources, separator, ownEnd === '' ? lineEnd : ownEnd);
    })
    .join('');
}
