/** An import stores a row's name twice: as its key, and in the column that gave the key. */
import type { ColumnSpec } from '../../contract/index.ts';
import { titleColumn } from '../columns/roles.ts';

export function isImportedColumn({ inferredKind, deleted }: ColumnSpec): boolean {
  return inferredKind !== undefined && deleted !== true;
}

/**
 * The one column that a table shows as the rows' names, and that a rename changes. An import does not store which column
 * gave the keys, so it is the first imported column that repeats them. A table with a title column has none.
 * @param repeatsNames Whether some row has the column's field, and each such row has its name there.
 */
export function nameColumn(
  columns: readonly ColumnSpec[],
  repeatsNames: (column: ColumnSpec) => boolean,
): ColumnSpec | undefined {
  if (titleColumn(columns) !== undefined) return undefined;
  return columns.find((column) => isImportedColumn(column) && repeatsNames(column));
}
