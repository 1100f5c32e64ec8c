/**
 * A lenient CSV parser. Files often have quotes that are not doubled or not closed. Such a quote is read as a plain
 * character, so that it does not swallow the following cells and rows:
 *
 *     Shelf,"19 in,B2             "19 in
 *     Rack,"19" deep, black",A3   19" deep, black
 *     "Alpha" scope,4,A3          "Alpha" scope
 */

export interface CsvRow {
  readonly cells: readonly string[];
  /** The offset of the separator or line break after each cell. */
  readonly ends: readonly number[];
  /** The row has an unclosed quote. */
  readonly hasStrayQuote: boolean;
}

interface CsvCell {
  readonly text: string;
  /** The offset of the separator or line break after the cell. */
  readonly end: number;
  readonly isStray: boolean;
}

export const LINE_END = /\r?\n|\r/;

/** @param isSpaced Whether to skip spaces at the start of each cell. */
export function* csvRows(text: string, separator: string, isSpaced = false): Generator<CsvRow, void> {
  const cellAt = cellReader(text, `\\u${separator.charCodeAt(0).toString(16).padStart(4, '0')}`);
  let cells: string[] = [];
  let ends: number[] = [];
  let hasStrayQuote = false;
  for (let at = 0; at < text.length || cells.length > 0;) {
    if (isSpaced) while (text[at] === ' ') at += 1;
    const cell = cellAt(at);
    cells.push(cell.text);
    ends.push(cell.end);
    hasStrayQuote ||= cell.isStray;
    at = cell.end + (text.startsWith('\r\n', cell.end) ? 2 : 1);
    if (text[cell.end] === separator) continue;
    yield { cells, ends, hasStrayQuote };
    cells = [];
    ends = [];
    hasStrayQuote = false;
  }
}

/** @param separator Escaped for use in a regular expression. */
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

/** The offset of the next quote that is not doubled, or -1. */
function closingQuote(text: string, opening: number): number {
  let at = text.indexOf('"', opening + 1);
  while (at !== -1 && text[at + 1] === '"') at = text.indexOf('"', at + 2);
  return at;
}
