/** Finds the changes that one version of a workbook has made to the original. */
import type { CellContent, WorkbookChange, WorkbookEdit } from '../../../contract/index.ts';
import { isResized, isSameValue, tokenOf, type SheetCell } from './meaning.ts';
import type { ChangedSheet } from './new-lines.ts';
import { addressOf, areasOf, type Axis } from './references.ts';
import { ACROSS, AXES, type SheetCells } from './sheet-cells.ts';
import { editedEnds, pairOf, type EditedEnd, type Position, type Side } from './sheet-pairs.ts';

export interface Finding extends Omit<WorkbookChange, 'edits' | 'isDisputed'>, Omit<WorkbookEdit, 'versions'> {
  /** The ids of the changes that conflict with this one: removals around it, and edits in an array formula's range. */
  readonly within: readonly string[];
  /** Is equal for versions that made the same change at this place. */
  readonly outcome: CellContent;
  readonly isResult: boolean;
  readonly order: readonly [sheet: number, row: number, column: number];
}

/** Decides the addresses and the formulas that a list shows. */
export interface View {
  /** The position at which a line of the original or of a version is shown; `undefined` if it has none. */
  position(pair: ChangedSheet, side: Side, axis: Axis, at: number): number | undefined;
  content(pair: ChangedSheet, side: Side, cell: SheetCell | undefined): CellContent;
  /** Is equal for cells of different versions that mean the same. */
  outcome(pair: ChangedSheet, cell: SheetCell | undefined): CellContent;
}

export interface Version {
  readonly original: readonly SheetCells[];
  readonly sheets: readonly SheetCells[];
  readonly pairs: readonly ChangedSheet[];
  readonly view: View;
}

const BLANK = { address: '', before: '', after: '', outcome: '', cells: [], within: [], isResult: false } as const;

export function* changesOf(version: Version): Generator<Finding, void> {
  const { original, sheets, pairs } = version;
  for (const [index, sheet] of original.entries()) {
    const pair = pairs.find(({ before }) => before === sheet);
    if (pair !== undefined) yield* new SheetChanges(version, pair).all();
    else yield { ...BLANK, kind: 'sheet-removed', id: `${index}`, path: [sheet.name], order: [index, -1, -1] };
  }
  for (const { name, cells } of sheets.filter((sheet) => !pairs.some(({ after }) => after === sheet))) {
    const order = [original.length, -1, -1] as const;
    const outcome = JSON.stringify(cells.map((cell) => [cell.row, cell.column, tokenOf(cell), targetsOf(pairs, cell)]));
    yield { ...BLANK, kind: 'sheet-added', id: `new ${name}`, path: [name], outcome, order };
  }
}

/** The targets of a formula in a new sheet, by the original's sheets and lines. All new lines count as the same. */
function targetsOf(pairs: readonly ChangedSheet[], { formula = '' }: SheetCell): readonly unknown[] {
  return areasOf(formula).map((area) => {
    const name = area.sheet?.toUpperCase();
    const pair = pairs.find(({ after }) => after.name.toUpperCase() === name);
    const ends = AXES.map((axis) => area[axis]?.map(({ at }) => (pair === undefined ? at : pair[axis].back.get(at))));
    return [pair?.index ?? name, ends];
  });
}

/** Names a cell of a version by its place, without a change. The address of an array formula is its range. */
export function cellFinding(view: View, pair: ChangedSheet, cell: Position & Pick<SheetCell, 'size'>): Finding {
  const from = originOf(pair, cell);
  const [sheet, place] = from === undefined ? [pair.after, cell] : [pair.before, from];
  const [column, row] = AXES.map((axis) => view.position(pair, 'after', axis, cell[axis]));
  const lines = AXES.map((axis) => pair.additions[axis].get(cell[axis]) ?? pair[axis].back.get(cell[axis]));
  const finding = sheetFinding(pair, 'cell', `cell ${lines.join(' ')}`, { row: row ?? cell.row, column: cell.column });
  const labels =
    place.row > sheet.headingRow
      ? [sheet.label('row', place.row) || pair.after.label('row', cell.row), sheet.label('column', place.column)]
      : [];
  return {
    ...finding,
    path: [...finding.path, ...labels].filter(Boolean),
    address: row === undefined || column === undefined ? '' : rangeAt({ row, column }, cell.size),
    within: [
      ...finding.within,
      ...(from === undefined ? [] : AXES.map((axis) => `${pair.index} ${axis} ${from[axis]}`)),
    ],
  };
}

