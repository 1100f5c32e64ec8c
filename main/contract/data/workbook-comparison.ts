/** The changes that several versions of a workbook have made to their original. */

export interface WorkbookComparison {
  readonly changes: readonly WorkbookChange[];
  /** The cells whose formula is unchanged, but has another result. */
  readonly results: readonly WorkbookChange[];
  /** The lengths of both lists before they were cut. */
  readonly totals: { readonly changes: number; readonly results: number };
}

/** A formula begins with `=`, a date is in ISO 8601, and an empty cell is `''`. */
export type CellContent = string | number;

export interface WorkbookChange {
  /** Identifies the place. It stays the same when a later save of a version is compared. */
  readonly id: string;
  readonly kind:
    | 'cell'
    | 'row-added'
    | 'row-removed'
    | 'row-moved'
    | 'column-added'
    | 'column-removed'
    | 'column-moved'
    | 'sheet-added'
    | 'sheet-removed'
    | 'sheet-renamed';
  /** The sheet's name, the row's first text and the column's heading, as far as they exist. */
  readonly path: readonly string[];
  /** Such as `C7`, `7`, `C` or an array formula's `C2:C4`. Empty for a whole sheet, and if the place no longer exists. */
  readonly address: string;
  readonly before: CellContent;
  readonly edits: readonly WorkbookEdit[];
  /** The edits differ, or one version has removed what another has changed. */
  readonly isDisputed: boolean;
  /**
   * Only with `into`. The cell may be wrong in the combined file, although no edits differ:
   * - `same-number`: several versions changed its number alike, so the change may count once or for each.
   * - `duplicate`: several new rows have its value, in a column where no other value repeats.
   * - `short-range`: its new range ends where another version added lines. The edit includes them.
   */
  readonly question?: 'same-number' | 'duplicate' | 'short-range';
}

export interface WorkbookEdit {
  /** The indexes of the versions that have this edit. */
  readonly versions: readonly number[];
  readonly after: CellContent;
  /** The cells of an added or removed row or column. `offset` counts from its first cell. */
  readonly cells: readonly { readonly offset: number; readonly label: string; readonly content: CellContent }[];
}

/** The most filled rows and cells that all sheets of one version may have together. */
export interface WorkbookLimit {
  readonly rows: number;
  readonly cells: number;
}
