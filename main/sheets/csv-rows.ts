/**
 * The cells of a CSV text. Programs and people forget to double the quotes of a text, or to close them. Such a quote counts
 * as a letter, or it would take the cells and rows behind it into its own:
 *
 *     Shelf,"19 in,B2             "19 in
 *     Rack,"19" deep, black",A3   19" deep, black
 *     "Alpha" scope,4,A3          "Alpha" scope
 */

export interface CsvRow {
  readonly cells: readonly string[];
  /** It has a quote that is never closed. */
  readonly hasStrayQuote: boolean;
}

interface CsvCell {
  readonly text: string;
  /** Where its separator or line end stands. */
  readonly end: number;
  readonly isStray: boolean;
}

export const LINE_END = /\r?\n|\r/;

/** @param isSpaced Blanks before a cell are no part of it. */
export function* csvRows(text: string, separator: string, isSpaced = false): Generator<CsvRow, void> {
  const cellAt = cellReader(text, `\\u${separator.charCodeAt(0).toString(16).padStart(4, '0')}`);
  let cells: string[] = [];
  let hasStrayQuote = false;
  for (let at = 0; at < text.length || cells.length > 0;) {
    if (isSpaced) while (text[at] === ' ') at += 1;
    const cell = cellAt(at);
    cells.push(cell.text);
    hasStrayQuote ||= cell.isStray;
    at = cell.end + (text.startsWith('\r\n', cell.end) ? 2 : 1);
    if (text[cell.end] === separator) continue;
    yield { cells, hasStrayQuote };
    [cells, hasStrayQuote] = [[], false];
  }
}

/** @param separator As regular expressions spell it. */
function cellReader(text: string, separator: string): (from: number) => CsvCell {
  const ends = new RegExp(`[\\r\\n${separator}]`, 'g');
  const withOneQuote = new RegExp(`"([^"\\r\\n]*"[^"\\r\\n]*[^"\\r\\n${separator}])"(?=[\\r\\n${separator}]|$)`, 'y');
  const endFrom = (at: number): number => {
    ends.lastIndex = at;
    return ends.exec(text)?.index ?? text.length;
  };
  return (from) => {
    const plain = (end: number, isStray = false): CsvCell => ({ text: text.slice(from, end), end, isStray });
    if (text[from] !== '"') return plain(endFrom(from));
    const closing = closingQuote(text, from);
    const end = endFrom(closing === -1 ? from : closing);
    if (closing !== -1 && text.slice(closing + 1, end).trim() === '')
      return { text: text.slice(from + 1, closing).replaceAll('""', '"'), end, isStray: false };
    withOneQuote.lastIndex = from;
    const [whole = '', inner] = withOneQuote.exec(text) ?? [];
    if (inner !== undefined) return { text: inner, end: from + whole.length, isStray: true };
    return closing === -1 || LINE_END.test(text.slice(from, closing)) ? plain(endFrom(from), true) : plain(end);
  };
}

/** The next one that is not doubled. */
function closingQuote(text: string, opening: number): number {
  let at = text.indexOf('"', opening + 1);
  while (at !== -1 && text[at + 1] === '"') at = text.indexOf('"', at + 2);
  return at;
}
