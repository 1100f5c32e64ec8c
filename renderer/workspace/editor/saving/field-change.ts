/** The changes of a record's fields, and the rows that result from them. */
import type { Params, PatchResult } from '../../../../main/contract/index.ts';
import { withField } from '../../../../main/shared/fields/record.ts';
import { toTableRow, type TableRow } from '../../../../main/shared/table/rows.ts';

export interface FieldChange {
  /** The record as the user saw it. */
  readonly seen: TableRow;
  readonly column: string;
  /** The new value as JSON. `undefined` removes the field. */
  readonly written: string | undefined;
  /** The user typed the value into this cell, so it is saved even if that creates a conflict. */
  readonly isTyped?: boolean;
  /** Input in the cell's editor that does not parse yet. It goes into the draft only. */
  readonly typed?: string;
  /** An addition to a count, which is saved instead of `written`. */
  readonly addition?: Addition;
}

/** An unsaved local edit of a cell. `written` is `undefined` if the edit removes the field. */
export interface UnsavedCell {
  readonly key: string;
  readonly column: string;
  readonly written: string | undefined;
}

export interface Addition {
  readonly amount: number;
  readonly writeId: string;
  /** For an undo or redo: the record as the reverted addition left it. */
  readonly target?: Params<'followRecord'>;
}

/** A row that stays in conflict gets no context, because the result's context covers only one of its siblings. */
export function rowAfter(key: string, { text, context, write, disputed }: PatchResult): TableRow | undefined {
  if (text === null) return undefined;
  if (disputed !== undefined) return toTableRow({ key, text, context: '', siblings: 2, disputed });
  return toTableRow({ key, text, context, siblings: write?.siblings ?? 1 });
}

/** Returns the row with the given fields changed. @param fields JSON by field name; `undefined` removes the field. */
export function withRowFields(row: TableRow, fields: ReadonlyMap<string, string | undefined>): TableRow {
  const changes = [...fields].filter(([name, written]) => rowFieldJson(row, name) !== written);
  if (changes.length === 0) return row;
  const text = changes.reduce((source, [name, written]) => withField(source, name, written), row.text ?? '{}');
  return rowWith(row, text, row.context);
}

/** A row without a context of its own keeps the context and the versions of the row that it replaces. */
export function withContextOf(row: TableRow, replaced: TableRow): TableRow {
  return row.context === '' && row.text !== undefined
    ? rowWith(row, row.text, replaced.context, replaced.versions)
    : row;
}

function rowWith(row: TableRow, text: string, context: string, versions = row.versions): TableRow {
  const { key, inConflict, disputed } = row;
  const conflict = inConflict && { siblings: 2, ...(versions && { versions }) };
  return toTableRow({ key, text, context, siblings: 1, ...conflict, ...(disputed && { disputed }) }) ?? row;
}

/** Whether the row is in a conflict that blocks all its fields, such as one with a deletion. */
export function isRowLocked({ inConflict, disputed }: TableRow): boolean {
  return inConflict && disputed === undefined;
}

/** Whether the cell cannot be edited until its row is merged. */
export function isCellLocked(row: TableRow, column: string): boolean {
  return isRowLocked(row) || row.disputed?.includes(column) === true;
}

/** A field's value as JSON. */
export function rowFieldJson({ fields }: TableRow, column: string): string | undefined {
  return fields.get(column)?.written;
}
