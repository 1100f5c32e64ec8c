/** The result of importing a spreadsheet. */
import type { ErrorCode } from '../error-code.ts';
import type { ExpiryWarnings } from '../data/expiry.ts';
import type { Phrase } from '../phrase.ts';
import type { ColumnSpec, DeclaredKind } from '../data/tables.ts';

/** The part of the file that was read. */
export interface SheetSource {
  /** The name of the sheet. Absent for a text file. */
  readonly sheet?: string;
  /** All sheets of the workbook that have a value. Absent for a text file. */
  readonly sheets?: readonly string[];
  /** The number of the heading row, or 0 if there is none. */
  readonly headerRow: number;
  /** The character between the cells. Absent for a workbook and for an ASCII table. */
  readonly separator?: string;
}

/** Whether the rows that look like totals or subtotals are skipped or imported. */
export type TotalRowChoice = 'skip' | 'keep';

/** Whether a row that is quoted as a whole is split into its cells or imported as one cell. */
export type QuotedRowsChoice = 'split' | 'keep';

/** Whether a conflicting cell leaves the record's value in place or overwrites it. */
export type ConflictChoice = 'keep' | 'overwrite';

/** A cell of the file, by its row number and its column's heading. */
export interface SheetCell {
  readonly row: number;
  readonly column: string;
}

/** A cell that a preview has shown. */
export interface PreviewedCell extends SheetCell {
  /** A hash of the record's value and the file's. */
  readonly fingerprint: string;
}

/** A cell whose record has a value that the file's author may not have seen. */
export interface CellConflict extends SheetCell {
  readonly key: string;
  readonly title: string;
  /** The record's value as text, which may be shortened. */
  readonly before: string;
  /** The file's value. */
  readonly after: string;
  /** The row has no base, so it is unknown which side has changed. */
  readonly hasNoBase?: true;
  /** Too few devices are online to check what earlier imports have written to the record. */
  readonly isUnverified?: true;
  /** @internal See `PreviewedCell`. HTTP responses omit it. */
  readonly fingerprint?: string;
}

/**
 * The changed cells of a column whose meaning depends on the spreadsheet that saved the export: a `number` such as
 * `1,125`, or a `text` that it may have converted, such as `03/04/26` for `3/4`.
 */
export interface AmbiguousColumn {
  readonly column: string;
  readonly kind: 'number' | 'text';
  readonly count: number;
  /** The first 20 cells, with the record's value and the file's. */
  readonly cells: readonly { readonly row: number; readonly before: string; readonly after: string }[];
}

/** Decides the cells of an `AmbiguousColumn`. */
export interface EditedCellChoices {
  /** The decimal mark of the numbers. */
  readonly editedNumbers?: 'point' | 'comma';
  /** Whether the records keep their texts. */
  readonly editedTexts?: ConflictChoice;
}

/** A record in which an import overwrites values. */
export interface ReplacedRow {
  readonly row: number;
  readonly key: string;
  /** The record's title before the import. */
  readonly title: string;
  /** The values as text, which may be shortened. */
  readonly cells: readonly { readonly column: string; readonly before: string; readonly after: string }[];
}

/** A message about one row of the file. */
export interface RowMessage<Code> {
  readonly row: number;
  readonly code: Code;
  readonly message: string;
  /** @internal The message in translatable form. HTTP responses omit it. */
  readonly phrase?: Phrase;
}

export interface SheetWarning extends RowMessage<
  | 'TOO_MANY_CELLS'
  | 'STRAY_QUOTE'
  | 'LINK_NOT_FOUND'
  | 'NOT_A_NUMBER'
  | 'EDIT_KEPT'
  | 'READ_AS_NUMBER'
  | 'READ_AS_CHOICE'
  | 'LEFT_AS_TEXT'
  | 'AMBIGUOUS_NUMBER'
  | 'AMBIGUOUS_DATE'
  | 'AMBIGUOUS_COLUMN'
  | 'AMBIGUOUS_CURRENCY'
  | 'FORMULA_RESULTS'
  | 'KEY_COLUMN'
  | 'SEPARATOR'
  | 'HEADING_ROW'
  | 'TOTAL_ROW'
  | 'QUOTED_ROW'
  | 'SAME_TITLE'
  | 'LINK_AMBIGUOUS'
  | 'ROW_COPIED'
  | 'LINKS_INCOMPLETE'
  | 'AMBIGUOUS_TEXT'
  | 'ROWS_SWAPPED'
  | 'NEW_COLUMN'
> {
  /** Set if the warning concerns this whole column. `row` then has the first cell that causes it. */
  readonly column?: string;
}

