/** The result of importing a spreadsheet. */
import type { ErrorCode } from './error-code.ts';
import type { RestoredKey } from './restore-report.ts';
import type { Phrase } from './phrase.ts';

/** The part of the file that was read. */
export interface SheetSource {
  /** The name of the sheet. Absent for a text file. */
  readonly sheet?: string;
  /** All sheets of the workbook that have a value. Absent for a text file. */
  readonly sheets?: readonly string[];
  /** The number of the heading row, or 0 if there is none. */
  readonly headerRow: number;
}

/** A message about one row of the file. */
export interface RowMessage<Code> {
  readonly row: number;
  readonly code: Code;
  readonly message: string;
  /** The same message for translation. HTTP responses omit it. */
  readonly phrase?: Phrase;
}

export type SheetWarning = RowMessage<'TOO_MANY_CELLS' | 'STRAY_QUOTE'>;

export interface SheetReport extends SheetSource {
  readonly dryRun: boolean;
  /** Without the names of the columns and what stands above them. */
  readonly rows: number;
  /** Records written (with `dryRun`: that would be). */
  readonly written: number;
  readonly unchanged: number;
  /** Records of which the file has earlier values, where the present ones stay. Absent where there are none. */
  readonly later?: number;
  readonly columns: readonly SheetColumn[];
  /** Rows that were not imported, numbered as in the spreadsheet; the first 100 of them. */
  readonly failures: readonly RowMessage<ErrorCode>[];
  /** All of them. */
  readonly failed: number;
  /** The first 100 warnings about rows that look wrong. A warning does not keep its row out. */
  readonly warnings: readonly SheetWarning[];
  /** The number of all warnings. */
  readonly warned: number;
  /** Devices that are away, and so many that they may have acknowledged later writes among themselves. */
  readonly away?: readonly string[];
  /** In which the letters of a text file were read, as `windows-1252`; absent for UTF-8. */
  readonly charset?: string;
  /** Neither the file nor its content type names the charset. */
  readonly isGuess?: boolean;
  /** Rows that may be about records with other names, as spreadsheets write `7` for `007`; the first 100 of them, with up to four keys each. Absent where there are none. */
  readonly respelled?: readonly { readonly row: number; readonly name: string; readonly keys: readonly string[] }[];
  /** Rows with a quote that is never closed, which counts as a letter; the first 100 of them. Absent where there are none. */
  readonly strayQuotes?: readonly number[];
  /** What of the file is no part of its table. Absent where nothing is. */
  readonly leftOut?: {
    /** Numbers of rows above the names of the columns that have several cells. */
    readonly above?: readonly number[];
    /** A last row that says "Total" and adds up those above it. */
    readonly totalRow?: number;
    /** The other sheets of the workbook that hold anything. */
    readonly sheets?: readonly string[];
    /** The first 100 cells, such as `B2`, with a link address that their text does not show. */
    readonly links?: readonly string[];
    /** The first 100 cells with a comment. */
    readonly comments?: readonly string[];
  };
}

export interface SheetColumn {
  readonly name: string;
  /** The name of one of `COLUMN_KINDS` in `shared/fields/kinds.ts`, such as `text` or `boolean`. */
  readonly kind: string;
  /** Its dates do not say which number is the day and which the month, so they stay text. */
  readonly isEitherDate?: true;
}

/** How far a spreadsheet is that a window imports. */
export interface SheetPart extends SheetSource {
  /** Known as soon as the file is read. */
  readonly columns: readonly SheetColumnSeen[];
  readonly rows: number;
  /** Rows that are dealt with. */
  readonly done: number;
  readonly isDone: boolean;
  /** Records written since the part before, and what takes that back. Absent where there are none. */
  readonly written?: readonly RestoredKey[];
  /** At the end. */
  readonly report?: SheetReport;
}

export interface SheetColumnSeen extends SheetColumn {
  /** The first values in it. */
  readonly examples: readonly string[];
}

/** Choices of a person for a column, instead of what its cells suggest. */
export interface SheetColumnChoice {
  readonly name: string;
  readonly kind?: SheetColumn['kind'];
  readonly dayOrder?: 'day-first' | 'month-first';
}
