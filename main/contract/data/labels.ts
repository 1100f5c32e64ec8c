/** Column labels, typed values and row titles in the requests of programs. */
import type { FieldAddition, FieldPatch, FieldWarnings } from './records.ts';

export interface LabelCalls {
  /**
   * Returns the changes as `labels` reads them, in their order, and changes no record. What is ambiguous gets a warning
   * instead of an error. It issues the ids of linked rows.
   */
  resolveFields: (
    params: { readonly bucket: string; readonly key: string } & FieldChanges,
  ) => FieldChanges & FieldWarnings;
  /** Adds the defaults of the columns that a record's JSON lacks. It stores nothing. */
  fillDefaults: (params: { readonly bucket: string; readonly text: string }) => { readonly text: string };
  /** Returns the rows that `title` can mean, or else those among up to 64 `keys`. */
  rowTitles: (params: { readonly bucket: string; readonly title?: string; readonly keys?: readonly string[] }) => {
    readonly rows: readonly { readonly key: string; readonly title: string }[];
    /** False if rows that could not be read may have the title too, or are among `keys`. */
    readonly complete: boolean;
  };
}

export interface FieldChanges {
  readonly fields: readonly FieldPatch[];
  readonly add?: readonly FieldAddition[];
}
