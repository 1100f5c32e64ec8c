/** Positions other windows' unsaved typing in the local text. */
import type { TypingWindow } from '../../../main/contract/index.ts';
import { rebase, type Piece } from './rebase.ts';
import { rebaseTyping, typedSplices, type SavedText } from './unsaved.ts';

/** An insertion at `from`, a deletion from `from` to `to`, or just a cursor. */
export interface Mark extends Piece {
  readonly member: string;
}

/** @param self This window's id. Insertions at the same offset are ordered by window id. */
export function marksOf(
  text: string,
  saved: readonly SavedText[],
  others: readonly TypingWindow[],
  self: string,
): readonly Mark[] {
  const [newest] = saved;
  if (newest === undefined) return [];
  const mine = typedSplices(newest.text, text);
  const placed = others.flatMap(({ member, window, unsaved }) =>
    rebaseTyping(saved, unsaved, member).flatMap((piece) =>
      // A local deletion can move two marks to the same offset; `savedAt` preserves their order.
      rebase([piece], mine, window < self).map((one) => ({ mark: { ...one, member }, window, savedAt: piece.from })),
    ),
  );
  return placed
    .sort((a, b) => a.mark.from - b.mark.from || a.savedAt - b.savedAt || (a.window < b.window ? -1 : 1))
    .map(({ mark }) => mark);
}
