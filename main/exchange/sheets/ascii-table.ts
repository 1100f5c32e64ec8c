/**
 * Parses ASCII tables, as Markdown and command-line tools write them.
 *
 *     | Name  | Count |        +-------+-------+         name  | count
 *     |-------|------:|        | Name  | Count |        -------+-------
 *     | Lamp  |     3 |        +-------+-------+         Lamp  |     3
 *                              | Lamp  |     3 |
 */
import { LINE_END } from '../../shared/csv/csv-rows.ts';

/** The heading must be within this many lines of the start. */
const HEAD_ROWS_MAX = 20;
const RULE = /^[|+]?(?:[\s:]*-{2,}[\s:]*[|+])+[\s:]*(?:-{2,}[\s:]*)?$/;
/** With outer borders, one dash per column is enough for a rule. Without them, a dash may be a missing value. */
const SHORT_RULE = /^\|(?: *:?-+:? *\|)+$/;
const BETWEEN_CELLS = /(?<!\\)\|/;
const CELL_BEGINS = /(?:^|[,;\t\r\n] ?)$/;
/** The footer that psql prints, such as `(3 rows)`. */
const ROW_COUNT = /^\(\d+ \p{L}+\)$/u;

/** Returns `undefined` if the text is not an ASCII table. Rules become empty rows, which preserves row numbers. */
export function asciiTableRows(text: string): readonly (readonly string[])[] | undefined {
  const first = text.split(LINE_END, HEAD_ROWS_MAX);
  const headAt = first.findIndex((line) => line.includes('|'));
  const [head = '', below = ''] = first.slice(headAt).map((line) => line.trim());
  if (headAt === -1 || !(RULE.test(below) || SHORT_RULE.test(below)) || isInQuotes(text, text.indexOf('|')))
    return undefined;
  const lines = text.trimEnd().split(LINE_END);
  if (ROW_COUNT.test(lines.at(-1) ?? '')) lines.pop();
  const isRule = (line: string, at: number): boolean => at === headAt + 1 || (line.startsWith('+') && RULE.test(line));
  return lines.map((line, at) => (isRule(line, at) ? [] : cellsOf(line, head)));
}

/**
 * Whether the offset is inside a quoted CSV cell, which may contain an ASCII table. A quote in the middle of a cell, as
 * in `27"`, does not start quoting.
 */
function isInQuotes(text: string, at: number): boolean {
  const before = text.slice(0, at).replaceAll('""', '');
  const last = before.lastIndexOf('"');
  return last !== -1 && CELL_BEGINS.test(before.slice(Math.max(0, last - 2), last));
}

/** @param head The heading line, which shows whether rows have outer borders. */
function cellsOf(line: string, head: string): readonly string[] {
  const cells = line.split(BETWEEN_CELLS).map((cell) => cell.trim().replaceAll('\\|', '|'));
  if (cells.length > 1 && head.startsWith('|') && cells[0] === '') cells.shift();
  if (cells.length > 1 && head.endsWith('|') && cells.at(-1) === '') cells.pop();
  return cells;
}
