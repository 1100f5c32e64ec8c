/** Removes from columns and views what they reveal about the buckets outside a grant. */
import type { Grant } from '../../base/engine/grant.ts';
import type { ColourRule, ColumnSpec, SavedView, TableSchema, ViewFilter } from '../../contract/index.ts';
import { rollupAt } from '../../shared/formula/table-names.ts';
import { isSymbol, tokenize } from '../../shared/formula/tokens.ts';
import { withColourRules } from '../../shared/table/colour-rules.ts';

export function columnWithin({ folder, formula, ...column }: ColumnSpec, { mayRead }: Grant): ColumnSpec {
  return {
    ...column,
    ...(folder !== undefined && mayRead(folder) && { folder }),
    ...(formula !== undefined && !namesOtherTables(formula) && { formula }),
  };
}

/** A filter by values stores the texts of cells, which may be the titles of linked records or the results of formulas. */
export function viewsWithin({ columns, views }: TableSchema, { mayRead }: Grant): readonly SavedView[] {
  const reachesOut = ({ folder, formula = '' }: ColumnSpec): boolean =>
    (folder !== undefined && !mayRead(folder)) || namesOtherTables(formula);
  // A formula can show any other column.
  const hidesFormulas = columns.some(reachesOut);
  const hidden = new Set(
    columns.filter((one) => (one.kind === 'formula' ? hidesFormulas : reachesOut(one))).map(({ field }) => field),
  );
  const within = (filter: ViewFilter): ViewFilter =>
    filter.kind === 'values' && hidden.has(filter.field) ? { ...filter, values: [] } : filter;
  const ruleWithin = (rule: ColourRule): ColourRule => {
    if ('filter' in rule) return { ...rule, filter: within(rule.filter) };
    return namesOtherTables(rule.formula) ? { ...rule, formula: '' } : rule;
  };
  return views.map((view) =>
    withColourRules({ ...view, ...(view.filters && { filters: view.filters.map(within) }) }, ruleWithin),
  );
}

/** Whether the text has a rollup, or a column of a linked record. */
function namesOtherTables(formula: string): boolean {
  const tokens = tokenize(formula);
  return tokens.some((token, at) => isSymbol(token, '.') || rollupAt(tokens, at) !== undefined);
}
