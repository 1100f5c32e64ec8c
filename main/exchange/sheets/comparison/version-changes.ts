/** Finds the changes that one version of a workbook has made to the original. */
import type { CellContent, WorkbookChange, WorkbookEdit } from '../../../contract/index.ts';
import type { Layout } from './combined-layout.ts';
import { addressOf, moveReferences, type Axis } from './references.ts';
import { ACROSS, AXES, type SheetCell, type SheetCells } from './sheet-cells.ts';
import { isSameFormula, type SheetPair } from './sheet-pairs.ts';

export interface Finding extends Omit<WorkbookChange, 'edits' | 'isDisputed'>, Omit<WorkbookEdit, 'versions'> {
  /** Identifies the changed place across versions. */
  readonly id: string;
  /** The ids of the removals that would discard this change. */
  readonly within: readonly string[];
  /** Is equal for versions that made the same change at this place. */
  readonly outcome: CellContent;
  readonly isResult: boolean;
  readonly order: readonly [sheet: number, row: number, column: number];
}

export interface Version {
  readonly original: readonly SheetCells[];
  readonly sheets: readonly SheetCells[];
  readonly pairs: readonly SheetPair[];
  readonly layout: Layout;
}

type Side = 'before' | 'after';
type Position = Record<Axis, number>;

const BLANK = { address: '', before: '', after: '', outcome: '', cells: [], within: [], isResult: false } as const;
const ORIGINAL_LAYOUT: Layout = (pair, _side, axis, at) => pair[axis].back.estimates(at)[0];

export function* changesOf(version: Version): Generator<Finding, void> {
  const { original, sheets, pairs } = version;
  for (const [index, sheet] of original.entries()) {
    const pair = pairs.find(({ before }) => before === sheet);
    if (pair !== undefined) yield* new SheetChanges(version, pair, index).all();
    else yield { ...BLANK, kind: 'sheet-removed', id: `${index}`, path: [sheet.name], order: [index, -1, -1] };
  }
  for (const { name, cells } of sheets.filter((sheet) => !pairs.some(({ after }) => after === sheet))) {
    const order = [original.length, -1, -1] as const;
    yield { ...BLANK, kind: 'sheet-added', id: `new ${name}`, path: [name], outcome: JSON.stringify(cells), order };
  }
}

class SheetChanges {
  readonly #version: Version;
  readonly #pair: SheetPair;
  readonly #index: number;

  constructor(version: Version, pair: SheetPair, index: number) {
    this.#version = version;
    this.#pair = pair;
    this.#index = index;
  }

  *all(): Generator<Finding, void> {
    const { before, after } = this.#pair;
    if (before.name !== after.name)
      yield { ...this.#finding('sheet-renamed', 'name'), before: before.name, after: after.name, outcome: after.name };
    for (const axis of AXES) {
      const { forward, back } = this.#pair[axis];
      if (forward.isReordered) {
        const outcome = after.positions(axis).flatMap((at) => back.get(at) ?? []);
        yield { ...this.#finding(`${axis}-moved`, `${axis} order`), outcome: outcome.join() };
      }
      for (const at of forward.unpaired) yield this.#line('before', axis, at);
      for (const at of back.unpaired) yield this.#line('after', axis, at);
    }
    for (const cell of before.cells) {
      const to = this.#counterpart('forward', cell);
      if (to !== undefined) yield* this.#cell(cell, to);
    }
    for (const cell of after.cells) {
      const from = this.#counterpart('back', cell);
      if (from !== undefined && before.cell(from) === undefined) yield* this.#cell(from, cell);
    }
  }

  #finding(kind: Finding['kind'], id: string, { row = -1, column = -1 }: Partial<Position> = {}): Finding {
    const index = this.#index;
    const path = [this.#pair.before.name];
    return { ...BLANK, kind, id: `${index} ${id}`, path, within: [`${index}`], order: [index, row, column] };
  }

  /** A line that only this side has. */
  #line(side: Side, axis: Axis, at: number): Finding {
    const pair = this.#pair;
    const sheet = pair[side];
    const across = ACROSS[axis];
    const shownAt = this.#version.layout(pair, side, axis, at);
    const position = { [axis]: shownAt ?? at };
    const finding =
      side === 'before'
        ? this.#finding(`${axis}-removed`, `${axis} ${at}`, position)
        : this.#finding(`${axis}-added`, `${axis} ${pair.additions[axis].get(at)}`, position);
    return {
      ...finding,
      path: [...finding.path, sheet.label(axis, at)].filter(Boolean),
      address: shownAt === undefined ? '' : addressOf(axis, shownAt),
      cells: sheet.line(axis, at).flatMap((cell) => {
        const offset = this.#version.layout(pair, side, across, cell[across]);
        if (offset === undefined) return [];
        return [{ offset, label: sheet.label(across, cell[across]), content: this.#content(side, cell) }];
      }),
    };
  }

  #counterpart(direction: 'forward' | 'back', position: Position): Position | undefined {
    const [column, row] = AXES.map((axis) => this.#pair[axis][direction].get(position[axis]));
    return row === undefined || column === undefined ? undefined : { row, column };
  }

  *#cell(from: Position, to: Position): Generator<Finding, void> {
    const old = this.#pair.before.cell(from);
    const now = this.#pair.after.cell(to);
    if (old && now && isSameFormula(this.#version.pairs, this.#pair, old, now)) {
      if (old.value !== now.value)
        yield { ...this.#place(from, to), isResult: true, before: old.value, after: now.value, outcome: now.value };
    } else if ((old?.formula ?? old?.value) !== (now?.formula ?? now?.value))
      yield {
        ...this.#place(from, to),
        before: this.#content('before', old),
        after: this.#content('after', now),
        outcome: this.#content('after', now, ORIGINAL_LAYOUT),
      };
  }

  #place(from: Position, to: Position): Finding {
    const { before } = this.#pair;
    const [column, row] = AXES.map((axis) => this.#version.layout(this.#pair, 'after', axis, to[axis]));
    const finding = this.#finding('cell', `${from.row} ${from.column}`, { row: row ?? to.row, column: to.column });
    const labels =
      from.row > before.headingRow ? [before.label('row', from.row), before.label('column', from.column)] : [];
    return {
      ...finding,
      path: [...finding.path, ...labels].filter(Boolean),
      address: row === undefined || column === undefined ? '' : addressOf('column', column) + addressOf('row', row),
      within: [...finding.within, ...AXES.map((axis) => `${this.#index} ${axis} ${from[axis]}`)],
    };
  }

  #content(side: Side, cell: SheetCell | undefined, layout = this.#version.layout): CellContent {
    if (cell?.formula === undefined) return cell?.value ?? '';
    return moveReferences(cell.formula, ({ sheet, axis, at }) => {
      const pair = sheet === undefined ? this.#pair : this.#version.pairs.find((one) => one[side].name === sheet);
      return pair === undefined ? at : layout(pair, side, axis, at);
    });
  }
}
