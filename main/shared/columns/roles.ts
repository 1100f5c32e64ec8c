/** Finds the text columns that hold the titles and the bodies of a table's rows. */
import type { ColumnSpec } from '../../contract/data/tables.ts';

export function titleColumn(columns: readonly ColumnSpec[]): ColumnSpec | undefined {
  return withRole(columns, 'title');
}

export function bodyColumn(columns: readonly ColumnSpec[]): ColumnSpec | undefined {
  return withRole(columns, 'body');
}

function withRole(columns: readonly ColumnSpec[], wanted: ColumnSpec['role']): ColumnSpec | undefined {
  return columns.find(({ role, kind, deleted }) => role === wanted && kind === 'text' && deleted !== true);
}
