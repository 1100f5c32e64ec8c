/** A table as a file has it, whatever the format: rows of cells, before anything is made of them. */
import type { TextReading } from '../contract/index.ts';
import { CalendarDate, type Cell } from '../shared/fields/cell.ts';

/** A report names no more rows than these, of each kind. */
export const ROWS_TOLD_MAX = 100;

/** A table to export, with the heading row first. It can be iterated more than once. */
export type Rows = Iterable<readonly Cell[]>;

export interface Sheet {
  /** In ascending order. Empty rows may be omitted. */
  readonly rows: readonly TableRow[];
  /** The column of the file, from 0, for each index of `cells`. Absent if no column is omitted. */
  readonly columns?: readonly number[];
  /**
   * A workbook says which cells are numbers, so its texts are texts. A text file says it of none:
   * what its cells are is read from their spelling.
   */
  readonly isTyped: boolean;
  /** Some bytes were no letters: U+FFFD stands for them. */
  readonly hasWrongBytes?: boolean;
  /** Numbers of rows with a quote that is never closed: it counts as a letter. */
  readonly strayQuotes?: readonly number[];
  /** In which the letters of a text file were read, unless it is UTF-8. */
  readonly letters?: Pick<TextReading, 'charset' | 'isGuess'>;
  /** The name of this sheet, and those of all sheets of its workbook that have a value. */
  readonly workbook?: { readonly sheet: string; readonly sheets: readonly string[] };
  /** References of the first cells with a link address that their text does not show. */
  readonly links?: readonly string[];
  /** References of the first cells with a comment. */
  readonly comments?: readonly string[];
}

export interface TableRow {
  /** The number of a row in spreadsheets, from 1. */
  readonly number: number;
  readonly cells: readonly Cell[];
  /** Columns whose cell is that of a row above. */
  readonly repeated?: readonly number[];
  /** By column, the stored number of a cell that is shown with leading zeros: `7` for `0007`. */
  readonly unpadded?: ReadonlyMap<number, string>;
}

/** What stands in a cell that could not be calculated, in English, German and French. */
const FAULT =
  /^#(?:DIV\/0!|N\/A|NV|(?:NAME|NOM)\?|(?:CALC|NULL?|NUM|REF|SPILL|VALUE|BEZUG|WERT|ZAHL|ÜBERLAUF|NOMBRE|PROPAGATION|VALEUR)!)$/;

export const isFault = (cell: Cell | undefined): cell is string => typeof cell === 'string' && FAULT.test(cell.trim());

/** The name of a column in spreadsheets: A to Z, AA and on. */
export function columnLetters(index: number): string {
  const last = String.fromCharCode(65 + (index % 26));
  return index < 26 ? last : columnLetters(Math.floor(index / 26) - 1) + last;
}

/** Serialization drops the class of a date. */
export function revived(cell: Cell): Cell {
  return typeof cell === 'object' && cell !== null ? new CalendarDate(cell.iso) : cell;
}

/** From 0. */
export function columnAt(letters: string): number {
  return Array.from(letters).reduce((so, letter) => so * 26 + letter.charCodeAt(0) - 64, 0) - 1;
}
