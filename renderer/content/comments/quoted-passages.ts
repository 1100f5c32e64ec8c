/** The editor state of quoted passages. An edit only maps their ranges; `locateQuotes` searches the text. */
import { StateEffect, StateField, type ChangeDesc, type EditorState } from '@codemirror/state';
import type { QuoteContext } from '../../../main/contract/index.ts';
import type { Passage, ReadableText } from '../../../main/shared/quotes/passages.ts';

export interface Quote extends QuoteContext {
  /** The id of the thread. */
  readonly id: string;
  readonly text: string;
}

export interface QuotedPassage extends Quote, Passage {}

export interface Located {
  readonly passages: readonly QuotedPassage[];
  /** The ids of the quotes that fit several passages. */
  readonly ambiguous: readonly string[];
}

export const setPassages = StateEffect.define<readonly QuotedPassage[]>();

export const quotedPassages = StateField.define<readonly QuotedPassage[]>({
  create: () => [],
  update: (passages, { effects, changes }) =>
    effects.findLast((effect) => effect.is(setPassages))?.value ??
    (changes.empty || passages.length === 0 ? passages : passages.flatMap((passage) => mapped(passage, changes))),
});

/** Text that is typed at either end stays outside. A passage that is deleted or replaced as a whole is dropped. */
function mapped(passage: QuotedPassage, changes: ChangeDesc): readonly QuotedPassage[] {
  let isReplaced = false;
  changes.iterChangedRanges((from, to) => void (isReplaced ||= from <= passage.from && to >= passage.to));
  const [from, to] = [changes.mapPos(passage.from, 1), changes.mapPos(passage.to, -1)];
  return isReplaced || from >= to ? [] : [{ ...passage, from, to }];
}

/** A passage that this editor has followed through edits keeps its range, even if the quote now fits another one. */
export function locateQuotes(state: EditorState, readable: ReadableText, quotes: readonly Quote[]): Located {
  const followed = new Map(state.field(quotedPassages).map((passage) => [identityOf(passage), passage]));
  const passages: QuotedPassage[] = [];
  const ambiguous: string[] = [];
  for (const quote of quotes) {
    const found = readable.find(quote.text, quote);
    const own = followed.get(identityOf(quote));
    const isCertain =
      found.length === 1 && (quote.quotePrefix ?? quote.quoteSuffix ?? quote.quoteOverlap) !== undefined;
    const passage = own
      ? (found.find(({ from, to }) => from <= own.from && own.to <= to) ?? own)
      : isCertain && found[0];
    if (passage) passages.push({ ...passage, ...quote });
    else if (found.length > 1) ambiguous.push(quote.id);
  }
  return { passages, ambiguous };
}

/** The unsent comment keeps its id when the user quotes another passage. */
function identityOf({ id, text, quotePrefix, quoteSuffix }: Quote): string {
  return JSON.stringify([id, text, quotePrefix, quoteSuffix]);
}

/** The shortest passage that overlaps or touches a range. */
export function passageAt(state: EditorState, range: Passage): QuotedPassage | undefined {
  return state
    .field(quotedPassages)
    .filter(({ from, to }) => from <= range.to && to >= range.from)
    .toSorted((a, b) => a.to - a.from - (b.to - b.from))[0];
}
