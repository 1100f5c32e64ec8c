/** The cells of a spreadsheet file, in pages, for the window's read-only grid. */
import type { KeyName } from './records.ts';

export interface SheetPageParams extends KeyName {
  readonly dot: string;
  /** An index of `sheets`. The default is the first visible sheet. */
  readonly sheet?: number;
  /** Zero-based. */
  readonly page: number;
  /** The BCP 47 tag that decides the separators and short dates of an XLSX file. */
  readonly locale: string;
}

/** The row and the column are zero-based. A date or a time counts as a number. */
export type ShownCell = readonly [row: number, column: number, text: string, isNumber: boolean];

export interface SheetPage {
  /** Empty for CSV. The first of several pages may lack the later sheets of an ODS file. */
  readonly sheets: readonly { readonly name: string; readonly isHidden: boolean }[];
  readonly sheet: number;
  /** Only cells that display something, in the order of the file. */
  readonly cells: readonly ShownCell[];
  /** The sheet has charts, images or shapes. For an ODS file, the first of several pages may not know yet. */
  readonly hasDrawings: boolean;
  readonly hasMore: boolean;
  /** On the last page of a sheet that exceeds a limit: the number of rows that the pages cover. */
  readonly cutAfterRows?: number;
}
