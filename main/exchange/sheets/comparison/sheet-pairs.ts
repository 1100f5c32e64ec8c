/** Aligns the sheets of a version with those of the original. */
import { align, pairSimilar, type Alignment, type Line } from './alignment.ts';
import { tokenOf, type SheetCell } from './meaning.ts';
import { areasOf, type Area, type Axis } from './references.ts';
import { AXES, type SheetCells } from './sheet-cells.ts';

export interface SheetPair extends Readonly<Record<Axis, Alignment>> {
  readonly before: SheetCells;
  readonly after: SheetCells;
}

export type Side = 'before' | 'after';
export type Position = Record<Axis, number>;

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
    return [{ before, after, row, column }];
  });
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

/** The sheet that a reference in `own` leads to. Sheet names ignore case. */
export function pairOf<P extends SheetPair>(
  pairs: readonly P[],
  own: P,
  side: Side,
  { sheet }: Pick<Area, 'sheet'>,
): P | undefined {
  return sheet === undefined ? own : pairs.find((pair) => pair[side].name.toUpperCase() === sheet.toUpperCase());
}

/** An end of a reference that a person has changed. */
export interface EditedEnd {
  /** The index of the reference in its formula. */
  readonly index: number;
  readonly area: Area;
  readonly axis: Axis;
  readonly end: 0 | 1;
}

/**
 * Finds the differences between two formulas that the program did not make when lines moved or sheets were renamed.
 * @returns `undefined` if the cells differ in more than the ends of references.
 */
export function editedEnds(
  pairs: readonly SheetPair[],
  own: SheetPair,
  old: SheetCell | undefined,
  now: SheetCell | undefined,
): readonly EditedEnd[] | undefined {
  if (old?.formula === undefined || now?.formula === undefined) return undefined;
  if (old.formula === now.formula) return [];
  if (tokenOf(old) !== tokenOf(now)) return undefined;
  const areas = areasOf(now.formula);
  const edited: EditedEnd[] = [];
  for (const [index, was] of areasOf(old.formula).entries()) {
    const area = areas[index];
    const pair = pairOf(pairs, own, 'before', was);
    if (area === undefined || pair !== pairOf(pairs, own, 'after', area)) return undefined;
    if (pair === undefined && was.sheet?.toUpperCase() !== area.sheet?.toUpperCase()) return undefined;
    for (const axis of AXES) {
      const isEdited = (end: 0 | 1): boolean => {
        const [at, to] = [was[axis]?.[end].at, area[axis]?.[end].at];
        if (at === undefined || to === undefined) return false;
        return pair === undefined ? to !== at : !isAdjusted(pair[axis], at, to, now[axis] - old[axis]);
      };
      for (const end of ([0, 1] as const).filter(isEdited)) edited.push({ index, area, axis, end });
    }
  }
  return edited;
}

/** @param shift The distance by which the formula's own cell has moved. */
function isAdjusted({ forward, back }: Alignment, at: number, to: number, shift: number): boolean {
  // Sorting keeps the distance of a relative reference, and leaves the others as they are.
  if (forward.isReordered && (to === at || to === at + shift)) return true;
  const [byPrevious, byNext = at + back.unpaired.size - forward.unpaired.size] = forward.estimates(at);
  return to >= Math.min(byPrevious, byNext) && to <= Math.max(byPrevious, byNext);
}
