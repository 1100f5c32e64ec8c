/** Spreadsheet imports that a window transfers in chunks. */
import type { SheetColumnChoice, SheetPart } from './sheet-report.ts';

export interface SheetCalls {
  /** Begins the import of a spreadsheet into a bucket. @param params `key`: the column that names the records. `overwrites`: also what was changed after the file was saved. `respelled`: a row called `7` is about the record `007`. `headings`: whether the table has headings. `sheet`: a sheet of the workbook. `headerRow`: the number of the heading row, or 0 for none. */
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
  /** Hands on the next bytes of the file, in base64; after the last, answers within a second how far it is. */
  feedSheet: (params: { readonly transferId: string; readonly bytes?: string; readonly isLast?: boolean }) => SheetPart;
  /** Begins no more rows. What is written stays. */
  stopSheet: (params: { readonly transferId: string }) => Pick<SheetPart, 'written'>;
}
