/**
 * Finds concurrent edits that change one word or number differently. Interleaving them would invent a value or drop a
 * correction, so they are a conflict:
 *
 *     55 °C        58, 52             nobody wrote 582
 *     250 µl       100, 500           100 would drop the 500
 *     sample       samples, probe     nobody wrote probes
 *
 * People who write on at one place also join their letters, but neither changes an existing word. The recent saves tell
 * the two cases apart: they show where each person stopped typing, and whether that was new text or a correction.
 */
import { changesFromSplices, invert, splicesOf, type Splice } from '../../../main/shared/merge/changes.ts';
import { overlaps, touches, type Span } from '../../../main/shared/span.ts';
import { listPositions } from './list-numbers.ts';
import { chained, type Merged, type Typed } from './merge-typing.ts';
import { isBlankAt, mapOffset } from './rebase.ts';
import type { Texts } from './table-merge.ts';
import { mapSpan, NUMBER, tokensAt, WORD, wordingIn, type Token, type Wording } from './tokens.ts';
import { applySplices, type RecentSave } from './unsaved.ts';

/** What a member's latest save has inserted. The span is empty if it only erased text. */
interface SavedEdit extends Span, Pick<RecentSave, 'by' | 'sides'> {
  /** Whether the edit ended in a word that it changed or erased. */
  readonly isCorrection: boolean;
}

export interface Interleaved {
  readonly texts: Texts;
  readonly typed: Typed;
  readonly merged: Required<Merged>;
  readonly isMarkdown: boolean;
}

export function hasRivalEdits(interleaved: Interleaved): boolean {
  const { texts, typed } = interleaved;
  let known: readonly SavedEdit[] | undefined;
  const saved = (): readonly SavedEdit[] => (known ??= (typed.recentSaves?.() ?? []).reduce(withEditsOf, []));
  const meeting = typed.own.filter(({ from, to }) => from === to && typed.others.some((other) => other.from === from));
  // A word may have been erased and saved before its replacements were typed.
  const isGap = ({ from, to, isCorrection }: SavedEdit): boolean =>
    isCorrection && from === to && meeting.some((splice) => splice.from === from) && !isBlankAt(texts.common, to);
  return (
    isDisputed(interleaved, NUMBER, () => true) ||
    isDisputed(interleaved, WORD, (span) => !isWritingOn(texts.common, typed, saved(), span)) ||
    (meeting.length > 0 && saved().some((edit) => isGap(edit) && isRefilled(interleaved, edit)))
  );
}

/** Whether an undo would change a number that a teammate has changed since, or a word in which they erased letters. */
export function hasRivalUndo(interleaved: Interleaved): boolean {
  const isRetyped = (span: Span): boolean =>
    interleaved.typed.others.some((splice) => splice.from < splice.to && overlaps(splice, span));
  return isDisputed(interleaved, NUMBER, () => true) || isDisputed(interleaved, WORD, isRetyped);
}

/** @param counts Receives the span of each dispute in the common text. */
function isDisputed(interleaved: Interleaved, pattern: RegExp, counts: (span: Span) => boolean): boolean {
  const { texts, typed } = interleaved;
  if (typed.own.length === 0 || typed.others.length === 0) return false;
  const isRival = (token: Token): boolean =>
    !isErasedAlike(typed, token) &&
    isReworded(interleaved, token, pattern) &&
    !isRenumbered(interleaved, token) &&
    counts(token);
  return (
    tokensOfBoth(texts.common, typed.own, typed.others, pattern).some(isRival) ||
    inventedSpans(interleaved, pattern).some(counts)
  );
}

function tokensOfBoth(text: string, one: readonly Span[], other: readonly Span[], pattern: RegExp): readonly Token[] {
  return one
    .flatMap((span) => tokensAt(text, span, pattern))
    .filter((token) => other.some((span) => touches(span, token)));
}

/** Whether both sides erase the whole token, and put the same text in its place. */
function isErasedAlike({ own, others }: Typed, token: Span): boolean {
  const [one, other] = [own, others].map((side) => side.find(({ from, to }) => from <= token.from && token.to <= to));
  return one !== undefined && one.insert === other?.insert;
}

/** Whether both sides change the token, and either do so differently, or the merge repeats their change. */
function isReworded({ texts, typed, merged }: Interleaved, token: Token, pattern: RegExp): boolean {
  const one = wordingIn(texts.mine, typed.own, token, pattern);
  const other = wordingIn(texts.theirs, typed.others, token, pattern);
  if (one.includes(token.text) || other.includes(token.text)) return false;
  if (differ(one, other)) return true;
  const both = wordingIn(merged.text, chained(texts.common, typed.own, merged.rebased.remote), token, pattern);
  const countIn = (wording: Wording, text: string): number => wording.filter((word) => word === text).length;
  return one.some((text) => countIn(both, text) > Math.max(countIn(one, text), countIn(other, text)));
}

