/** Queries: the records of a bucket that pass a saved view or a formula. */

export interface QueryCalls {
  /** Scans the bucket. Columns are named by field or by label. The pages of one query are not a snapshot. */
  queryRecords: (params: {
    readonly bucket: string;
    /** Only the records whose keys begin with this text. */
    readonly prefix?: string;
    /** The id or name of a saved view, which supplies filters, search words, order and fields. */
    readonly view?: string;
    /** A formula that must be true, such as `[Stock] < [Minimum]`. */
    readonly where?: string;
    /** Columns, separated by commas. A leading `-` sorts descending. Default: the view's order, or the keys' bytes. */
    readonly sort?: string;
    /** The columns of `values`, separated by commas; empty for none. Default: those of the view, or all. */
    readonly fields?: string;
    /** Default: 100. */
    readonly limit?: number;
    /** The `next` of the previous page. */
    readonly after?: string;
  }) => QueryPage;
}

export interface QueryPage {
  readonly records: readonly QueriedRecord[];
  /** Pass as `after` to get the next page. Absent on the last page. */
  readonly next?: string;
  /** Partitions with no reachable owner. Records may be missing. */
  readonly partial?: readonly number[];
  /** With `MAYBE_STALE`: the offline devices that may have newer writes. */
  readonly away?: readonly string[];
  /** At most one of each code. */
  readonly warnings: readonly QueryWarning[];
}

export interface QueriedRecord {
  readonly key: string;
  /** By field. A formula has its result, and a link has the key of the linked record. */
  readonly values: Readonly<Record<string, unknown>>;
  readonly context: string;
  /** If it is above 1, the values are those of the newest sibling, and `context` covers all siblings. */
  readonly siblings: number;
}

export interface QueryWarning {
  readonly code:
    | 'UNREADABLE'
    | 'MAYBE_STALE'
    | 'FORMULA_ERROR'
    | 'DOUBTFUL_FILTER'
    | 'AMBIGUOUS_COLUMN'
    | 'LOOSE_SEARCH'
    | 'NO_PERSON'
    | 'CELLS_LEFT_OUT'
    | 'ROUNDED'
    | 'TOO_LARGE';
  readonly message: string;
  /** The page lacks records, cells or digits for this reason, whichever devices are online. */
  readonly omits?: true;
}
