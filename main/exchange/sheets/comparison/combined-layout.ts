/** The positions that rows or columns have in one version of a sheet, after all others' new ones are inserted. */
import { countWhile, type Alignment } from './alignment.ts';
import { isTyped } from './meaning.ts';
import type { ChangedSheet } from './new-lines.ts';
import { areasOf, type Axis } from './references.ts';
import { ACROSS } from './sheet-cells.ts';
import type { Side } from './sheet-pairs.ts';

export interface NewLine {
  readonly pair: ChangedSheet;
  /** The position in that version. */
  readonly at: number;
}

export class CombinedLayout {
  /** The version that the lines are inserted into. */
  readonly target: ChangedSheet;
  readonly #axis: Axis;
  /** For each inserted line, the position in the target that it pushes away. Ascending. */
  readonly #anchors: readonly number[];
  /** By the ids in `additions`. */
  readonly #positions = new Map<string, number>();
  /** By position, the versions that have each new line. The target comes first. */
  readonly newLines = new Map<number, NewLine[]>();
  /** The positions of the lines that another version has removed, and no version has changed. */
  readonly leaving: ReadonlySet<number>;
  /** The positions of the original's lines that all versions have. Ascending. */
  readonly #kept: readonly number[];

  constructor(target: ChangedSheet, others: readonly ChangedSheet[], axis: Axis) {
    this.target = target;
    this.#axis = axis;
    const inserted = [...anchorsIn(target, others, axis)].sort(([, a], [, b]) => a - b);
    this.#anchors = inserted.map(([, anchor]) => anchor);
    for (const [index, [id, anchor]] of inserted.entries()) this.#positions.set(id, anchor + index);
    for (const [at, id] of target.additions[axis]) this.#positions.set(id, this.#pushed(at));
    for (const pair of [target, ...others])
      for (const [at, id] of pair.additions[axis]) {
        const position = this.#positions.get(id) ?? -1;
        this.newLines.getOrInsert(position, []).push({ pair, at });
      }
    const positions = (lines: readonly number[]): number[] =>
      lines.flatMap((at) => this.position(target, 'before', at) ?? []).filter((at) => !this.newLines.has(at));
    this.leaving = new Set(positions([...target.removed[axis]].filter((at) => !isDefended(target, others, axis, at))));
    this.#kept = positions(target.before.positions(axis).filter((at) => !target.removed[axis].has(at))).sort(
      (a, b) => a - b,
    );
  }

  /** `undefined` for a line that the target has removed. */
  position(pair: ChangedSheet, side: Side, at: number): number | undefined {
    if (side === 'after' && pair === this.target) return this.#pushed(at);
    const added = side === 'after' ? pair.additions[this.#axis].get(at) : undefined;
    if (added !== undefined) return this.#positions.get(added);
    const original = side === 'before' ? at : pair[this.#axis].back.nearest(at);
    const { forward } = this.target[this.#axis];
    return forward.unpaired.has(original) ? undefined : this.#pushed(forward.nearest(original));
  }

  /** Counts the kept lines before a position. Positions with one count differ only by new, removed or empty lines. */
  keptBefore(position: number): number {
    return countWhile(this.#kept, (kept) => kept < position);
  }

  #pushed(at: number): number {
    return at + countWhile(this.#anchors, (anchor) => anchor <= at);
  }
}

/** By id, the position in the target before which each line is inserted. */
function anchorsIn(target: ChangedSheet, others: readonly ChangedSheet[], axis: Axis): ReadonlyMap<string, number> {
  const own = new Map([...target.additions[axis]].map(([at, id]) => [id, at]));
  const anchors = new Map<string, number>();
  for (const pair of others) {
    const additions = pair.additions[axis];
    let anchor = 0;
    for (const [at, id] of additions) {
      // Consecutive new lines stay together.
      if (!additions.has(at - 1)) anchor = anchorOf(target[axis], pair[axis].back.nearest(at));
      const copied = own.get(id);
      if (copied !== undefined) anchor = copied + 1;
      else {
        // They follow the target's own new lines at this place, but precede a new total.
        while (target.additions[axis].has(anchor) && !isTotal(target, axis, anchor)) anchor += 1;
        anchors.set(id, anchor);
      }
    }
  }
  return anchors;
}

/** The position of a line of the original in the target. Lines that the target has removed leave no gap. */
function anchorOf({ forward }: Alignment, original: number): number {
  let at = original;
  while (forward.get(original) === undefined && forward.unpaired.has(at - 1)) at -= 1;
  return forward.nearest(at);
}

/** Whether the line sums up lines before it, with a formula that was not filled down. */
function isTotal({ after }: ChangedSheet, axis: Axis, at: number): boolean {
  return after
    .line(axis, at)
    .some(
      (cell) =>
        areasOf(cell.formula ?? '').some(
          ({ sheet, [axis]: span }) =>
            sheet === undefined && span !== undefined && span[0].at < span[1].at && span[1].at < at,
        ) && !after.isFilled(cell),
    );
}

/** Whether a version has changed a value in a line of the original, so that its removal is disputed. */
function isDefended(target: ChangedSheet, others: readonly ChangedSheet[], axis: Axis, at: number): boolean {
  const across = ACROSS[axis];
  return [target, ...others].some((pair) =>
    pair.after.line(axis, pair[axis].forward.get(at) ?? -1).some((cell) => {
      const original = { ...cell, [axis]: at, [across]: pair[across].back.get(cell[across]) ?? -1 };
      return isTyped(cell) && pair.before.cell(original)?.value !== cell.value;
    }),
  );
}
