/**
 * Markdown takes words right below an item or a quote for a part of it, and a number other than 1 right below words
 * for words. Where marks go, an empty line keeps apart what people see as two things.
 */
import type { EditorState, Line } from '@codemirror/state';
import { lookOf } from './line-look.ts';

/** What comes before the first line of a text and behind its last one. */
export interface Apart {
  readonly before: string;
  readonly behind: string;
}

/** @param kept What stays before the words of these lines, such as the mark of a quote around them. */
export function apartAsText(state: EditorState, first: Line, last: Line, kept: string): Apart {
  const above = first.number === 1 ? null : state.doc.line(first.number - 1);
  const below = last.number === state.doc.lines ? null : state.doc.line(last.number + 1);
  return {
    before: above !== null && holdsOn(state, above, kept) ? `${kept.trimEnd()}\n` : '',
    behind: below !== null && isLaterNumber(state, below) ? `\n${kept.trimEnd()}` : '',
  };
}

function holdsOn(state: EditorState, above: Line, kept: string): boolean {
  const { textFrom, lists, quotes } = lookOf(state, above);
  const hasWords = above.text.slice(textFrom - above.from).trim() !== '';
  return hasWords && (lists > 0 || quotes > kept.split('>').length - 1);
}

function isLaterNumber(state: EditorState, line: Line): boolean {
  const number = lookOf(state, line).lead.find(({ kind }) => kind === 'number');
  return number !== undefined && Number.parseInt(state.sliceDoc(number.from, number.to), 10) !== 1;
}
