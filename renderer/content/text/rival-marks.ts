/**
 * Hides remote typing that would garble a word or number on the screen. Its author's cursor stays, and the saves decide
 * whether the edits merge (`rival-edits.ts`).
 *
 *     saved   mine   theirs   shown here
 *     55      55     52       52
 *     55      58     52       58, never 582
 *
 * A window's marks in a word are drawn only if they replace a word that its author had too, and leave only words that
 * somebody has written.
 */
import type { TypedSplice } from '../../../main/contract/index.ts';
import { splitUnspacedCharacters } from '../../../main/shared/merge/unspaced-words.ts';
import type { Span } from '../../../main/shared/span.ts';
import type { Piece } from './rebase.ts';
import { NUMBER, WORD } from './tokens.ts';
import { applySplices } from './unsaved.ts';

/** A window's typing, as edits of the saved text that it had. */
export interface Typing {
  readonly base: string;
  readonly splices: readonly TypedSplice[];
}

/** The words and numbers that a window has changed, and those that it has in their place. */
interface Rewording {
  readonly before: ReadonlySet<string>;
  readonly after: ReadonlySet<string>;
}

/** Whole words and numbers of a text, with the splices in them. */
interface Stretch<T> extends Span {
  readonly splices: T[];
}

/** A record's JSON has the whitespace of its body as escapes. */
const ESCAPED_SPACE = /\\[nrt]/g;
const WHITESPACE = /\s/;
const SIGNS = /[\p{P}\p{S}]+/gu;
const DIGIT = /\p{Nd}/u;

/** @param marks Sorted, with offsets into `text`. Of two rivals, the one with the first mark is drawn. */
export function withoutRivals<T extends Piece & { readonly typing: Typing }>(
  text: string,
  marks: readonly T[],
): readonly T[] {
  const edits = marks.filter(({ from, to, insert }) => from < to || insert !== '');
  const rewordings = new Map([...new Set(edits.map(({ typing }) => typing))].map((one) => [one, rewordingOf(one)]));
  const hidden = new Set<T>();
  for (const stretch of stretchesOf(text, edits)) {
    const own = new Set(tokensOf(text.slice(stretch.from, stretch.to)));
    const drawn = new Set<Typing>();
    for (const [typing, splices] of Map.groupBy(stretch.splices, (mark) => mark.typing)) {
      drawn.add(typing);
      const tried = stretch.splices.filter((mark) => drawn.has(mark.typing));
      const shown = new Set(tokensOf(edited(text, { ...stretch, splices: tried })));
      const isIn = (side: keyof Rewording, token: string): boolean =>
        [...drawn].some((one) => rewordings.get(one)?.[side].has(token));
      const isWritten = [...shown].every((token) => own.has(token) || isIn('after', token));
      if (isWritten && [...own].every((token) => shown.has(token) || isIn('before', token))) continue;
      drawn.delete(typing);
      for (const mark of splices) hidden.add(mark);
    }
  }
  return marks.flatMap((mark) => {
    if (!hidden.has(mark)) return mark;
    return mark.cursor === null ? [] : { ...mark, to: mark.from, insert: '', cursor: 0 };
  });
}

function rewordingOf({ base, splices }: Typing): Rewording {
  const stretches = stretchesOf(base, splices);
  return {
    before: new Set(stretches.flatMap(({ from, to }) => tokensOf(base.slice(from, to)))),
    after: new Set(stretches.flatMap((stretch) => tokensOf(edited(base, stretch)))),
  };
}

/** Extends the splices to the surrounding whitespace, and joins those that meet. A number such as `1 000` has spaces. */
function stretchesOf<T extends Span>(text: string, splices: readonly T[]): readonly Stretch<T>[] {
  const continues = (at: number, step: number): boolean =>
    at >= 0 &&
    at < text.length &&
    text[at] !== '\n' &&
    (!WHITESPACE.test(text.charAt(at)) || DIGIT.test(text.charAt(at + step)));
  const stretches: Stretch<T>[] = [];
  for (const splice of splices) {
    const last = stretches.at(-1);
    const end = last?.to ?? -1;
    let [from, to] = [splice.from, Math.max(splice.to, end)];
    while (from > end && continues(from - 1, -1)) from -= 1;
    while (continues(to, 1)) to += 1;
    // Digits may be typed on both sides of a single space.
    if (last !== undefined && from <= end + 1) {
      last.splices.push(splice);
      stretches[stretches.length - 1] = { ...last, to };
    } else stretches.push({ from, to, splices: [splice] });
  }
  return stretches;
}

function edited(text: string, { from, to, splices }: Stretch<TypedSplice>): string {
  const shifted = splices.map((one) => ({ from: one.from - from, to: one.to - from, insert: one.insert }));
  return applySplices(text.slice(from, to), shifted);
}

/** A run of signs counts as a word. Numbers get a prefix, because the number in `5b` does not make `5` a word. */
function tokensOf(source: string): readonly string[] {
  const text = source.replaceAll(ESCAPED_SPACE, '\n');
  const words = (text.match(WORD) ?? []).flatMap((word) => splitUnspacedCharacters(word));
  return [...words, ...(text.match(SIGNS) ?? []), ...(text.match(NUMBER) ?? []).map((number) => `#${number}`)];
}
