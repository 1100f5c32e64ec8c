/** Positions other windows' unsaved typing in the local text. */
import type { TypingWindow } from '../../../main/contract/index.ts';
import { rebase, type Piece } from './rebase.ts';
import { goesFirst, rebaseTyping, typedSplices, type SavedText, type Typist } from './unsaved.ts';

/** An insertion at `from`, a deletion from `from` to `to`, or just a cursor. */
export interface Mark extends Piece {
  readonly member: string;
}

/** @param cursor The local cursor's offset in `text`. */
export function computeTypingMarks(
  text: string,
  saved: readonly SavedText[],
  others: readonly TypingWindow[],
  self: Typist,
  cursor: number | null = null,
): readonly Mark[] {
  const [newest] = saved;
  if (newest === undefined) return [];
  const mine = typedSplices(newest.text, text, cursor);
  const placed = others.flatMap((other) =>
    rebaseTyping(saved, other.unsaved, other.member).flatMap((piece) =>
      // A local deletion can move two marks to the same offset; `savedAt` preserves their order.
      rebase([piece], mine, goesFirst(other, self, newest.by)).map((one) => ({
        mark: { ...one, member: other.member },
        other,
        savedAt: piece.from,
      })),
    ),
  );
  return placed
    .sort(
      (a, b) => a.mark.from - b.mark.from || a.savedAt - b.savedAt || (goesFirst(a.other, b.other, newest.by) ? -1 : 1),
    )
    .map(({ mark }) => mark);
}
