/**
 * Rebases remote splices onto local ones; both apply to the same saved text. Every device gets the same result:
 * insertions at one offset are ordered by window id, and text that anyone deletes is deleted.
 */
import type { TypedSplice } from '../../../main/contract/index.ts';

/** A splice with the cursor's offset inside its insertion, or `null`. An empty splice carries only a cursor. */
export interface Piece extends TypedSplice {
  readonly cursor: number | null;
}

/** @param isFirst Whether the remote insertion comes first when both sides insert at the same offset. */
export function rebase(theirs: readonly Piece[], mine: readonly TypedSplice[], isFirst: boolean): readonly Piece[] {
  return theirs.flatMap(({ from, to, insert, cursor }) => {
    const at = mapOffset(mine, from, isFirst);
    return [
      ...(insert === '' && cursor === null ? [] : [{ from: at, to: at, insert, cursor }]),
      ...mapDeletion(mine, from, to),
    ];
  });
}

/**
 * Attaches the cursor to the splice that contains it, or adds an empty splice for it. @param length The length of the
 * text before the splices.
 */
export function withCursor(splices: readonly TypedSplice[], cursor: number | null, length: number): readonly Piece[] {
  const pieces: Piece[] = [];
  let [left, shift] = [cursor, 0];
  const alone = (at: number): void => {
    const from = Math.min(at, length);
    pieces.push({ from, to: from, insert: '', cursor: 0 });
    left = null;
  };
  for (const splice of splices) {
    const start = splice.from + shift;
    if (left !== null && left < start) alone(left - shift);
    const isHere = left !== null && left <= start + splice.insert.length;
    pieces.push({ ...splice, cursor: isHere && left !== null ? left - start : null });
    if (isHere) left = null;
    shift += splice.insert.length - (splice.to - splice.from);
  }
  if (left !== null) alone(left - shift);
  return pieces;
}

/** Maps an offset through splices. @param isFirst Whether the offset stays before text inserted exactly there. */
export function mapOffset(splices: readonly TypedSplice[], at: number, isFirst: boolean): number {
  let shift = 0;
  for (const { from, to, insert } of splices) {
    if (from > at || (from === at && isFirst)) break;
    if (to > at) return from + shift + insert.length;
    shift += insert.length - (to - from);
  }
  return at + shift;
}

/** Maps the deletion of a range through splices, as deletions of the parts that they left. */
function mapDeletion(splices: readonly TypedSplice[], start: number, end: number): readonly Piece[] {
  const cuts: Piece[] = [];
  const cut = (from: number, to: number, shift: number): void => {
    if (from < to) cuts.push({ from: from + shift, to: to + shift, insert: '', cursor: null });
  };
  let [at, shift] = [start, 0];
  for (const { from, to, insert } of splices) {
    if (from >= end) break;
    cut(at, from, shift);
    shift += insert.length - (to - from);
    at = Math.max(at, to);
  }
  cut(at, end, shift);
  return cuts;
}
