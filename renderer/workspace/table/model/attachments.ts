/** The files that a table's rows link to. People reach them through the rows. */
import { linksIn } from '../../../../main/shared/links/field-links.ts';
import { exactNamesOf } from '../../../../main/shared/links/resolve.ts';
import type { TableRow } from '../../../../main/shared/table/rows.ts';

const keysByRow = new WeakMap<TableRow, readonly string[]>();

/** @param files Keys in `bucket`. */
export function countAttached(bucket: string, files: readonly string[], rows: readonly TableRow[]): number {
  if (files.length === 0) return 0;
  const linked = new Set(rows.flatMap((row) => linkedKeys(bucket, row)));
  return files.filter((key) => linked.has(key)).length;
}

function linkedKeys(bucket: string, row: TableRow): readonly string[] {
  const keys =
    keysByRow.get(row) ??
    Object.values(row.values)
      .flatMap((value) => (typeof value === 'string' && value.includes('](') ? linksIn(value) : []))
      .flatMap(({ target }) => exactNamesOf({ kind: 'address', target }, { bucket, key: row.key }))
      .flatMap((name) => (name.bucket === bucket ? name.key : []));
  keysByRow.set(row, keys);
  return keys;
}
