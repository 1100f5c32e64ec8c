/**
 * Finds the cells of the opened version that would be wrong after the others' changes were copied one by one: a range
 * that several versions extended over their own new rows, or a cell of a new line that was copied wrongly.
 */
import type { CellContent } from '../../../contract/index.ts';
import type { CombinedLayout, NewLine } from './combined-layout.ts';
import type { CombinedSheet, CombinedView, Source } from './combined-view.ts';
import { isResized, isSameValue, meaningOf, type SheetCell } from './meaning.ts';
import { uniqueColumns, type ChangedSheet } from './new-lines.ts';
import { areasOf, movedSpan, replaceAreas, type Area, type Axis, type Span } from './references.ts';
import { ACROSS, AXES } from './sheet-cells.ts';
import { editedEnds, type EditedEnd } from './sheet-pairs.ts';
import { cellFinding, counterpartOf, originOf, type Finding } from './version-changes.ts';

/** Replaces the findings of its place. */
export interface Correction extends Finding {
  /** The versions that cause it. Empty if the opened version is right as it is. */
  readonly versions: readonly number[];
}

/** One version's formula of a cell. */
interface Variant extends Source {
  readonly edited: readonly EditedEnd[];
  readonly areas: readonly Area[];
}

export function* corrections(view: CombinedView): Generator<Correction, void> {
  const hasMoved = view.versions
    .flat()
    .some((pair) => AXES.some((axis) => pair.additions[axis].size + pair.removed[axis].size > 0));
  for (const sheet of view.sheets.values()) {
    for (const cell of sheet.target.after.cells)
      if (cell.formula !== undefined) yield* mergedFormula(view, sheet, cell, hasMoved);
    for (const axis of AXES) yield* miscopiedCells(view, sheet, axis);
  }
}

/** Merges formulas that differ only in the ends of references. Yields nothing if the versions disagree. */
function* mergedFormula(
  view: CombinedView,
  { target, others }: CombinedSheet,
  cell: SheetCell,
  hasMoved: boolean,
): Generator<Correction, void> {
  const from = originOf(target, cell);
  const variants: Variant[] = [];
  const add = (pair: ChangedSheet, now: SheetCell | undefined, edited: readonly EditedEnd[]): void => {
    if (now?.formula !== undefined)
      variants.push({ pair, side: 'after', cell: now, edited, areas: areasOf(now.formula) });
  };
  if (from === undefined) add(target, cell, []);
  else {
    const edits = [target, ...others].flatMap((pair) => {
      const to = counterpartOf(pair, from);
      const now = to && pair.after.cell(to);
      const old = pair.before.cell(from);
      const edited = isResized(old, now) ? undefined : editedEnds(view.versions[pair.version] ?? [], pair, old, now);
      return to === undefined ? [] : { pair, now, edited };
    });
    if (!hasMoved && edits.every(({ edited }) => edited?.length === 0)) return;
    for (const { pair, now, edited } of edits) {
      if (edited === undefined) return;
      add(pair, now, edited);
    }
  }
  const areas = (variants[0]?.areas ?? []).map((_, index) => mergedArea(view, variants, index));
  if (areas.includes(undefined)) return;
  const wanted = replaceAreas(cell.formula ?? '', (_, index) => areas[index]);
  const causes = variants.slice(1).filter(({ edited }) => edited.length > 0);
  const versions = causes.length > 0 ? causes.map(({ pair }) => pair) : others;
  const correction = correctionOf(view, target, cell, wanted, versions);
  if (correction.versions.length > 0 || causes.length > 0) yield correction;
}

