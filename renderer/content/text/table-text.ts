/**
 * Parses a Markdown table into rows and cells.
 *
 *   `| Lamp | 12 |`     a part is the text between two pipes, including spaces
 *    └part─┘└part┘
 */

export interface Part {
  readonly from: number;
  readonly to: number;
}

export interface Row {
  readonly from: number;
  readonly to: number;
  readonly parts: readonly Part[];
  /** The row starts with a pipe. `isClosed` means that it ends with one. */
  readonly isOpened: boolean;
  readonly isClosed: boolean;
}

export type Align = 'left' | 'center' | 'right' | null;

export interface Table {
  readonly text: string;
  /** The header and the body rows, without the delimiter row. */
  readonly rows: readonly Row[];
  readonly ruler: Row;
  readonly aligns: readonly Align[];
}

const RULE = /^\s*:?-+:?\s*$/;

/** Returns `null` if the text is not a table, or has extra cells that a table would hide. */
export function parseMarkdownTable(text: string): Table | null {
  let from = 0;
  const lines = text.split('\n').map((line) => {
    const row = rowOf(line, from);
    from += line.length + 1;
    return row;
  });
  const [head, ruler, ...body] = lines;
  if (head === undefined || ruler === undefined || ruler.parts.length !== head.parts.length) return null;
  const rules = ruler.parts.map((part) => text.slice(part.from, part.to));
  const isShown =
    rules.every((rule) => RULE.test(rule)) && body.every(({ parts }) => parts.length <= head.parts.length);
  return isShown ? { text, rows: [head, ...body], ruler, aligns: rules.map(alignOf) } : null;
}

/** A pipe after an odd number of backslashes is escaped. */
function rowOf(line: string, from: number): Row {
  const bars = [...line.matchAll(/\\.|\|/gs)].filter(([sign]) => sign === '|').map(({ index }) => index);
  const isOpened = /^\s*\|/.test(line);
  const isClosed = bars.length > (isOpened ? 1 : 0) && line.slice((bars.at(-1) ?? 0) + 1).trim() === '';
  const starts = isOpened ? bars : [-1, ...bars];
  const parts = (isClosed ? starts.slice(0, -1) : starts).map((bar, index) => ({
    from: from + bar + 1,
    to: from + (starts[index + 1] ?? line.length),
  }));
  return { from, to: from + line.length, parts, isOpened, isClosed };
}

function alignOf(rule: string): Align {
  const [left, right] = [rule.trim().startsWith(':'), rule.trim().endsWith(':')];
  return left && right ? 'center' : right ? 'right' : left ? 'left' : null;
}

/** The text of a cell for editing, with pipes unescaped and `<br>` converted to newlines. */
export function cellAt({ text, rows }: Table, row: number, column: number): string {
  const part = rows[row]?.parts[column];
  return part === undefined ? '' : toRead(text.slice(part.from, part.to).trim());
}

export function toRead(written: string): string {
  return written
    .replaceAll(/<br\s*\/?>/gi, '\n')
    .replaceAll(/((?:\\\\)*)\\\|/g, (_, pairs: string) => `${pairs.slice(pairs.length / 2)}|`);
}

/** The ranges of a row's cells. @param from The offset of the line. */
export function cellsIn(line: string, from: number): readonly Part[] {
  return rowOf(line, from).parts;
}

/** Whether a line is a table's delimiter row. */
export function isRuler(line: string): boolean {
  return (
    line.includes('|') &&
    line.includes('-') &&
    cellsIn(line, 0).every(({ from, to }) => RULE.test(line.slice(from, to)))
  );
}
