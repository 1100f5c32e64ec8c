/**
 * Compiles the formula columns of a folder to closures. A formula has no loops and no member access: it can read only
 * the fields of its record and of linked records. `limits.ts` bounds its cost.
 */
import type { ColumnSpec } from '../../contract/tables.ts';
import { significant } from './decimal.ts';
import { Day } from './day.ts';
import { Evaluation, type FormulaSources } from './evaluation.ts';
import { FolderFormulas } from './folder-formulas.ts';
import type { FormulaValue } from './formula-error.ts';
import type { FormulaRecord } from './references.ts';
import { inRange, NO_DATE } from './values.ts';

export type { FormulaRecord, FormulaSources };

export interface Formulas {
  /** The result of a formula column for a record. It never throws, and is `null` for any other column. */
  valueOf(field: string, record: FormulaRecord): FormulaValue;
}

export function compileFormulas(columns: readonly ColumnSpec[], sources: FormulaSources): Formulas {
  const folder = new FolderFormulas(columns);
  const evaluation = new Evaluation(sources, (linkedColumns) => new FolderFormulas(linkedColumns));
  return {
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
