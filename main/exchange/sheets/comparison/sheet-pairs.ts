/** Aligns the sheets of a version with those of the original. */
import { align, pairSimilar, type Alignment, type Line } from './alignment.ts';
import { coordinatesOf, skeletonOf, type Axis } from './references.ts';
import { ACROSS, type SheetCell, type SheetCells } from './sheet-cells.ts';

export interface SheetPair extends Readonly<Record<Axis, Alignment>> {
  readonly before: SheetCells;
  readonly after: SheetCells;
  /** The new lines by position. Versions that added the same contents after the same line give it the same id. */
  readonly additions: Readonly<Record<Axis, ReadonlyMap<number, string>>>;
}

export function pairSheets(original: readonly SheetCells[], version: readonly SheetCells[]): readonly SheetPair[] {
  const sheetLines = (sheets: readonly SheetCells[]): Line[] =>
    sheets.map(({ name, cells }, at) => ({ at, signature: name, tokens: new Set(cells.map(tokenOf)) }));
  const indexes = new Map<number, number>();
  pairSimilar(sheetLines(original), sheetLines(version), indexes);
  return original.flatMap((before, index) => {
    const after = version[indexes.get(index) ?? -1];
    if (after === undefined) return [];
    const column = align(columnLines(before), columnLines(after));
    const row = align(
      rowLines(before, (at) => column.forward.get(at)),
      rowLines(after, (at) => (column.back.unpaired.has(at) ? undefined : at)),
    );
    const additions = {
      row: additionsOf(after, 'row', row, column),
      column: additionsOf(after, 'column', column, row),
    };
    return [{ before, after, row, column, additions }];
  });
}

function additionsOf(sheet: SheetCells, axis: Axis, { back }: Alignment, across: Alignment): Map<number, string> {
  const counts = new Map<string, number>();
  const ids = new Map<number, string>();
  for (const at of back.unpaired) {
    const cells = sheet.line(axis, at).map((cell) => [across.back.get(cell[ACROSS[axis]]), tokenOf(cell)]);
    const content = JSON.stringify([back.previous(at), cells]);
    counts.set(content, (counts.get(content) ?? 0) + 1);
    ids.set(at, `${content} ${counts.get(content)}`);
  }
  return ids;
}

/** A cell's content, regardless of its position. */
function tokenOf({ value, formula }: SheetCell): string {
  return formula === undefined ? JSON.stringify(value) : skeletonOf(formula);
}

function columnLines(sheet: SheetCells): Line[] {
  return sheet.positions('column').map((at) => {
    const tokens = sheet.line('column', at).map(tokenOf);
    return { at, signature: sheet.label('column', at) || tokens.join(), tokens: new Set(tokens) };
  });
}

/** @param columnId Identifies a column that both versions have. */
function rowLines(sheet: SheetCells, columnId: (at: number) => number | undefined): Line[] {
  return sheet.positions('row').map((at) => {
    const cells = sheet.line('row', at).filter(({ column }) => columnId(column) !== undefined);
    const tokens = cells.map((cell) => `${columnId(cell.column)} ${tokenOf(cell)}`);
    return { at, signature: tokens.sort().join(), tokens: new Set(tokens) };
  });
}

/** Whether two formulas differ only as the program adjusts them when lines move or sheets are renamed. */
export function isSameFormula(pairs: readonly SheetPair[], own: SheetPair, old: SheetCell, now: SheetCell): boolean {
  if (old.formula === undefined || now.formula === undefined) return false;
  if (old.formula === now.formula) return true;
  if (skeletonOf(old.formula) !== skeletonOf(now.formula)) return false;
  const targets = coordinatesOf(now.formula);
  return coordinatesOf(old.formula).every(({ sheet = own.before.name, axis, at }, index) => {
    const { sheet: name = own.after.name, at: to = -1 } = targets[index] ?? {};
    const pair = pairs.find(({ before }) => before.name === sheet);
    if (pair === undefined) return name === sheet && to === at;
    if (pair.after.name !== name) return false;
    const { forward, back } = pair[axis];
    // Sorting keeps the distance of a relative reference, and leaves the others as they are.
    if (forward.isReordered && (to === at || to - now[axis] === at - old[axis])) return true;
    const [byPrevious, byNext = at + back.unpaired.size - forward.unpaired.size] = forward.estimates(at);
    return to >= Math.min(byPrevious, byNext) && to <= Math.max(byPrevious, byNext);
  });
}
