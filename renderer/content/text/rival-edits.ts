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
import { splitUnspacedCharacters } from '../../../main/shared/merge/unspaced-words.ts';
import type { Span } from '../../../main/shared/span.ts';
import { isListNumber } from './list-numbers.ts';
import type { Merged, RecentSave, Typed } from './merge-typing.ts';
import { mapOffset } from './rebase.ts';
import type { Texts } from './table-merge.ts';
import { applySplices } from './unsaved.ts';

/** A number includes its sign and separators, so `-2.5`, `1 000`, `10:30` and `2027-01-04` are one each. */
const NUMBER =
  /[-+−±]?(?:(?<![\p{L}\p{N}.,])[.,])?\p{Nd}+(?:(?:[-–.,:/'’]|[^\S\r\n\t](?=\p{Nd}{3}(?!\p{Nd})))\p{Nd}+)*/gu;
const WORD = /[\p{L}\p{N}\p{M}]+(?:[-'’][\p{L}\p{N}\p{M}]+)*/gu;

interface Token extends Span {
  readonly text: string;
}

type Wording = readonly string[];

/** What a recent save has inserted. The span is empty if it only erased text. */
interface SavedEdit extends Span {
  readonly sides: RecentSave['sides'];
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
  if (hasRivalNumbers(interleaved)) return true;
  const words = disputedSpans(interleaved, WORD);
  const meeting = typed.own.filter((splice) => typed.others.some((other) => touches(splice, other)));
  if (words.length === 0 && meeting.length === 0) return false;
  const saved = (typed.recentSaves?.() ?? []).reduce(withEditsOf, []);
  // A word may have been erased and saved before its replacements were typed.
  const gaps = saved
    .filter((edit) => edit.isCorrection && meeting.some((splice) => touches(splice, edit)))
    .map(({ to }) => ({ from: to, to, text: '' }))
    .filter((gap) => tokensAt(texts.common, gap, WORD).length === 0);
  const isRefilled = (gap: Token): boolean =>
    [NUMBER, WORD].some((pattern) => {
      const [one, other] = wordingsOf(gap, interleaved, pattern);
      return one.length > 0 && other.length > 0 && differ(gap, one, other);
    });
  return gaps.some(isRefilled) || words.some((span) => !isWritingOn(texts.common, typed, saved, span));
}

/** An added digit changes a number, so this also holds for people who write on. */
export function hasRivalNumbers(interleaved: Interleaved): boolean {
  return disputedSpans(interleaved, NUMBER).length > 0;
}

/** The spans of the common text that the sides reword differently, or whose merge is a token that neither side has. */
function disputedSpans(interleaved: Interleaved, pattern: RegExp): readonly Span[] {
  const { texts, typed, merged, isMarkdown } = interleaved;
  const { common, mine, theirs } = texts;
  const { own, others } = typed;
  if (own.length === 0 || others.length === 0) return [];
  const changesLines = [...own, ...others].some(({ from, to, insert }) =>
    (common.slice(from, to) + insert).includes('\n'),
  );
  const isRenumbered = (text: string, token: Token): boolean =>
    isMarkdown && changesLines && isListNumber(text, { ...token, insert: '' });

  const reworded = own
    .flatMap((splice) => tokensAt(common, splice, pattern))
    .filter((token) => others.some((splice) => touches(splice, token)))
    .filter((token) => differ(token, ...wordingsOf(token, interleaved, pattern)))
    .filter((token) => !isRenumbered(common, token));

  const [toMine, toTheirs] = [inverted(mine, merged.rebased.remote), inverted(theirs, merged.rebased.unsaved)];
  const standsIn = (side: string, back: readonly Splice[], token: Token): boolean =>
    tokensAt(side, mapSpan(back, token), pattern).some(({ text }) => text === token.text);
  const invented = toMine
    .flatMap((splice) => tokensAt(merged.text, splice, pattern))
    .filter((token) => !standsIn(mine, toMine, token) && !standsIn(theirs, toTheirs, token))
    .filter((token) => !isRenumbered(merged.text, token))
    .map((token) => mapSpan(inverted(common, own), mapSpan(toMine, token)));
  return [...reworded, ...invented];
}

/** One side may add words to a correction that both make. */
function differ({ text }: Token, one: Wording, other: Wording): boolean {
  if (one.includes(text) || other.includes(text)) return false;
  const [left, right] = [` ${one.join(' ')} `, ` ${other.join(' ')} `];
  return !left.includes(right) && !right.includes(left);
}

function wordingsOf(token: Span, { texts, typed }: Interleaved, pattern: RegExp): [Wording, Wording] {
  return [wordingIn(texts.mine, typed.own, token, pattern), wordingIn(texts.theirs, typed.others, token, pattern)];
}

/** The tokens that a side has in place of one of the common text, up to the end of that line. */
function wordingIn(side: string, splices: readonly Splice[], token: Span, pattern: RegExp): Wording {
  const { from, to } = mapSpan(splices, token);
  const replacing = splices.find((splice) => splice.from <= token.from && token.from < splice.to);
  const lineEnd = side.indexOf('\n', mapOffset(splices, replacing?.from ?? token.from, replacing !== undefined));
  const span = { from, to: lineEnd < 0 ? to : Math.min(to, lineEnd) };
  return tokensAt(side, span, pattern).map(({ text }) => text);
}

/** Whether the sides add text beside new text or between words. They may erase letters that they have just added. */
function isWritingOn(common: string, { own, others }: Typed, saved: readonly SavedEdit[], span: Span): boolean {
  const edits = [
    ...own.map((splice) => ({ ...splice, side: 'own' as const })),
    ...others.map((splice) => ({ ...splice, side: 'others' as const })),
  ].filter((edit) => touches(edit, span));
  const written = saved.filter(({ isCorrection }) => !isCorrection);
  const onlyAdds = ({ from, to, side }: (typeof edits)[number]): boolean =>
    from === to || written.some((text) => text.to === to && text.sides.includes(side));
  if (!edits.every(onlyAdds)) return false;
  if (edits.some(({ to }) => written.some((text) => to === text.from || to === text.to))) return true;
  // Words that are being typed in front of an existing one still touch it.
  return tokensAt(common, span, WORD)
    .filter(({ from, to }) => from < span.to && span.from < to)
    .every((word) => edits.some(({ to, insert }) => to === word.from && /\s/.test(insert)));
}

/** Maps earlier edits through a save, and adds its own. An edit that continues a correction is part of it. */
function withEditsOf(earlier: readonly SavedEdit[], { before, splices, sides }: RecentSave): readonly SavedEdit[] {
  const after = applySplices(before, splices);
  const changesWord = (splice: Splice): boolean =>
    tokensAt(before, splice, WORD).some((word) => !wordingIn(after, splices, word, WORD).includes(word.text));
  const added = splices.map((splice) => {
    const continued = earlier.findLast(({ from, to }) => splice.to === to || splice.to === from);
    const isCorrection = !/\s/.test(splice.insert) && (continued?.isCorrection ?? changesWord(splice));
    const from = mapOffset(splices, splice.from, true);
    return { from, to: from + splice.insert.length, sides, isCorrection };
  });
  const mapped = earlier.map((edit) => ({
    ...edit,
    from: mapOffset(splices, edit.from, true),
    to: mapOffset(splices, edit.to, true),
  }));
  return [...mapped, ...added];
}

/** The tokens that overlap or touch a span. */
function tokensAt(text: string, span: Span, pattern: RegExp): readonly Token[] {
  const start = span.from === 0 ? 0 : text.lastIndexOf('\n', span.from - 1) + 1;
  const end = text.indexOf('\n', span.to);
  return [...text.slice(start, end < 0 ? undefined : end).matchAll(pattern)]
    .flatMap(({ index, 0: match }) => {
      let to = start + index;
      return splitUnspacedCharacters(match).map((part) => ({ from: to, to: (to += part.length), text: part }));
    })
    .filter((token) => touches(token, span));
}

/** Maps a span through splices, and extends it by every splice that touches it. */
function mapSpan(splices: readonly Splice[], span: Span): Span {
  const touching = splices.filter((splice) => touches(splice, span));
  const from = Math.min(span.from, touching[0]?.from ?? span.from);
  const to = Math.max(span.to, touching.at(-1)?.to ?? span.to);
  return { from: mapOffset(splices, from, true), to: mapOffset(splices, to, false) };
}

function inverted(text: string, splices: readonly Splice[]): readonly Splice[] {
  return splicesOf(invert(changesFromSplices(text, splices)));
}

function touches(one: Span, other: Span): boolean {
  return one.from <= other.to && other.from <= one.to;
}
