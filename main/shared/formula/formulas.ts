/**
 * Compiles the formula columns of a folder to closures. A formula has no loops and no member access: it can read only
 * the fields of its record, of linked records and of linking rows. `limits.ts` bounds its cost.
 */
import type { ColumnSpec } from '../../contract/data/tables.ts';
import { withCurrency } from './currency.ts';
import { significant } from './decimal.ts';
import { Day } from './day.ts';
import { Evaluation, type FormulaSources } from './evaluation.ts';
import { FolderFormulas } from './folder-formulas.ts';
import type { FormulaValue } from './formula-error.ts';
import type { FormulaRecord } from './references.ts';
import { inRange, NO_DATE } from './values.ts';

export type { FormulaRecord, FormulaSources };

export interface Formulas {
  /** The result of a formula column for a record. It throws only if a source does, and is `null` for any other column. */
  valueOf(field: string, record: FormulaRecord): FormulaValue;
  /** The column with the currency of its results, for display. Any other column is returned as it is. */
  shown(spec: ColumnSpec): ColumnSpec;
  /** For sources that load on demand: discards the results since the last call, unless the sources lacked nothing. */
  endRound(wasComplete: boolean): void;
  /** The steps of all results so far. Rollups have their own budget. */
  steps(): number;
  /** Whether a query's filter has read a key that differs from its row's title. */
  hasReadKey(): boolean;
}

export function compileFormulas(columns: readonly ColumnSpec[], sources: FormulaSources): Formulas {
  const own = sources.linking?.bucket;
  const folder = new FolderFormulas(columns, own ?? '');
  // Links that lead back to this folder must see the same columns, which may be an unsaved draft.
  const columnsOf = (bucket: string) => (bucket === own ? columns : sources.columnsOf(bucket));
  const evaluation = new Evaluation({ ...sources, columnsOf }, (others, bucket) =>
    bucket === own ? folder : new FolderFormulas(others, bucket),
  );
  let shown = new WeakMap<ColumnSpec, ColumnSpec>();
  return {
    steps: () => evaluation.spent,
    hasReadKey: () => evaluation.hasReadKey,
    endRound(wasComplete) {
      evaluation.rollups.endRound(wasComplete);
      if (!wasComplete) shown = new WeakMap();
    },
    shown(spec) {
      const known = shown.get(spec) ?? withCurrency(spec, columns, columnsOf);
      shown.set(spec, known);
      return known;
    },
    valueOf(field, record) {
      const formula = folder.formula(field);
      const value = formula === undefined ? null : evaluation.cell(formula, record);
      // Adding 0 turns -0 into 0. Rounding can overflow next to the largest double.
      const result = typeof value === 'number' ? inRange(significant(value) + 0) : value;
      if (result instanceof Day) return result.iso;
      return result === NO_DATE ? null : result;
    },
  };
}
