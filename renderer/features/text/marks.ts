/** Draws text that others type into the text that is typed here. */
import type { TypingWindow } from '../../../main/contract/index.ts';
import { laidOver, type Piece } from './rebase.ts';
import { typedOver, typedSplices, type SavedText } from './unsaved.ts';

/** Letters to show at `from`, letters from `from` to `to` that are gone there, or a cursor alone. */
export interface Mark extends Piece {
  readonly member: string;
}

/** @param self This window: of two that write at one place, the one with the lower name stands first. */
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
    typedOver(saved, unsaved, member).flatMap((piece) =>
      // A cut may have parted two marks that now are at one place.
      laidOver([piece], mine, window < self).map((one) => ({ mark: { ...one, member }, window, savedAt: piece.from })),
    ),
  );
  return placed
    .sort((a, b) => a.mark.from - b.mark.from || a.savedAt - b.savedAt || (a.window < b.window ? -1 : 1))
    .map(({ mark }) => mark);
}
