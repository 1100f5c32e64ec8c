/** The editor state of quoted passages. An edit only maps their ranges; `locateQuotes` searches the text. */
import { StateEffect, StateField, type ChangeDesc, type EditorState } from '@codemirror/state';
import type { Passage, ReadableText } from './passages.ts';

export interface Quote {
  /** The id of the thread. */
  readonly id: string;
  readonly text: string;
}

export interface QuotedPassage extends Quote, Passage {}

export interface Located {
  readonly passages: readonly QuotedPassage[];
  /** The ids of the quotes that occur more than once. */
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

/** A passage that was edited in this editor no longer matches its quote, and keeps its range. */
export function locateQuotes(state: EditorState, readable: ReadableText, quotes: readonly Quote[]): Located {
  const followed = new Map(state.field(quotedPassages).map((passage) => [passage.text, passage]));
  const passages: QuotedPassage[] = [];
  const ambiguous: string[] = [];
  for (const quote of quotes) {
    const [passage = followed.get(quote.text), second] = readable.find(quote.text);
    if (second !== undefined) ambiguous.push(quote.id);
    else if (passage !== undefined) passages.push({ ...passage, ...quote });
  }
  return { passages, ambiguous };
}

/** The shortest passage that overlaps or touches a range. */
export function passageAt(state: EditorState, range: Passage): QuotedPassage | undefined {
  return state
    .field(quotedPassages)
    .filter(({ from, to }) => from <= range.to && to >= range.from)
    .toSorted((a, b) => a.to - a.from - (b.to - b.from))[0];
}
