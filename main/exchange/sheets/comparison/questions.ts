/** Finds cells that may be wrong in the combined workbook, where only a person can tell. */
import type { CombinedSheet, CombinedView, Source } from './combined-view.ts';
import type { Correction } from './corrections.ts';
import { isTyped, tokenOf, type SheetCell } from './meaning.ts';
import { uniqueColumns, type ChangedSheet } from './new-lines.ts';
import { movedSpan, replaceAreas, type Area } from './references.ts';
import { AXES } from './sheet-cells.ts';
import { cellFinding, originOf } from './version-changes.ts';

/** The values that several versions gave to different new rows, in a column where no value repeats. */
export function* duplicates(view: CombinedView): Generator<Correction, void> {
  for (const sheet of view.sheets.values()) {
    const unique = sheet.others.map(({ after, column }) => uniqueColumns(after).map((at) => column.back.get(at)));
    for (const original of uniqueColumns(sheet.target.before))
      if (unique.every((columns) => columns.includes(original))) yield* duplicatesIn(view, sheet, original);
  }
}

/** @param original The column's position in the original. */
function* duplicatesIn(
  view: CombinedView,
  { target, others, row: layout }: CombinedSheet,
  original: number,
): Generator<Correction, void> {
  const column = target.column.forward.get(original) ?? -1;
  const firsts = new Map<string, { readonly version: number; readonly position: number | undefined }>();
  for (const pair of [target, ...others]) {
    const isNew = (cell: SheetCell): boolean => isTyped(cell) && oldCellOf(pair, cell) === undefined;
    for (const cell of pair.after.line('column', pair.column.forward.get(original) ?? -1).filter(isNew)) {
      const position = layout.position(pair, 'after', cell.row);
      const first = firsts.getOrInsert(tokenOf(cell), { version: pair.version, position });
      const [line] = layout.newLines.get(position ?? -1) ?? [];
      const isRenumbered = line?.pair === target && target.after.cell({ row: line.at, column })?.value !== cell.value;
      if (first.version === pair.version || first.position === position || isRenumbered) continue;
      const versions = [first.version, pair.version];
      yield { ...cellFinding(view, pair, cell), question: 'duplicate', after: cell.value, versions };
    }
  }
}

/** The new formulas with a range that ends where another version has added lines, which their author never saw. */
export function* shortRanges(view: CombinedView): Generator<Correction, void> {
  const asked = new Set<string>();
  for (const { target, others } of view.sheets.values())
    for (const pair of [target, ...others])
      for (const cell of pair.after.cells) {
        const { formula } = cell;
        const old = formula === undefined ? undefined : oldCellOf(pair, cell);
        if (formula === undefined || (old !== undefined && tokenOf(old) === tokenOf(cell))) continue;
        const causes = new Set<number>();
        const after = replaceAreas(formula, (area) => extended(view, { pair, side: 'after', cell }, area, causes));
        if (causes.size === 0) continue;
        const finding = cellFinding(view, pair, cell);
        if (finding.address === '' || asked.has(finding.id)) continue;
        asked.add(finding.id);
        const before = view.content(pair, 'after', cell);
        yield { ...finding, question: 'short-range', before, after, versions: [...causes] };
      }
}

/** Extends a range over the other versions' new lines that follow it, and adds those versions to `causes`. */
function extended(view: CombinedView, source: Source, written: Area, causes: Set<number>): Area | undefined {
  const { pair, cell } = source;
  const sheet = view.sheetOf(pair, written);
  let area = view.area(source, written);
  for (const axis of AXES) {
    const span = area?.[axis];
    if (area === undefined || sheet === undefined || span === undefined || span[0].at === span[1].at) continue;
    const own = sheet.target.before === pair.before ? view.position(pair, 'after', axis, cell[axis]) : undefined;
    let last = span[1].at;
    for (; last !== own; last += 1) {
      const lines = sheet[axis].newLines.get(last + 1) ?? [];
      if (lines.length === 0 || lines.some((line) => line.pair.version === pair.version)) break;
      for (const line of lines) causes.add(line.pair.version);
    }
    area = { ...area, [axis]: movedSpan(span, span[0].at, last) };
  }
  return area;
}

function oldCellOf(pair: ChangedSheet, cell: SheetCell): SheetCell | undefined {
  const from = originOf(pair, cell);
  return from && pair.before.cell(from);
}
