/** Spreadsheet imports that a window transfers in chunks. */
import type { SheetColumnChoice, SheetPart } from './sheet-report.ts';

export interface SheetCalls {
  /**
   * Starts importing a spreadsheet into a bucket.
   * - `key`: the column that names the records.
   * - `overwrites`: also overwrite values that changed after the file was saved.
   * - `respelled`: match a row named `7` to the record `007`.
   * - `headings`: whether the table has a heading row.
   * - `sheet`: the workbook's sheet to read.
   * - `headerRow`: the number of the heading row, or 0 for none.
   */
  startSheet: (params: {
    readonly bucket: string;
    readonly dryRun: boolean;
    readonly contentType?: string;
    readonly key?: string;
    readonly columns?: readonly SheetColumnChoice[];
    readonly overwrites?: boolean;
    readonly respelled?: boolean;
    readonly headings?: boolean;
    readonly sheet?: string;
    readonly headerRow?: number;
  }) => { readonly transferId: string };
  /** Sends the next chunk in base64. After the last chunk, returns the progress within a second. */
  feedSheet: (params: { readonly transferId: string; readonly bytes?: string; readonly isLast?: boolean }) => SheetPart;
  /** Stops the import. Rows already written are kept. */
  stopSheet: (params: { readonly transferId: string }) => Pick<SheetPart, 'written' | 'undoColumns'>;
}