function rangeAt(first: Position, size = { row: 1, column: 1 }): string {
  const last = { row: first.row + size.row - 1, column: first.column + size.column - 1 };
  const corners = [first, last].map(({ row, column }) => addressOf('column', column) + addressOf('row', row));
  return [...new Set(corners)].join(':');
}

/** The position that a version's cell has in the original; `undefined` in a new line. */
export function originOf(pair: ChangedSheet, cell: Position): Position | undefined {
  const [column, row] = AXES.map((axis) =>
    pair.additions[axis].has(cell[axis]) ? undefined : pair[axis].back.get(cell[axis]),
  );
  return row === undefined || column === undefined ? undefined : { row, column };
}

/** The position that a cell of the original has in a version; `undefined` if its line is gone or holds a new entry. */
export function counterpartOf(pair: ChangedSheet, cell: Position): Position | undefined {
  const [column, row] = AXES.map((axis) => pair[axis].forward.get(cell[axis]));
  return row === undefined || column === undefined || pair.additions.row.has(row) ? undefined : { row, column };
}

function sheetFinding(
  { index, before }: ChangedSheet,
  kind: Finding['kind'],
  id: string,
  { row = -1, column = -1 }: Partial<Position> = {},
): Finding {
  return {
    ...BLANK,
    kind,
    id: `${index} ${id}`,
    path: [before.name],
    within: [`${index}`],
    order: [index, row, column],
  };
}

class SheetChanges {
  readonly #version: Version;
  readonly #pair: ChangedSheet;
  /** The rows and columns of the cells that entering an array formula in its range replaces. */
  readonly #overwritten: ReadonlySet<string>;

  constructor(version: Version, pair: ChangedSheet) {
    this.#version = version;
    this.#pair = pair;
    const filled = pair.after.cells.flatMap(({ size, formula, results }) => (size && formula ? (results ?? []) : []));
    this.#overwritten = new Set(filled.map(({ row, column }) => `${row} ${column}`));
  }

