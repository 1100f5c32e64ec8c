/** Records with their values, many in one answer: what a table is made of. */

export interface RecordRow {
  readonly key: string;
  /** The JSON of its newest version. Absent: nobody who has it can be asked now. */
  readonly text?: string;
  /** Covers all of its versions. Empty without `text`. */
  readonly context: string;
  /** Concurrent versions, deletions included; 2 and more wait to be merged. */
  readonly siblings: number;
}

export interface RecordPage {
  /** By key. */
  readonly rows: readonly RecordRow[];
  /** Keys of this page that are no rows: notes, files, and what was deleted meanwhile. */
  readonly others: number;
  /** Hand back as `after`. Absent at the end. */
  readonly next?: string;
  /** Partitions that nobody could be asked about: records may be missing. */
  readonly partial?: readonly number[];
}
