/** Pages of index rows for other members. A key has the same slot on every member, so one cursor serves all owners. */

export interface SlotRange {
  readonly buckets: readonly string[];
  /** The first slot to include. */
  readonly from: number;
}

export interface SlotPage<Row> {
  readonly rows: readonly Row[];
  /** The `from` of the next page, which may repeat rows of that slot. Absent on the last page. */
  readonly next?: number;
}

const PAGE_ROWS = 5_000;
const PAGE_BYTES = 1024 * 1024;

/** Ends a query that joins `keys`. Bind the range's buckets as JSON to `?1`, and its `from` to `?2`. */
export const IN_SLOT_RANGE = `+bucket IN (SELECT value FROM json_each(?1)) AND slot >= ?2 AND in_share(bucket, slot) ORDER BY slot LIMIT ${PAGE_ROWS + 1}`;

/** A page exceeds `PAGE_BYTES` only if its first slot does. */
export function toSlotPage<Found extends { readonly slot: number }, Row>(
  found: readonly Found[],
  load: (one: Found) => Row,
): SlotPage<Row> {
  const rows: Row[] = [];
  let bytes = 0;
  for (const one of found) {
    const row = load(one);
    bytes += Buffer.byteLength(JSON.stringify(row));
    if (rows.length === PAGE_ROWS || (bytes > PAGE_BYTES && one.slot !== found[0]?.slot))
      return { rows, next: one.slot };
    rows.push(row);
  }
  return { rows };
}
