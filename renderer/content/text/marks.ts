/** Positions other windows' unsaved typing in the local text. */
import type { TypedSplice, TypingWindow } from '../../../main/contract/index.ts';
import { insertionAt, isBlankAt, LINE_BREAK, rebasePiece, separated, standsFirst, type Piece } from './rebase.ts';
import { withoutRivals, type Typing } from './rival-marks.ts';
import { applySplices, authorAt, goesFirst, rebaseTyping, type SavedText, type Typist } from './unsaved.ts';

/** An insertion at `from`, a deletion from `from` to `to`, or just a cursor. */
export interface Mark extends Piece {
  readonly member: string;
}

/** @param mine The local edits of the newest saved text. */
export function computeTypingMarks(
  mine: readonly TypedSplice[],
  saved: readonly SavedText[],
  windows: readonly TypingWindow[],
  self: Typist,
): readonly Mark[] {
  const [newest] = saved;
  if (newest === undefined) return [];
  const { text, by } = newest;
  const typing = windows
    .flatMap((other) => {
      const source = typingOf(saved, other);
      return rebaseTyping(saved, other.unsaved, other.member).map((piece) => ({ piece, other, source }));
    })
    .sort(
      (a, b) =>
        a.piece.from - b.piece.from ||
        (standsFirst(a.piece.insert, b.piece.insert, goesFirst(a.other, b.other, authorAt(saved, a.piece.from)))
          ? -1
          : 1),
    );
  const pieces = typing.map(({ piece }) => piece);
  /** A local edit that others have made too stands where the first of them puts it. */
  const ownerAt = (from: number): Typist => {
    const own = mine.find((one) => one.from === from && isShareable(text, one));
    const twin = own && typing.find(({ piece }) => isSameSplice(own, piece))?.other;
    return twin !== undefined && goesFirst(twin, self, authorAt(saved, from)) ? twin : self;
  };
  const marks = typing.flatMap(({ piece, other, source }, at) => {
    const rival = insertionAt(mine, piece.from);
    const author = rival === '' ? by : authorAt(saved, piece.from);
    const isFirst = standsFirst(piece.insert, rival, goesFirst(other, ownerAt(piece.from), author));
    const earlier = pieces.slice(0, at);
    const isRepeated = isShareable(text, piece) && [...mine, ...earlier].some((one) => isSameSplice(one, piece));
    const drawn = isRepeated
      ? { from: piece.to, to: piece.to, insert: '', cursor: piece.cursor === null ? null : 0 }
      : (separated(text, piece, mine, isFirst) ?? separated(text, piece, earlier, false) ?? piece);
    return rebasePiece(drawn, mine, isFirst).map((one) => ({ ...one, member: other.member, typing: source }));
  });
  marks.sort((a, b) => a.from - b.from);
  return withoutRivals(applySplices(text, mine), marks).map(({ typing: _, ...mark }) => mark);
}

/** A window's edits of the newest saved text that it has too. */
function typingOf(saved: readonly SavedText[], { unsaved }: TypingWindow): Typing {
  for (const { text, fingerprint } of saved) {
    const splices = unsaved.over.find((one) => one.saved === fingerprint)?.splices;
    if (splices !== undefined) return { base: text, splices };
  }
  return { base: '', splices: [] };
}

/** New lines and text on a blank line are never shared: two items may begin alike. */
function isShareable(text: string, { from, to, insert }: TypedSplice): boolean {
  if (insert === '') return from < to;
  return !LINE_BREAK.test(insert) && !isBlankAt(text, from);
}

function isSameSplice(one: TypedSplice, other: TypedSplice): boolean {
  return one.from === other.from && one.to === other.to && one.insert === other.insert;
}
