/**
 * Changes that others made to a saved text, laid over what was typed here since. Both are splices of
 * the same text, and each device lays the same ones, so all see the same: what is put in at one place
 * stands in the order of the windows, and what anybody cuts out is cut out.
 */
import type { TypedSplice } from '../../../main/contract/index.ts';

/** A splice, and where in what it puts in the cursor of its window is; `null`: elsewhere. One that changes nothing holds a cursor alone. */
export interface Piece extends TypedSplice {
  readonly cursor: number | null;
}

/** @param isFirst Where both put something in at one place, theirs stands first. */
export function laidOver(theirs: readonly Piece[], mine: readonly TypedSplice[], isFirst: boolean): readonly Piece[] {
  return theirs.flatMap(({ from, to, insert, cursor }) => {
    const at = offsetAfter(mine, from, isFirst);
    return [
      ...(insert === '' && cursor === null ? [] : [{ from: at, to: at, insert, cursor }]),
      ...keptOf(mine, from, to),
    ];
  });
}

/** The changes with the cursor at its place among them. @param length Of the text that they are of. */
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

/** Where an offset of a text is after splices. @param isFirst Before what they put in there. */
export function offsetAfter(splices: readonly TypedSplice[], at: number, isFirst: boolean): number {
  let shift = 0;
  for (const { from, to, insert } of splices) {
    if (from > at || (from === at && isFirst)) break;
    if (to > at) return from + shift + insert.length;
    shift += insert.length - (to - from);
  }
  return at + shift;
}

/** The parts of a stretch that splices have left, as cuts of the text that they make. */
function keptOf(splices: readonly TypedSplice[], start: number, end: number): readonly Piece[] {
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
