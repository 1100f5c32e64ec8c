/** Computes edits of a Markdown table as splices of its text. Unaffected cells keep their formatting. */
import { toWritten } from '../../../main/shared/markdown-table.ts';
import { apply, changesFromSplices, type Splice } from '../../../main/shared/merge/changes.ts';
import { type Part, type Row, type Table, parseMarkdownTable, toRead } from './table-text.ts';

/** One character of a cell's text as it is edited, or a run of backslashes and their pipe. */
const WRITTEN = /<br\s*\/?>|(?:\\\\)*\\\||[^]/gi;

/** The offset of a cell's text in the table's text. In an empty cell it follows one space. */
function startOf({ text }: Table, { from, to }: Part): number {
  const padded = text.slice(from, to);
  return padded.trim() === '' ? Math.min(from + 1, to) : to - padded.trimStart().length;
}

/** Maps an offset in `cellAt` to the table's text. An offset past the cell's text lies in its padding. */
export function writtenOffset(table: Table, row: number, column: number, offset: number): number | undefined {
  const part = table.rows[row]?.parts[column];
  if (part === undefined) return undefined;
  let [at, left] = [startOf(table, part), offset];
  for (const [written] of table.text.slice(at, part.to).matchAll(WRITTEN)) {
    if (left <= 0) break;
    [at, left] = [at + written.length, left - toRead(written).length];
  }
  return at;
}

/** The inverse of `writtenOffset`. An offset between cells, or in the delimiter row, maps to the next cell. */
export function cellOffset(table: Table, at: number): { row: number; column: number; offset: number } {
  const orLast = (index: number, { length }: readonly unknown[]): number =>
    index < 0 ? Math.max(0, length - 1) : index;
  const row = orLast(
    table.rows.findIndex(({ to }) => at <= to),
    table.rows,
  );
  const parts = table.rows[row]?.parts ?? [];
  const column = orLast(
    parts.findIndex(({ to }) => at <= to),
    parts,
  );
  const part = parts[column];
  const offset = part === undefined ? 0 : toRead(table.text.slice(startOf(table, part), Math.min(at, part.to))).length;
  return { row, column, offset };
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
  // If the table's pipes are aligned, keep them aligned as long as the text fits.
  const width = hasAlignedPipes(table)
    ? old.length
    : old.trim() === ''
      ? 0
      : old.length - old.trim().length + written.length;
  const isLast = !line.isClosed && column === line.parts.length - 1;
  // Add missing outer pipes: text at the start of a line could be read as a list marker, and an empty last cell would
  // vanish.
  const opening = column === 0 && !line.isOpened ? '|' : '';
  const closing = isLast && written === '' ? ' |' : '';
  const next =
    opening + (before + written).padEnd(isLast ? 0 : Math.max(width, before.length + written.length + 1)) + closing;
  return next === old ? [] : [{ from: part.from, to: part.to, insert: next }];
}

function hasAlignedPipes({ rows, ruler }: Table): boolean {
  const bars = (row: Row): string => row.parts.map(({ to }) => to - row.from).join();
  return rows.every((row) => bars(row) === bars(ruler));
}

/** Adds a row after `row`; 0 is the header. */
export function addRow({ rows, ruler, text }: Table, row: number): readonly Splice[] {
  const above = row === 0 ? ruler : rows[row];
  if (above === undefined) return [];
  const blank = text.slice(ruler.from, ruler.to).replaceAll(/[^|]/g, ' ');
  const insert = `\n${ruler.parts.length === 1 && !blank.includes('|') ? '| |' : blank.replaceAll(/\|\|/g, '| |')}`;
  return [{ from: above.to, to: above.to, insert }];
}

/** Adds `count` columns after `column`. */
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

/** The header row cannot be removed. */
export function removeRow({ rows }: Table, row: number): readonly Splice[] {
  const line = rows[row];
  return line === undefined || row === 0 ? [] : [{ from: line.from - 1, to: line.to, insert: '' }];
}

export function removeColumn({ text, rows, ruler }: Table, column: number): readonly Splice[] {
  if (ruler.parts.length < 2) return [];
  return [rows[0], ruler, ...rows.slice(1)].flatMap((row) => {
    const part = row?.parts[column];
    if (row === undefined || part === undefined) return [];
    // Remove the cell and the pipe after it.
    if (row.isOpened && row.isClosed) return [{ from: part.from, to: part.to + 1, insert: '' }];
    // Rewrite the row with both outer pipes, or its remaining text could be parsed as a heading, a blank line or a
    // shorter row.
    const left = row.parts.filter((one) => one !== part).map((one) => ` ${text.slice(one.from, one.to).trim()} |`);
    return [{ from: row.from, to: row.to, insert: `|${left.length === 0 ? '  |' : left.join('')}` }];
  });
}

/** Returns the table's text with a block of cells pasted at `row` and `column`, adding rows and columns as needed. */
export function withCells(table: Table, row: number, column: number, cells: readonly (readonly string[])[]): string {
  const width = column + Math.max(...cells.map(({ length }) => length));
  let now = table;
  const edit = (splices: readonly Splice[]): void =>
    void (now = parseMarkdownTable(apply(now.text, changesFromSplices(now.text, splices))) ?? now);
  if (now.aligns.length < width) edit(addColumn(now, now.aligns.length - 1, width - now.aligns.length));
  for (const [down, line] of cells.entries()) {
    if (row + down >= now.rows.length) edit(addRow(now, now.rows.length - 1));
    // Set the last cell first, which pads a short row with the cells before it.
    edit(setCell(now, row + down, column + line.length - 1, line.at(-1) ?? ''));
    edit(line.slice(0, -1).flatMap((cell, right) => setCell(now, row + down, column + right, cell)));
  }
  return now.text;
}
