/** Spreadsheet imports whose file a window uploads in pieces. */
import type { Job } from '../jobs.ts';
import type {
  ConflictChoice,
  QuotedRowsChoice,
  SheetCell,
  SheetColumnChoice,
  PreviewedCell,
  TotalRowChoice,
} from './sheet-report.ts';

export interface SheetCalls {
  /**
   * Opens a job that imports a spreadsheet into a bucket.
   * - `name`: the file's name.
   * - `key`: the column that names the records.
   * - `overwrites`: also overwrite values that changed after the file was saved.
   * - `onConflict`: decides the cells that changed in the file and in the table. `exceptCells` get the other choice.
   * - `answered`: a preview's `fingerprints`, to which `onConflict` is limited. An undecided conflict fails its row.
   * - `tickedCells`: the `keptCells` of the report that are written. `overwrites` does not cover them.
   * - `respelled`: match a row named `7` to the record `007`, or add it. By default it fails.
   * - `headings`: whether the table has a heading row.
   * - `sheet`: the workbook's sheet to read.
   * - `headerRow`: the number of the heading row, or 0 for none.
   * - `separator`: the character between the cells of a text file.
   * - `totalRow`, `quotedRows`: see `TotalRowChoice` and `QuotedRowsChoice`.
   * - `asNew`: add every row as a new record.
   */
  openSheetImport: (params: {
    readonly name: string;
    readonly bucket: string;
    readonly dryRun: boolean;
    readonly contentType?: string;
    readonly key?: string;
    readonly columns?: readonly SheetColumnChoice[];
    readonly overwrites?: boolean;
    readonly onConflict?: ConflictChoice;
    readonly exceptCells?: readonly SheetCell[];
    readonly answered?: string;
    readonly tickedCells?: readonly PreviewedCell[];
    readonly respelled?: boolean;
    readonly headings?: boolean;
    readonly sheet?: string;
    readonly headerRow?: number;
    readonly separator?: string;
    readonly totalRow?: TotalRowChoice;
    readonly quotedRows?: QuotedRowsChoice;
    readonly asNew?: boolean;
  }) => Job;
  /** Appends a piece of the file, in base64. The last piece starts the import. */
  uploadSheet: (params: { readonly id: string; readonly bytes: string; readonly isLast: boolean }) => Job;
}
