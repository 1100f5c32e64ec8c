/** The decisions about rows of a CSV file, and about entries of a JSON list without ids. */
import type { Decision } from '../../../../main/shared/merge/decision.ts';

export interface RowDecision extends Decision {
  /** The subject of the decision. With `columns`, a version has changed the columns, so the file is chosen whole. */
  readonly tabular?: 'entry' | 'rows' | 'header' | 'columns' | 'spelling';
}
