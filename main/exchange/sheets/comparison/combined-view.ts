/** Shows cells and formulas as they are in one version of a workbook, after all others' new lines are inserted. */
import type { CellContent } from '../../../contract/index.ts';
import { countWhile } from './alignment.ts';
import { CombinedLayout } from './combined-layout.ts';
import { meaningOf, tokenOf, type SheetCell } from './meaning.ts';
import type { ChangedSheet } from './new-lines.ts';
import { movedSpan, moveReferences, replaceAreas, type Area, type Axis, type Span } from './references.ts';
import type { SheetCells } from './sheet-cells.ts';
import { pairOf, type Side } from './sheet-pairs.ts';
import type { View } from './version-changes.ts';

export interface CombinedSheet extends Readonly<Record<Axis, CombinedLayout>> {
  readonly target: ChangedSheet;
  readonly others: readonly ChangedSheet[];
  /** The name after any renaming. */
  readonly name: string;
}

/** A cell with a formula, in the original or in a version. */
export interface Source {
  readonly pair: ChangedSheet;
  readonly side: Side;
  readonly cell: SheetCell;
}

export class CombinedView implements View {
  readonly versions: readonly (readonly ChangedSheet[])[];
  readonly into: number;
  /** By the original's sheet. */
  readonly sheets = new Map<SheetCells, CombinedSheet>();

  constructor(versions: readonly (readonly ChangedSheet[])[], into: number) {
    this.versions = versions;
    this.into = into;
    for (const target of versions[into] ?? []) {
      const others = versions.flat().filter((pair) => pair !== target && pair.before === target.before);
      const renamed = [target, ...others].find(({ before, after }) => before.name !== after.name);
      this.sheets.set(target.before, {
        target,
        others,
        name: (renamed ?? target).after.name,
        row: new CombinedLayout(target, others, 'row'),
        column: new CombinedLayout(target, others, 'column'),
      });
    }
  }

  position(pair: ChangedSheet, side: Side, axis: Axis, at: number): number | undefined {
    return this.sheets.get(pair.before)?.[axis].position(pair, side, at);
  }

  content(pair: ChangedSheet, side: Side, cell: SheetCell | undefined): CellContent {
    if (cell?.formula === undefined) return cell?.value ?? '';
    return replaceAreas(cell.formula, (area) => this.area({ pair, side, cell }, area));
  }

  outcome(pair: ChangedSheet, cell: SheetCell | undefined): CellContent {
    const content = this.content(pair, 'after', cell);
    return cell?.formula === undefined ? content : meaningOf(String(content));
  }

  /** The content of a target cell after the new lines are inserted, with its references adjusted. */
  afterInserting(target: ChangedSheet, cell: SheetCell | undefined): CellContent {
    if (cell?.formula === undefined) return cell?.value ?? '';
    const moved = moveReferences(cell.formula, ({ at }, axis, sheet) => {
      const pair = this.#pairOf(target, 'after', { sheet });
      return (pair && this.position(pair, 'after', axis, at)) ?? at;
    });
    return replaceAreas(moved, (area) => ({
      ...area,
      sheet: area.sheet && (this.sheetOf(target, area)?.name ?? area.sheet),
    }));
  }

  /** The sheet that a reference in a version leads to; `undefined` if the original or the target lacks it. */
  sheetOf(own: ChangedSheet, area: Area): CombinedSheet | undefined {
    const pair = this.#pairOf(own, 'after', area);
    return pair && this.sheets.get(pair.before);
  }

  /** The reference that means the same in the combined workbook; `undefined` if its cells are gone. */
  area(source: Source, area: Area): Area | undefined {
    const pair = this.#pairOf(source.pair, source.side, area);
    if (pair === undefined) return area;
    const sheet = this.sheets.get(pair.before);
    if (sheet === undefined) return undefined;
    const column = area.column && this.#span(source, pair, 'column', area.column);
    const row = area.row && this.#span(source, pair, 'row', area.row);
    if ((area.column && !column) || (area.row && !row)) return undefined;
    return { sheet: area.sheet && sheet.name, column, row };
  }

  #pairOf(own: ChangedSheet, side: Side, area: Pick<Area, 'sheet'>): ChangedSheet | undefined {
    return pairOf(this.versions[own.version] ?? [], own, side, area);
  }

  /** @param pair The sheet that the reference leads to. */
  #span(source: Source, pair: ChangedSheet, axis: Axis, span: Span): Span | undefined {
    const { side, cell } = source;
    const position = (at: number): number | undefined => this.position(pair, side, axis, at);
    const [{ at: first }, { at: last }] = span;
    const isOwnSheet = pair === source.pair;
    const previous =
      isOwnSheet && axis === 'row' && !span[1].isAbsolute && last === cell.row - 1
        ? this.#previousRow(source)
        : undefined;
    if (first === last) {
      const at = previous ?? position(first);
      return at === undefined ? undefined : movedSpan(span, at, at);
    }
    const target = this.sheets.get(pair.before)?.target;
    const isSorted = pair !== target && [pair, target].some((one) => one?.[axis].forward.isReordered);
    // A running total starts at the top, whichever row was sorted there.
    if (isSorted && isOwnSheet && last === cell[axis]) return movedSpan(span, first, position(last) ?? last);
    const ends = isSorted ? hullOf(pair[side].positions(axis), first, last, position) : shrunk(first, last, position);
    return ends && movedSpan(span, ends[0], previous ?? ends[1]);
  }

  /**
   * A running balance refers to the row above. Returns that row if it is another one now: a new row with the same
   * formula, or the row above one that is removed.
   */
  #previousRow({ pair, side, cell }: Source): number | undefined {
    const sheet = this.sheets.get(pair.before);
    const own = sheet?.row.position(pair, side, cell.row);
    if (sheet === undefined || own === undefined) return undefined;
    let previous = own - 1;
    while (sheet.row.leaving.has(previous)) previous -= 1;
    const [added] = sheet.row.newLines.get(previous) ?? [];
    if (added === undefined) return pair[side].isFilled(cell) ? previous : undefined;
    const column = sheet.column.position(pair, side, cell.column);
    const isSame = (other: SheetCell): boolean =>
      sheet.column.position(added.pair, 'after', other.column) === column && tokenOf(other) === tokenOf(cell);
    return added.pair.after.line('row', added.at).some(isSame) ? previous : undefined;
  }
}

type Locate = (at: number) => number | undefined;

/** A range loses the removed lines at its ends. */
function shrunk(first: number, last: number, position: Locate): readonly [number, number] | undefined {
  let [from, to] = [first, last];
  while (from < to && position(from) === undefined) from += 1;
  while (from < to && position(to) === undefined) to -= 1;
  const [start, end] = [position(from), position(to)];
  return start === undefined || end === undefined ? undefined : [start, end];
}

/** The smallest range that has all lines of a range, in whatever order they are now. */
function hullOf(
  lines: readonly number[],
  first: number,
  last: number,
  position: Locate,
): readonly [number, number] | undefined {
  const inside = lines.slice(
    countWhile(lines, (at) => at < first),
    countWhile(lines, (at) => at <= last),
  );
  const positions = inside.flatMap((at) => position(at) ?? []).sort((a, b) => a - b);
  const [start, end] = [positions[0], positions.at(-1)];
  if (start === undefined || end === undefined) return shrunk(first, last, position);
  // Empty lines at the ends stay in the range.
  return [Math.max(0, start - ((inside[0] ?? first) - first)), end + last - (inside.at(-1) ?? last)];
}
