/** The manual order of a table's rows. */

/** A record's origin, and its place. Places sort by their code units. */
export type PlacedRow = readonly [origin: string, place: string];

/** The places of one write. */
export interface PlacePage {
  /** Unique within the table. A page replaces the earlier one with its id. */
  readonly id: string;
  /** A row has its place from the page with the highest stamp. */
  readonly stamp: number;
  readonly places: readonly PlacedRow[];
}

export interface RowOrderCalls {
  /** Lists a table's pages of places, or those of `only`. Pass `next` as `after` to get the rest. */
  rowPlaces: (params: { readonly bucket: string; readonly after?: string; readonly only?: readonly string[] }) => {
    readonly pages: readonly PlacePage[];
    readonly next?: string;
  };
  /** Moves one row. `seenStamp` is the stamp of the place that the new one replaces. */
  moveRow: (params: {
    readonly bucket: string;
    readonly origin: string;
    readonly place: string;
    readonly seenStamp: number;
  }) => PlacePage;
  /**
   * Moves the rows of `keys` to the end, in this order. With `backfill`, the other rows without a place first get
   * theirs, by name.
   */
  appendRows: (params: { readonly bucket: string; readonly keys: readonly string[]; readonly backfill?: boolean }) => {
    /** Omits the pages of a backfill, which may be too many for one result. */
    readonly pages: readonly PlacePage[];
    readonly rows: readonly { readonly key: string; readonly origin: string }[];
  };
}
