/** Removes from a column what it reveals about the buckets outside a grant. */
import type { Grant } from '../../base/engine/grant.ts';
import type { ColumnSpec } from '../../contract/index.ts';
import { rollupAt } from '../../shared/formula/table-names.ts';
import { isSymbol, tokenize } from '../../shared/formula/tokens.ts';

export function columnWithin({ folder, formula, ...column }: ColumnSpec, { mayRead }: Grant): ColumnSpec {
  return {
    ...column,
    ...(folder !== undefined && mayRead(folder) && { folder }),
    ...(formula !== undefined && !namesOtherTables(formula) && { formula }),
  };
}

/** Whether the text has a rollup, or a column of a linked record. */
function namesOtherTables(formula: string): boolean {
  const tokens = tokenize(formula);
  return tokens.some((token, at) => isSymbol(token, '.') || rollupAt(tokens, at) !== undefined);
}