/** @param variants The first is that of the opened version. */
function mergedArea(view: CombinedView, variants: readonly Variant[], index: number): Area | undefined {
  const areas = variants.map((variant) => variant.areas[index] && view.area(variant, variant.areas[index]));
  const [own, [first]] = [areas[0], variants];
  if (own === undefined || first?.areas[index] === undefined) return undefined;
  const sheet = view.sheetOf(first.pair, first.areas[index]);
  const mergedEnd = (axis: Axis, span: Span, end: 0 | 1): number | undefined => {
    const isRange = areas.some((area) => area?.[axis]?.[0].at !== area?.[axis]?.[1].at);
    const votes = variants.flatMap(({ edited }, version) => {
      const at = areas[version]?.[axis]?.[end].at;
      const isEdited = edited.some((one) => one.index === index && one.axis === axis && one.end === end);
      // A program extends a range by itself over a line that is inserted into it.
      return isEdited || (isRange && sheet?.[axis].newLines.has(at ?? -1) === true) ? [at] : [];
    });
    if (votes.length === 0) votes.push(span[end].at);
    const known = votes.filter((at) => at !== undefined);
    const places = known.map((at) => (isRange && sheet !== undefined ? sheet[axis].keptBefore(at + end) : at));
    if (known.length < votes.length || new Set(places).size > 1) return undefined;
    const outermost = end === 0 ? Math.min(...known) : Math.max(...known);
    const isCovered = ({ pair, at }: NewLine): boolean => {
      const own = variants.find((variant) => variant.pair.version === pair.version)?.areas[index]?.[axis];
      return own !== undefined && own[0].at <= at && at <= own[1].at;
    };
    return isRange && sheet !== undefined ? widened(sheet[axis], outermost, end === 0 ? -1 : 1, isCovered) : outermost;
  };
  let merged = own;
  for (const axis of AXES) {
    const span = own[axis];
    if (span === undefined) continue;
    const [start, end] = [mergedEnd(axis, span, 0), mergedEnd(axis, span, 1)];
    if (start === undefined || end === undefined) return undefined;
    merged = { ...merged, [axis]: movedSpan(span, start, end) };
  }
  return merged;
}

/** Moves the end of a range over the adjoining new lines, up to the last one that its author had in this range. */
function widened(layout: CombinedLayout, from: number, step: 1 | -1, isCovered: (line: NewLine) => boolean): number {
  let end = from;
  for (let at = from + step; layout.newLines.has(at) || layout.leaving.has(at); at += step)
    if (layout.newLines.get(at)?.some(isCovered) === true) end = at;
  return end;
}

/** Compares each new line that the opened version has copied with its source. */
function* miscopiedCells(view: CombinedView, sheet: CombinedSheet, axis: Axis): Generator<Correction, void> {
  const { target } = sheet;
  const across = ACROSS[axis];
  const copies = [...sheet[axis].newLines.values()].filter((lines) => lines.length > 1 && lines[0]?.pair === target);
  if (copies.length === 0) return;
  const offsets = new Map(target.after.positions(across).map((at) => [view.position(target, 'after', across, at), at]));
  const unique = axis === 'row' ? uniqueColumns(target.before).map((at) => target.column.forward.get(at)) : [];
  for (const [copy, source] of copies) {
    if (copy === undefined || source === undefined) continue;
    for (const cell of source.pair.after.line(axis, source.at)) {
      const offset = offsets.get(view.position(source.pair, 'after', across, cell[across]) ?? -1);
      if (offset === undefined) continue;
      const position = { ...cell, [axis]: copy.at, [across]: offset };
      const own = target.after.cell(position) ?? { ...position, value: '', formula: undefined };
      const isRenumbered =
        unique.includes(offset) &&
        cell.formula === undefined &&
        target.after.line('column', offset).some(({ row, value }) => row !== own.row && value === cell.value);
      const correction = correctionOf(view, target, own, view.content(source.pair, 'after', cell), [source.pair]);
      if (!isRenumbered && correction.versions.length > 0) yield correction;
    }
  }
}

function correctionOf(
  view: CombinedView,
  target: ChangedSheet,
  cell: SheetCell,
  after: CellContent,
  causes: readonly ChangedSheet[],
): Correction {
  const before = view.afterInserting(target, cell);
  const isRight =
    isSameValue(before, after) ||
    (cell.formula !== undefined && meaningOf(String(before)) === meaningOf(String(after)));
  const isLeaving = AXES.some((axis) =>
    view.sheets.get(target.before)?.[axis].leaving.has(view.position(target, 'after', axis, cell[axis]) ?? -1),
  );
  const versions = isRight || isLeaving ? [] : causes.map(({ version }) => version);
  return { ...cellFinding(view, target, cell), within: [], before, after, versions };
}
