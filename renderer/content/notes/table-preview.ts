/** Computes how a table looks with teammates' unsaved typing. */
import { matchTables, type TableMatch } from '../text/table-match.ts';
import { cellOffset } from '../text/table-splices.ts';
import { cellAt, parseMarkdownTable, type Table } from '../text/table-text.ts';
import { applySplices } from '../text/unsaved.ts';
import type { DrawnMark } from './remote-marks.ts';

export interface PreviewCell {
  readonly text: string;
  /** The teammate who is in this cell or has changed it. */
  name?: string;
}

/** `rows` and `columns` map the table's indexes to those of `cells`. */
export interface TablePreview extends TableMatch {
  readonly cells: readonly (readonly PreviewCell[])[];
}

/**
 * @param marks Sorted, with offsets into the table's text.
 * @returns `undefined` if nobody types in the table, or the result is no table.
 */
export function previewTable(table: Table, marks: readonly DrawnMark[]): TablePreview | undefined {
  const within = marks
    .filter(({ from, to }) => to > 0 && from >= 0 && from <= table.text.length)
    // A blank line ends the table.
    .map((mark) => ({ ...mark, insert: mark.insert.replace(/\n\n[^]*/, '') }));
  const typed = within.length === 0 ? null : parseMarkdownTable(applySplices(table.text, within).trimEnd());
  if (typed === null) return undefined;
  const cells = typed.rows.map((_, row) =>
    typed.aligns.map((_align, column): PreviewCell => ({ text: cellAt(typed, row, column) })),
  );
  let shift = 0;
  for (const { from, to, insert, cursor, name } of within) {
    const { row, column } = cellOffset(typed, from + shift + (cursor ?? insert.length));
    const cell = cells[row]?.[column];
    if (cell !== undefined) cell.name ??= name;
    shift += insert.length - (to - from);
  }
  const isSameSize = typed.rows.length === table.rows.length && typed.aligns.length === table.aligns.length;
  const match = isSameSize
    ? { rows: [...table.rows.keys()], columns: [...table.aligns.keys()] }
    : matchTables(table, typed);
  return { ...match, cells };
}

/** Returns `undefined` if a teammate is removing the cell. */
export function previewAt(
  { rows, columns, cells }: TablePreview,
  row: number,
  column: number,
): PreviewCell | undefined {
  return cells[rows[row] ?? -1]?.[columns[column] ?? -1];
}
