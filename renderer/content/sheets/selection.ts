/** The selected cells of a grid: the keys that move them, and their text for the clipboard. */
import { escapeFormula } from '../../../main/shared/csv/formula-escape.ts';
import type { SheetLayout } from './shown-sheet.ts';

export interface Place {
  readonly row: number;
  readonly column: number;
}

/** The rectangle between two cells. Shift moves `head`. */
export interface Selection {
  readonly anchor: Place;
  readonly head: Place;
}

/** Empty cells count, because each takes a tab. */
export const COPIED_CELLS_MAX = 5_000_000;
/** A sign, and then no call, reference to a sheet or command. */
const SIGNED_NUMBER = /^[-+][^(!|=]*$/;

export function boundsOf({ anchor, head }: Selection): { readonly first: Place; readonly last: Place } {
  return {
    first: { row: Math.min(anchor.row, head.row), column: Math.min(anchor.column, head.column) },
    last: { row: Math.max(anchor.row, head.row), column: Math.max(anchor.column, head.column) },
  };
}

export function clamped({ rows, columns }: SheetLayout, { row, column }: Place): Place {
  return {
    row: Math.max(0, Math.min(rows.length - 1, row)),
    column: Math.max(0, Math.min(columns.length - 1, column)),
  };
}

/** The place that a key leads to, before it is clamped. `isFar` means that Ctrl or ⌘ is held. */
export function placeAfter(key: string, from: Place, isFar: boolean, pageRows: number): Place | undefined {
  const { row, column } = from;
  const step = isFar ? Infinity : 1;
  const places: Readonly<Record<string, Place>> = {
    ArrowUp: { row: row - step, column },
    ArrowDown: { row: row + step, column },
    ArrowLeft: { row, column: column - step },
    ArrowRight: { row, column: column + step },
    PageUp: { row: row - pageRows, column },
    PageDown: { row: row + pageRows, column },
    Home: { row: isFar ? 0 : row, column: 0 },
    End: { row: isFar ? Infinity : row, column: Infinity },
  };
  return places[key];
}

/**
 * Tab-separated text, in which text that a spreadsheet would evaluate is escaped as in an export.
 * @returns `undefined` if the selection has too many cells.
 */
export function copiedText(sheet: SheetLayout, selection: Selection): string | undefined {
  const { first, last } = boundsOf(selection);
  const [height, width] = [last.row - first.row + 1, last.column - first.column + 1];
  if (height * width > COPIED_CELLS_MAX) return undefined;
  const cellAt = (row: number, column: number): string => {
    const shown = sheet.textAt(row, column);
    // A number format can display any text, so a number is checked too.
    const isSafe = shown.length === 1 || (sheet.isNumberAt(row, column) && SIGNED_NUMBER.test(shown));
    const text = isSafe ? shown : escapeFormula(shown);
    return /^"|[\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  };
  const lineAt = (row: number): string =>
    Array.from({ length: width }, (_, at) => cellAt(row, first.column + at)).join('\t');
  return Array.from({ length: height }, (_, at) => lineAt(first.row + at)).join('\n');
}
