/**
 * Groups the cells of a decision by value. Columns that did not change the value are grouped with the base.
 *
 *   Base 4 │ S1 5 │ S2 4 │ S3 5 │ S4 7      →   4 (Base, S2) · 5 (S1, S3) · 7 (S4)
 */
import { cellKey, type Cell, type Decision } from '../../../../main/shared/merge/decision.ts';

export interface Variant {
  readonly cell: Cell;
  /** Indexes of the columns with this value, ascending. Empty for a base value that every column changed. */
  readonly columns: readonly number[];
  /** The value equals the base. */
  readonly unchanged: boolean;
}

/** The base's variant comes first; the others follow by their first column. Each column is in exactly one variant. */
export function variantsOf({ base, cells }: Decision): readonly Variant[] {
  const groups = new Map<string, { readonly cell: Cell; readonly columns: number[] }>();
  const baseKey = base === undefined ? undefined : cellKey(base);
  if (base !== undefined) groups.set(cellKey(base), { cell: base, columns: [] });
  for (const [index, cell] of cells.entries()) {
    const group = groups.get(cellKey(cell));
    if (group === undefined) groups.set(cellKey(cell), { cell, columns: [index] });
    else group.columns.push(index);
  }
  return [...groups].map(([key, group]) => ({ ...group, unchanged: key === baseKey }));
}