  *all(): Generator<Finding, void> {
    const { before, after } = this.#pair;
    if (before.name !== after.name)
      yield {
        ...sheetFinding(this.#pair, 'sheet-renamed', 'name'),
        before: before.name,
        after: after.name,
        outcome: after.name,
      };
    for (const axis of AXES) {
      const { forward, back } = this.#pair[axis];
      if (forward.isReordered) {
        const outcome = after.positions(axis).flatMap((at) => back.get(at) ?? []);
        yield {
          ...sheetFinding(this.#pair, `${axis}-moved`, `${axis} order`),
          outcome: outcome.filter((at) => !this.#pair.removed[axis].has(at)).join(),
        };
      }
      for (const at of forward.unpaired) if (this.#pair.removed[axis].has(at)) yield this.#line('before', axis, at);
      for (const at of this.#pair.additions[axis].keys()) yield this.#line('after', axis, at);
    }
    for (const cell of before.cells) {
      const to = counterpartOf(this.#pair, cell);
      if (to !== undefined) yield* this.#cell(cell, to);
    }
    for (const cell of after.cells) {
      const from = originOf(this.#pair, cell);
      if (from !== undefined && before.cell(from) === undefined) yield* this.#cell(from, cell);
    }
  }

  /** A line that only this side has. */
  #line(side: Side, axis: Axis, at: number): Finding {
    const pair = this.#pair;
    const sheet = pair[side];
    const across = ACROSS[axis];
    const shownAt = this.#version.view.position(pair, side, axis, at);
    const position = { [axis]: shownAt ?? at };
    const finding =
      side === 'before'
        ? sheetFinding(this.#pair, `${axis}-removed`, `${axis} ${at}`, position)
        : sheetFinding(this.#pair, `${axis}-added`, `${axis} ${pair.additions[axis].get(at)}`, position);
    return {
      ...finding,
      path: [...finding.path, sheet.label(axis, at)].filter(Boolean),
      address: shownAt === undefined ? '' : addressOf(axis, shownAt),
      cells: sheet.line(axis, at).flatMap((cell) => {
        const offset = this.#version.view.position(pair, side, across, cell[across]);
        if (offset === undefined) return [];
        return [
          { offset, label: sheet.label(across, cell[across]), content: this.#version.view.content(pair, side, cell) },
        ];
      }),
    };
  }

  *#cell(from: Position, to: Position): Generator<Finding, void> {
    const { pairs, view } = this.#version;
    const pair = this.#pair;
    const old = pair.before.cell(from);
    const now = pair.after.cell(to);
    if (now === undefined && this.#overwritten.has(`${to.row} ${to.column}`)) return;
    const ends = isResized(old, now) ? undefined : editedEnds(pairs, pair, old, now);
    if (ends?.length === 0 || (old?.formula === undefined && now?.formula === undefined)) {
      const [before, after] = [old?.value ?? '', now?.value ?? ''];
      if (!isSameValue(before, after))
        yield { ...cellFinding(view, pair, to), isResult: ends !== undefined, before, after, outcome: after };
    } else yield* this.#formulaEdit(old, now, to, ends);
    if (now?.results !== undefined) yield* this.#arrayResults(old, now);
  }

  *#formulaEdit(
    old: SheetCell | undefined,
    now: SheetCell | undefined,
    to: Position,
    ends: readonly EditedEnd[] | undefined,
  ): Generator<Finding, void> {
    const { view } = this.#version;
    const pair = this.#pair;
    const finding = cellFinding(view, pair, now ?? to);
    // A reference that only follows new lines is no reason to keep a line that another version removed.
    const isUpkeep = ends?.every((end) => this.#leadsToNewLine(end)) === true;
    if (isUpkeep && finding.address === '') return;
    const outcome = view.outcome(pair, now);
    const range = isResized(old, now) ? JSON.stringify(now?.size) : '';
    yield {
      ...finding,
      within: isUpkeep ? [] : [...finding.within, ...this.#filledIds(now)],
      before: view.content(pair, 'before', old),
      after: view.content(pair, 'after', now),
      outcome: now?.results?.length ? `{${outcome}}${range}` : outcome,
    };
  }

  /** The cells that an array formula fills. Clearing a cell for a dynamic array is an edit of its own. */
  #filledIds(formula: SheetCell | undefined): readonly string[] {
    return (formula?.results ?? []).flatMap((cell) => {
      const from = originOf(this.#pair, cell);
      if (from === undefined || (formula?.size === undefined && this.#pair.before.cell(from) !== undefined)) return [];
      return cellFinding(this.#version.view, this.#pair, cell).id;
    });
  }

  /** Compares the results of an array formula by their distance from it. */
  *#arrayResults(old: SheetCell | undefined, now: SheetCell): Generator<Finding, void> {
    const byOffset = ({ row, column, results = [] }: SheetCell): ReadonlyMap<string, SheetCell> =>
      new Map(results.map((cell) => [`${cell.row - row} ${cell.column - column}`, cell]));
    const [olds, nows] = [old && byOffset(old), byOffset(now)];
    const { id } = cellFinding(this.#version.view, this.#pair, now);
    for (const offset of new Set([...(olds?.keys() ?? []), ...nows.keys()])) {
      const [rows = 0, columns = 0] = offset.split(' ').map(Number);
      const to = { row: now.row + rows, column: now.column + columns };
      const from = originOf(this.#pair, to);
      const replaced = olds?.get(offset) ?? (from && this.#pair.before.cell(from));
      const [before = '', after = ''] = [replaced?.value, nows.get(offset)?.value];
      if (isSameValue(before, after)) continue;
      const finding = cellFinding(this.#version.view, this.#pair, to);
      yield { ...finding, id: `${id} ${offset}`, isResult: true, before, after, outcome: after };
    }
  }

  #leadsToNewLine({ area, axis, end }: EditedEnd): boolean {
    const pair = pairOf(this.#version.pairs, this.#pair, 'after', area);
    return pair?.additions[axis].has(area[axis]?.[end].at ?? -1) === true;
  }
}
