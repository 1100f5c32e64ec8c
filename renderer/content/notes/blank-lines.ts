/**
 * Computes the blank lines needed when lines become plain text. Without them, Markdown reads text directly below a list
 * item or quote as its continuation, and reads a list that does not start at 1 as part of the paragraph above.
 */
import type { EditorState, Line } from '@codemirror/state';
import { lineSyntaxOf } from './line-syntax.ts';

/** The separators to insert before the first line and after the last. */
export interface Separators {
  readonly before: string;
  readonly behind: string;
}

/** @param kept The prefix that the lines keep, such as the marker of an enclosing quote. */
export function separatorsForText(state: EditorState, first: Line, last: Line, kept: string): Separators {
  const above = first.number === 1 ? null : state.doc.line(first.number - 1);
  const below = last.number === state.doc.lines ? null : state.doc.line(last.number + 1);
  return {
    before: above !== null && absorbsNextLine(state, above, kept) ? `${kept.trimEnd()}\n` : '',
    behind: below !== null && isLaterNumber(state, below) ? `\n${kept.trimEnd()}` : '',
  };
}

function absorbsNextLine(state: EditorState, above: Line, kept: string): boolean {
  const { textFrom, lists, quotes } = lineSyntaxOf(state, above);
  const hasWords = above.text.slice(textFrom - above.from).trim() !== '';
  return hasWords && (lists > 0 || quotes > kept.split('>').length - 1);
}

function isLaterNumber(state: EditorState, line: Line): boolean {
  const number = lineSyntaxOf(state, line).lead.find(({ kind }) => kind === 'number');
  return number !== undefined && Number.parseInt(state.sliceDoc(number.from, number.to), 10) !== 1;
}
