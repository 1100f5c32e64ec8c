/** The raw rows and cells of a spreadsheet file, in any format. */
import type { ColumnSpec, DeclaredKind, TextReading } from '../../contract/index.ts';
import { CalendarDate, type Cell } from '../../shared/fields/cell.ts';
import type { SheetFormat } from '../../shared/fields/kind.ts';

/** The column that an export puts first. */
export const KEY_COLUMN = 'key';
/** The maximum length of each list of rows in a report. */
export const REPORTED_ROWS_MAX = 100;
/** Excel's limit for a cell. */
export const CELL_CHARS_MAX = 32_767;

/** How a column shows its numbers. */
export type AmountFormat = Pick<ColumnSpec, 'decimals' | 'currency'>;

export type ExportFormat = SheetFormat & {
  /** The format follows from a formula's operands. CSV ignores it, so that programs keep reading the same digits. */
  readonly isDerived?: boolean;
};

/** The currency or unit that a number format shows. */
export interface UnitFormat {
  /** The literal text around the digits. */
  readonly before: string;
  readonly after: string;
  readonly isGrouped: boolean;
  readonly decimals: number;
  /** How many times the displayed number is divided by 1,000. */
  readonly thousands?: number;
  /** The format of negative numbers, if its own text marks them: `5 Cr` beside `5 Dr`. */
  readonly negative?: UnitFormat;
  /** The ISO 4217 code, if the workbook says which currency its symbol means. */
  readonly currency?: string | undefined;
}

/** A number with a sign or unit that no `UnitFormat` describes, as in `10%`, `90°` or a conditional format. */
export interface SignedText {
  readonly text: string;
  /** The signs and words around the digits. */
  readonly words: readonly string[];
}

/** A number's displayed unit, or its whole displayed text if that has a leading zero. */
export type NumberDisplay = UnitFormat | SignedText | string;

/** A table or filter that a workbook declares. Rows are one-based, and columns zero-based. */
export interface DeclaredRange {
  readonly first: { readonly row: number; readonly column: number };
  readonly last: DeclaredRange['first'];
  readonly hasHeadings: boolean;
  /** False for a filter. */
  readonly isTable: boolean;
}

/** A table to export, with the heading row first. It can be iterated more than once. */
export interface Rows extends Iterable<readonly Cell[]> {
  /** By column. */
  readonly formats?: readonly (ExportFormat | undefined)[];
  /** By column, if it is declared. */
  readonly kinds?: readonly (DeclaredKind | undefined)[];
  /** The last column has the rows' bases. A workbook hides it. */
  readonly hasBases?: boolean | undefined;
}

export interface Sheet {
  /** In ascending order. Empty rows may be omitted. */
  readonly rows: readonly TableRow[];
  /** The file's zero-based column for each index of `cells`. Absent if no column is omitted. */
  readonly columns?: readonly number[];
  /** For each index of `cells`, the format of most of a workbook's numbers. */
  readonly formats?: readonly (AmountFormat | undefined)[];
  readonly ranges?: readonly DeclaredRange[];
  /**
   * True for a workbook, which declares the type of each cell. In a text file, types are inferred from the spelling.
   */
  readonly isTyped: boolean;
  /** The numbers of the rows with an unclosed quote. */
  readonly strayQuotes?: readonly number[];
  /** The numbers of the rows that are quoted as a whole. */
  readonly quotedRows?: readonly number[];
  /** The character between the cells of a text file. */
  readonly separator?: string;
  /** Another separator fits the file equally well. */
  readonly isSeparatorAmbiguous?: boolean;
  /** The charset of a text file, unless it is UTF-8. */
  readonly encoding?: Pick<TextReading, 'charset' | 'isGuess'>;
  /** The charset is a guess under which the file is no readable text. */
  readonly isGarbled?: true;
  /** The name of this sheet, and those of all sheets of its workbook that have a value. */
  readonly workbook?: { readonly sheet: string; readonly sheets: readonly string[] };
  /** References of the first cells with a link address that their text does not show. */
  readonly links?: readonly string[];
  /** References of the first cells with a comment. */
  readonly comments?: readonly string[];
}

export interface TableRow {
  /** The one-based row number that a spreadsheet shows. */
  readonly number: number;
  readonly cells: readonly Cell[];
  /** The columns whose cell is merged with the row above. */
  readonly repeated?: readonly number[];
  /** By column, the stored number of a cell that is shown with leading zeros: `7` for `0007`. */
  readonly unpadded?: ReadonlyMap<number, string>;
  /** By column, for the cells that are numbers. */
  readonly displays?: readonly (NumberDisplay | undefined)[];
  /** The columns whose cell is the result of a formula. */
  readonly formulas?: readonly number[];
  readonly id?: RowId;
}

/** The record from which a row was exported, and its key at that time. */
export interface RowId {
  readonly origin: string;
  readonly key: string;
}

/** The error values of formulas, in English, German and French. */
const FORMULA_ERROR =
  /^#(?:DIV\/0!|N\/A|NV|(?:NAME|NOM)\?|(?:CALC|NULL?|NUM|REF|SPILL|VALUE|BEZUG|WERT|ZAHL|ÜBERLAUF|NOMBRE|PROPAGATION|VALEUR)!)$/;

export const isFormulaError = (cell: Cell | undefined): cell is string =>
  typeof cell === 'string' && FORMULA_ERROR.test(cell.trim());

/** Pads a number with zeros. It is never rounded. */
export function withDecimals(number: number, decimals: number | undefined): string {
  const padded = decimals === undefined ? undefined : number.toFixed(decimals);
  return padded !== undefined && Number(padded) === number && padded.includes(String(number)) ? padded : String(number);
}

/** Restores the class of a `CalendarDate`, which serialization drops. */
export function revived(cell: Cell): Cell {
  return typeof cell === 'object' && cell !== null ? new CalendarDate(cell.iso) : cell;
}

/** The zero-based index of a column such as `AB`. */
export function columnAt(letters: string): number {
  return Array.from(letters).reduce((index, letter) => index * 26 + letter.charCodeAt(0) - 64, 0) - 1;
}
