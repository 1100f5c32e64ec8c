/**
 * Pure: a Markdown table as rows and cells, and edits of it as splices of its text. An edit touches
 * the cell, row or column that it is about; how all others are written stays.
 *
 *   `| Lamp | 12 |`     a part is what stands between two bars, blanks included
 *    └part─┘└part┘
 */
import { apply, changesOf, type Splice } from '../../../main/shared/merge/changes.ts';

interface Part {
  readonly from: number;
  readonly to: number;
}

interface Row {
  readonly from: number;
  readonly to: number;
  readonly parts: readonly Part[];
  /** A bar stands before the first part, and one behind the last. */
  readonly isOpened: boolean;
  readonly isClosed: boolean;
}

export type Align = 'left' | 'center' | 'right' | null;

export interface Table {
  readonly text: string;
  /** The names of the columns first; without the line below them. */
  readonly rows: readonly Row[];
  readonly ruler: Row;
  readonly aligns: readonly Align[];
}

const RULE = /^\s*:?-+:?\s*$/;

/** `null`: it is none, or has words that a table would not show. */
export function readTable(text: string): Table | null {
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

/** A bar behind an odd number of backslashes is a letter. */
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

/** What a person reads and types in a cell: bars are bars, and lines are lines. */
export function cellAt({ text, rows }: Table, row: number, column: number): string {
  const part = rows[row]?.parts[column];
  return part === undefined ? '' : toRead(text.slice(part.from, part.to).trim());
}

export function toRead(written: string): string {
  return written
    .replaceAll(/<br\s*\/?>/gi, '\n')
    .replaceAll(/((?:\\\\)*)\\\|/g, (_, pairs: string) => `${pairs.slice(pairs.length / 2)}|`);
}

/** Where a row is after an edit of others: the nearest with the same cells; `undefined`: it is gone. */
export function rowAfter(before: Table, after: Table, row: number): number | undefined {
  if (row === 0) return 0;
  const cells = (table: Table, at: number): string =>
    JSON.stringify(table.aligns.map((_, column) => cellAt(table, at, column)));
  const wanted = cells(before, row);
  const places = after.rows.map((_, at) => at).filter((at) => at > 0 && cells(after, at) === wanted);
  return places.toSorted((a, b) => Math.abs(a - row) - Math.abs(b - row))[0];
}

export function toWritten(read: string): string {
  return read
    .replaceAll(/(\\*)\|/g, (_, backslashes: string) => `${backslashes}${backslashes}\\|`)
    .replaceAll(/\r\n?|\n/g, '<br>');
}

export function setCell(table: Table, row: number, column: number, read: string): readonly Splice[] {
  const written = toWritten(read).trim();
  const line = table.rows[row];
  if (line === undefined) return [];
  const part = line.parts[column];
  if (part === undefined) {
    const missing = Array.from({ length: column - line.parts.length }, () => '  |').join('');
    return [{ from: line.to, to: line.to, insert: `${line.isClosed ? '' : ' |'}${missing} ${written} |` }];
  }
  const old = table.text.slice(part.from, part.to);
  const before = old.trim() === '' ? ' ' : (/^\s*/.exec(old)?.[0] ?? '');
  // Where the bars stand below each other, they go on doing so as long as there is room.
  const width = isEven(table) ? old.length : old.trim() === '' ? 0 : old.length - old.trim().length + written.length;
  const isLast = !line.isClosed && column === line.parts.length - 1;
  // Words that begin a line could be read as the mark of a list, and no words at all as no cell.
  const opening = column === 0 && !line.isOpened ? '|' : '';
  const closing = isLast && written === '' ? ' |' : '';
  const next =
    opening + (before + written).padEnd(isLast ? 0 : Math.max(width, before.length + written.length + 1)) + closing;
  return next === old ? [] : [{ from: part.from, to: part.to, insert: next }];
}

function isEven({ rows, ruler }: Table): boolean {
  const bars = (row: Row): string => row.parts.map(({ to }) => to - row.from).join();
  return rows.every((row) => bars(row) === bars(ruler));
}

/** @param row The one above it; 0 is that of the names. */
export function addRow({ rows, ruler, text }: Table, row: number): readonly Splice[] {
  const above = row === 0 ? ruler : rows[row];
  if (above === undefined) return [];
  const blank = text.slice(ruler.from, ruler.to).replaceAll(/[^|]/g, ' ');
  const insert = `\n${ruler.parts.length === 1 && !blank.includes('|') ? '| |' : blank.replaceAll(/\|\|/g, '| |')}`;
  return [{ from: above.to, to: above.to, insert }];
}

/** @param column The one before it, or before all `count` of them. */
export function addColumn({ rows, ruler }: Table, column: number, count = 1): readonly Splice[] {
  return [rows[0], ruler, ...rows.slice(1)].flatMap((row) => {
    const part = row?.parts[column];
    if (row === undefined || part === undefined) return [];
    const cell = row === ruler ? ' --- ' : '  ';
    const isOpen = column === row.parts.length - 1 && !row.isClosed;
    return [
      { from: part.to, to: part.to, insert: `${isOpen ? ' ' : ''}${`|${cell}`.repeat(count)}${isOpen ? '|' : ''}` },
    ];
  });
}

/** The names of the columns cannot go alone. */
export function removeRow({ rows }: Table, row: number): readonly Splice[] {
  const line = rows[row];
  return line === undefined || row === 0 ? [] : [{ from: line.from - 1, to: line.to, insert: '' }];
}

export function removeColumn({ text, rows, ruler }: Table, column: number): readonly Splice[] {
  if (ruler.parts.length < 2) return [];
  return [rows[0], ruler, ...rows.slice(1)].flatMap((row) => {
    const part = row?.parts[column];
    if (row === undefined || part === undefined) return [];
    // With the bar behind it.
    if (row.isOpened && row.isClosed) return [{ from: part.from, to: part.to + 1, insert: '' }];
    // Without bars at both ends, what is left could be a heading, an empty line or a row of fewer cells.
    const left = row.parts.filter((one) => one !== part).map((one) => ` ${text.slice(one.from, one.to).trim()} |`);
    return [{ from: row.from, to: row.to, insert: `|${left.length === 0 ? '  |' : left.join('')}` }];
  });
}

/** A table to fill in, or with cells that came from elsewhere. */
export function newTable(rows: readonly (readonly string[])[]): string {
  const columns = Math.max(1, ...rows.map(({ length }) => length));
  const line = (cells: readonly string[]): string =>
    `| ${Array.from({ length: columns }, (_, at) => toWritten(cells[at] ?? '').trim()).join(' | ')} |`;
  const [head = [], ...body] = rows;
  return [line(head), line(Array.from({ length: columns }, () => '---')), ...body.map(line)].join('\n');
}

/** The text with a block of cells laid over it from one cell on; rows and columns are made as they are needed. */
export function withCells(table: Table, row: number, column: number, cells: readonly (readonly string[])[]): string {
  const width = column + Math.max(...cells.map(({ length }) => length));
  let now = table;
  const edit = (splices: readonly Splice[]): void =>
    void (now = readTable(apply(now.text, changesOf(now.text, splices))) ?? now);
  if (now.aligns.length < width) edit(addColumn(now, now.aligns.length - 1, width - now.aligns.length));
  for (const [down, line] of cells.entries()) {
    if (row + down >= now.rows.length) edit(addRow(now, now.rows.length - 1));
    // A short row has all cells before the last one by then.
    edit(setCell(now, row + down, column + line.length - 1, line.at(-1) ?? ''));
    edit(line.slice(0, -1).flatMap((cell, right) => setCell(now, row + down, column + right, cell)));
  }
  return now.text;
}
