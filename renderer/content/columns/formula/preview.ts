/** Evaluates the editor's text for a sample record. */
import type { ColumnSpec } from '../../../../main/contract/index.ts';
import { kindOfValue } from '../../../../main/shared/formula/expression-kinds.ts';
import { FormulaError, type FormulaValue } from '../../../../main/shared/formula/formula-error.ts';
import type { Span } from '../../../../main/shared/span.ts';
import { compileFormulas, type FormulaRecord, type FormulaSources } from '../../../../main/shared/formula/formulas.ts';
import { MissingField, readUndeclared } from '../../../../main/shared/formula/references.ts';
import { reviewFormula } from '../../../../main/shared/formula/review.ts';
import { shownReferences, shownSpan, toStoredFormula, type Scope } from './column-names.ts';

export interface Preview {
  readonly value: FormulaValue;
  /** The place of the error in the editor's text. It is not set for an error that the sample's values cause. */
  readonly span?: Span;
  /** Likely mistakes, with their corrections. */
  readonly hints: readonly string[];
}

const EMPTY_RECORD: FormulaRecord = { key: '', values: {} };

export function computeFormulaPreview(
  text: string,
  field: string,
  scope: Scope & FormulaSources,
  sample = EMPTY_RECORD,
): Preview {
  const result = resultOf(text, field, scope, sample);
  const undeclared = (name: string) => {
    const value = readUndeclared(sample, name);
    return value instanceof MissingField ? 'absent' : kindOfValue(value);
  };
  const { ambiguity, doubt, suggestion } = reviewFormula(text, { ...scope, isShown: true, undeclared });
  const hints = result.span === undefined ? [ambiguity, doubt, suggestion] : [suggestion];
  return { ...result, hints: hints.filter((hint) => hint !== undefined) };
}

function resultOf(
  text: string,
  field: string,
  scope: Scope & FormulaSources,
  sample: FormulaRecord,
): Omit<Preview, 'hints'> {
  const formula = toStoredFormula(text, scope);
  const label = scope.columns.find((column) => column.field === field)?.label ?? field;
  const others = scope.columns.filter((column) => column.field !== field);
  const draft: ColumnSpec = { field, label, kind: 'formula', formula };
  const value = compileFormulas([...others, draft], scope).valueOf(field, sample);
  if (value instanceof FormulaError && value.span) return { value, span: shownSpan(value.span, formula, text) };
  // A mistyped name is reported even if it is in a branch that the sample does not take.
  for (const { token, column, links, isIncoming } of shownReferences(text, scope)) {
    const read = column === undefined && links.length === 0 && !isIncoming ? readUndeclared(sample, token.text) : null;
    if (read instanceof FormulaError && read.code === 'unknown-column') return { value: read, span: token };
  }
  return { value };
}
