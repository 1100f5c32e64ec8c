/**
 * Finds a row's own changes when an exported file is edited and imported days later. The records may have changed
 * meanwhile, and the file still has their old values. So each row is compared with the version in the record's history
 * that differs from it in the fewest fields, and only those fields are written.
 *
 *     exported  place A, count 3          the row now: place A, count 5     written: count 5
 *     current   place B, count 3                                            kept: place B
 *
 * A record that was deleted meanwhile stays deleted, unless its row was edited.
 *
 * Deliberately restoring an old value in the file looks the same, so the window shows how many records are affected.
 * A stocktaking can also equal an earlier count, so each skipped count gets a warning.
 */
import type { BulkAccess } from '../../base/engine/offline-fallback.ts';
import type { KeyName } from '../../contract/index.ts';
import { encodeValue } from '../../base/formats/values.ts';
import { differingColumns } from './record-row.ts';
import type { Cell } from '../../shared/fields/cell.ts';
import type { Column } from './table.ts';

/**
 * Returns the columns that the row changes in the record `text`. In the `outdated` columns, the row has an earlier
 * value, which is not written.
 */
export async function ownChanges(
  reach: Pick<BulkAccess, 'history'>,
  name: KeyName,
  text: string,
  columns: readonly Column[],
  cells: readonly Cell[],
): Promise<{ readonly own: readonly Column[]; readonly outdated: readonly Column[] }> {
  const now = differingColumns(text, columns, cells) ?? [];
  if (now.length === 0) return { own: now, outdated: [] };
  const { versions } = await reach.history(name);
  let changes = now;
  for (const { value } of versions) {
    const earlier = value && encodeValue(value);
    const then = earlier?.encoding === 'utf8' ? differingColumns(earlier.value, columns, cells) : undefined;
    if (then !== undefined && then.length < changes.length) changes = then;
  }
  const own = now.filter((column) => changes.includes(column));
  return { own, outdated: now.filter((column) => !own.includes(column)) };
}

/** Whether the row equals an earlier version of a deleted record. */
export async function matchesDeleted(
  reach: Pick<BulkAccess, 'history'>,
  name: KeyName,
  columns: readonly Column[],
  cells: readonly Cell[],
): Promise<boolean> {
  const { versions } = await reach.history(name);
  return versions.some(({ value }) => {
    const earlier = value && encodeValue(value);
    return earlier?.encoding === 'utf8' && differingColumns(earlier.value, columns, cells)?.length === 0;
  });
}