export interface SheetReport extends SheetSource, ExpiryWarnings {
  readonly dryRun: boolean;
  /** The id of the job, with which the import can be undone. Only the HTTP route sets it, and not for a dry run. */
  readonly job?: string;
  /** The number of data rows, without the heading row and the rows above it. */
  readonly rows: number;
  /** The number of records written, or that a dry run would write. */
  readonly written: number;
  /** The number of written records that are new. Absent in the reports of earlier releases. */
  readonly added?: number;
  /** The number of written records that existed. Absent in the reports of earlier releases. */
  readonly changed?: number;
  readonly unchanged: number;
  /** The first 100 rows that overwrite a value. Absent if there are none. */
  readonly replaced?: readonly ReplacedRow[];
  /** The number of records that kept values which are newer than those in the file. Absent if 0. */
  readonly later?: number;
  /** The number of conflicting cells, however they were decided. Absent if 0. */
  readonly conflicted?: number;
  /** The first 500 of these cells. Absent if there are none. */
  readonly conflicts?: readonly CellConflict[];
  /** @internal In the window's preview: the joined fingerprints of the conflicts, including the unlisted ones. */
  readonly fingerprints?: string;
  /**
   * The number of cells that are as exported or as imported earlier, while the latest import of the same export wrote
   * another value. The records keep their values. Absent if 0.
   */
  readonly kept?: number;
  /** The first 500 of these cells. Absent if there are none. */
  readonly keptCells?: readonly CellConflict[];
  /** The columns with ambiguous cells, however they were decided. Absent if there are none. */
  readonly ambiguous?: readonly AmbiguousColumn[];
  readonly columns: readonly SheetColumn[];
  /** The columns that the import declared, or that a dry run would declare. Absent if there are none. */
  readonly declared?: readonly ColumnSpec[];
  /** The first 100 rows that were not imported, numbered as in the spreadsheet. */
  readonly failures: readonly RowMessage<ErrorCode>[];
  /** The total number of rows that were not imported. */
  readonly failed: number;
  /** The first 100 warnings. A row with a warning is still imported. */
  readonly warnings: readonly SheetWarning[];
  /** The number of all warnings. */
  readonly warned: number;
  /** Offline devices, if there are enough of them to have acknowledged newer writes among themselves. */
  readonly away?: readonly string[];
  /** The charset used to decode a text file, such as `windows-1252`. Absent for UTF-8. */
  readonly charset?: string;
  /** Neither the file nor its content type names the charset. */
  readonly isGuess?: boolean;
  /**
   * The first 100 rows whose name may be a reformatted key, such as `7` for `007`, with up to four candidate keys each.
   * Omits the rows whose base proves their key. Absent if there are none.
   */
  readonly respelled?: readonly { readonly row: number; readonly name: string; readonly keys: readonly string[] }[];
  /** The first 100 rows with an unclosed quote, which is read as a plain character. Absent if there are none. */
  readonly strayQuotes?: readonly number[];
  /** The first 100 rows that are quoted as a whole, whether or not they were split. Absent if there are none. */
  readonly quotedRows?: readonly number[];
  /** The number of the last row that looks like a total but is imported. A skipped total is in `leftOut`. */
  readonly keptTotalRow?: number;
  /** The first 100 other rows that look like totals. They are skipped or imported with the last. Absent if there are none. */
  readonly subtotalRows?: readonly number[];
  /** The parts of the file that were skipped. Absent if there are none. */
  readonly leftOut?: {
    /** The numbers of the rows above the heading row that have more than one filled cell. */
    readonly above?: readonly number[];
    /** The number of the last "Total" row that sums the rows above it. */
    readonly totalRow?: number;
    /** The workbook's other non-empty sheets. */
    readonly sheets?: readonly string[];
    /** The first 100 headings that name a deleted column. */
    readonly columns?: readonly string[];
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
  /** The order of day and month is ambiguous, so the dates are imported as text. */
  readonly isEitherDate?: true;
}

/** The part of a job that is specific to a spreadsheet import. */
export interface SheetDetails {
  /** The file's name. Empty if the client gave none. */
  readonly name: string;
  /** The number of records written so far. */
  readonly written: number;
  /** Only in a dry run, as soon as the file is parsed. */
  readonly preview?: SheetSource & { readonly columns: readonly SheetColumnPreview[] };
  /** Present once all rows are processed. */
  readonly report?: SheetReport;
}

export interface SheetColumnPreview extends SheetColumn {
  /** The declaration that the column has or gets. */
  readonly spec?: ColumnSpec;
  /** The first distinct values of the column. */
  readonly examples: readonly string[];
}

/** The user's choices for a column, which override detection. */
export interface SheetColumnChoice extends EditedCellChoices {
  readonly name: string;
  readonly kind?: Exclude<DeclaredKind, 'formula'>;
  /** The bucket of a link column's records. */
  readonly folder?: string;
  readonly dayOrder?: 'day-first' | 'month-first';
  readonly decimalMark?: '.' | ',';
  /** The ISO 4217 code that a symbol such as `kr` means in a new column, or `''` if it is no currency. */
  readonly currency?: string;
}
