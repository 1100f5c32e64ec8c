/** The positions that cells have in one version after the new rows and columns of all others are inserted into it. */
import { countWhile } from './alignment.ts';
import type { Axis } from './references.ts';
import { AXES } from './sheet-cells.ts';
import type { SheetPair } from './sheet-pairs.ts';

/** Gives the position at which a line of the original or of a version is shown; `undefined` if it has none. */
export type Layout = (pair: SheetPair, side: 'before' | 'after', axis: Axis, at: number) => number | undefined;

interface Insertions {
  /** For each inserted line, the position in the target that it pushes away. Ascending. */
  readonly anchors: readonly number[];
  /** By the ids in `additions`. */
  readonly positions: ReadonlyMap<string, number>;
}

export function combinedLayout(versions: readonly (readonly SheetPair[])[], into: number): Layout {
  const targets = new Map(
    versions[into]?.map((target) => {
      const others = versions.flat().filter((pair) => pair !== target && pair.before === target.before);
      const [column, row] = AXES.map((axis) => insertionsInto(target, others, axis));
      return [target.before, { target, row, column }];
    }),
  );
  return (pair, side, axis, at) => {
    const target = targets.get(pair.before)?.target;
    const insertions = targets.get(pair.before)?.[axis];
    if (target === undefined || insertions === undefined) return undefined;
    const { back } = pair[axis];
    if (side === 'after' && pair === target) return pushed(insertions.anchors, at);
    const added = pair.additions[axis].get(at);
    if (side === 'after' && added !== undefined) return insertions.positions.get(added);
    const original = side === 'before' ? at : back.nearest(at);
    const { forward } = target[axis];
    return forward.unpaired.has(original) ? undefined : pushed(insertions.anchors, forward.nearest(original));
  };
}

function insertionsInto(target: SheetPair, others: readonly SheetPair[], axis: Axis): Insertions {
  const own = new Map([...target.additions[axis]].map(([at, id]) => [id, at]));
  const added = new Map<string, number>();
  for (const pair of others) {
    const { back } = pair[axis];
    let anchor = 0;
    for (const [at, id] of pair.additions[axis]) {
      // Consecutive new lines stay together.
      if (!back.unpaired.has(at - 1)) anchor = target[axis].forward.nearest(back.nearest(at));
      const copied = own.get(id);
      if (copied === undefined) added.set(id, anchor);
      else anchor = copied + 1;
    }
  }
  const sorted = [...added].sort(([, a], [, b]) => a - b);
  const anchors = sorted.map(([, anchor]) => anchor);
  const positions = new Map(sorted.map(([id, anchor], index) => [id, anchor + index]));
  for (const [id, at] of own) positions.set(id, pushed(anchors, at));
  return { anchors, positions };
}

function pushed(anchors: readonly number[], at: number): number {
  return at + countWhile(anchors, (anchor) => anchor <= at);
}
