/** The decisions about rows and cells of a CSV file, and about entries of a JSON list without ids. */
import type { Cell, Decision } from '../../../../main/shared/merge/decision.ts';
import { visible } from '../../../../main/shared/visible.ts';
import { t } from './messages.ts';

export interface RowDecision extends Decision {
  /** The subject of the decision. With `columns`, a version has changed the columns, so the file is chosen whole. */
  readonly tabular?: 'entry' | 'rows' | 'header' | 'columns' | 'spelling' | 'cell';
  /** Present for a row that only holds its place among the passages. The model has its cells' decisions instead. */
  readonly byCell?: CellDecisions;
  /** Present for a cell. */
  readonly position?: CellPosition;
  /** Present with the `sum` of a cell, whose values are texts. */
  readonly numberFormat?: NumberFormat;
}

export interface CellPosition {
  /** The id of the row's decision. */
  readonly row: string;
  readonly column: number;
}

export interface CellDecisions {
  /** One decision for each changed cell. */
  readonly decisions: readonly RowDecision[];
  /** The text of the row with the result of each decision. */
  write(cellFor: (decision: Decision) => Cell): string;
}

export interface NumberFormat {
  /** Turns the text of a cell into its number. */
  readonly read: (cell: Cell) => Cell;
  readonly write: (value: number) => string;
}

const TITLE_CHARS_MAX = 60;

/** A row's name, or its number if the name is empty or long. @param at The row's index in the base. */
export function rowTitle(name: string | undefined, at: number): string {
  return !name || name.length > TITLE_CHARS_MAX ? t('row', { number: String(at + 1) }) : visible(name);
}