/** One side may add words to a correction that both make. */
function differ(one: Wording, other: Wording): boolean {
  const [left, right] = [`\n${one.join('\n')}\n`, `\n${other.join('\n')}\n`];
  return !left.includes(right) && !right.includes(left);
}

/** Whether the token numbers a list item that has another position on either side. */
function isRenumbered({ texts, typed, isMarkdown }: Interleaved, token: Token): boolean {
  const position = isMarkdown ? listPositions(texts.common).get(token.to) : undefined;
  const hasMoved = (side: string, splices: readonly Splice[]): boolean =>
    (listPositions(side).get(mapOffset(splices, token.to, false)) ?? position) !== position;
  return position !== undefined && (hasMoved(texts.mine, typed.own) || hasMoved(texts.theirs, typed.others));
}

/** The spans of the common text whose merge is a token that neither side has there. */
function inventedSpans({ texts, typed, merged, isMarkdown }: Interleaved, pattern: RegExp): readonly Span[] {
  const { common, mine, theirs } = texts;
  const [toMine, toTheirs] = [inverted(mine, merged.rebased.remote), inverted(theirs, merged.rebased.unsaved)];
  const standsIn = (side: string, back: readonly Splice[], token: Token): boolean =>
    tokensAt(side, mapSpan(back, token), pattern).some(({ text }) => text === token.text);
  const invented = tokensOfBoth(merged.text, toMine, toTheirs, pattern).filter(
    (token) => !standsIn(mine, toMine, token) && !standsIn(theirs, toTheirs, token),
  );
  if (invented.length === 0) return [];
  const items = isMarkdown ? listPositions(merged.text) : undefined;
  const toCommon = inverted(common, typed.own);
  return invented.filter(({ to }) => items?.has(to) !== true).map((token) => mapSpan(toCommon, mapSpan(toMine, token)));
}

/** Whether the sides type different words into a gap. */
function isRefilled({ texts, typed }: Interleaved, gap: Span): boolean {
  return [NUMBER, WORD].some((pattern) => {
    const one = wordingIn(texts.mine, typed.own, gap, pattern);
    const other = wordingIn(texts.theirs, typed.others, gap, pattern);
    return one.length > 0 && other.length > 0 && differ(one, other);
  });
}

/** Whether the sides add text beside new text or between words. They may fix the letters that they have just added. */
function isWritingOn(common: string, { own, others }: Typed, saved: readonly SavedEdit[], span: Span): boolean {
  const edits = [
    ...own.map((splice) => ({ ...splice, side: 'own' as const })),
    ...others.map((splice) => ({ ...splice, side: 'others' as const })),
  ].filter((edit) => touches(edit, span));
  const words = tokensAt(common, span, WORD);
  const written = saved.filter((edit) => !edit.isCorrection && words.some((word) => overlaps(word, edit)));
  const onlyAdds = (edit: (typeof edits)[number]): boolean => {
    const isOwnEnd = written.some(({ to, sides }) => to === edit.to && sides.includes(edit.side));
    const meetsOther = edits.some((other) => other.side !== edit.side && touches(other, edit));
    return edit.from === edit.to || (isOwnEnd && (edit.insert === '' || !meetsOther));
  };
  if (!edits.every(onlyAdds)) return false;
  if (edits.some((edit) => written.some(({ from, to }) => edit.to === from || edit.to === to))) return true;
  // Words that are being typed in front of an existing one still touch it.
  return words
    .filter((word) => overlaps(word, span))
    .every((word) => edits.some(({ to, insert }) => to === word.from && /\s/.test(insert)));
}

/** A save's edits extend or replace the earlier ones of its member. An edit that continues a correction is part of it. */
function withEditsOf(earlier: readonly SavedEdit[], { before, splices, by, sides }: RecentSave): readonly SavedEdit[] {
  const after = applySplices(before, splices);
  const changesWord = (splice: Splice): boolean =>
    !before.slice(splice.from, splice.to).includes('\n') &&
    tokensAt(before, splice, WORD).some((word) => !wordingIn(after, splices, word, WORD).includes(word.text));
  const added = splices.map((splice) => {
    const continued = earlier.findLast(({ from, to }) => splice.to === to || splice.to === from);
    const isCorrection = !/\s/.test(splice.insert) && (continued?.isCorrection ?? changesWord(splice));
    const start = Math.min(splice.from, continued?.by === by ? continued.from : splice.from);
    const to = mapOffset(splices, splice.from, true) + splice.insert.length;
    return { from: mapOffset(splices, start, true), to, by, sides, isCorrection };
  });
  const kept = earlier
    .filter((edit) => edit.by !== by)
    .map((edit) => ({
      ...edit,
      from: mapOffset(splices, edit.from, edit.from === edit.to),
      to: mapOffset(splices, edit.to, true),
    }));
  return [...kept, ...added];
}

function inverted(text: string, splices: readonly Splice[]): readonly Splice[] {
  return splicesOf(invert(changesFromSplices(text, splices)));
}
