/** Saves the fields of a table's records with the member's `patch` call. */
import type { Api, KeyName, PatchResult } from '../../../../main/contract/index.ts';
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
  /** An unconfirmed addition to a count, which a draft holds instead of a new value. */
  readonly addition?: Addition;
}

export interface Addition {
  readonly amount: number;
  readonly writeId: string;
}

/** A conditional change of a field. Values are JSON; `undefined` means that the field is absent. */
export interface FieldSwap {
  readonly column: string;
  /** The field must have one of these values. */
  readonly from: readonly (string | undefined)[];
  readonly to: string | undefined;
}

/** A saved record, and the columns that have their requested value. */
export interface Saved {
  readonly row: TableRow;
  readonly columns: readonly string[];
}

export type FieldPorts = Pick<Api, 'patch'>;

/**
 * Keeps concurrent changes of other fields. A concurrent change of the same field survives as a sibling.
 * @param earlier The result of the user's previous write, if it was still running when they saw the record.
 */
export async function saveField(
  { patch }: FieldPorts,
  bucket: string,
  { seen, column, written }: FieldChange,
  earlier?: TableRow,
): Promise<Saved> {
  const before = rowFieldJson(seen, column);
  // The earlier write may have picked up a teammate's change of this field, which the user has not seen.
  const known =
    earlier !== undefined && earlier.context !== '' && rowFieldJson(earlier, column) === before ? earlier : seen;
  const result = await patch({
    bucket,
    key: seen.key,
    fields: [{ field: column, to: written ?? null, ifOneOf: [before ?? null] }],
    seen: { text: known.text ?? '{}', context: known.context },
  });
  return { row: rowAfter(seen.key, result) ?? known, columns: result.applied };
}

/**
 * Applies the swaps in one write, because a record's history holds a limited number of versions.
 * @returns `undefined` if others have changed all the fields.
 */
export async function swapFields(
  { patch }: FieldPorts,
  bucket: string,
  key: string,
  swaps: readonly FieldSwap[],
): Promise<Saved | undefined> {
  const fields = swaps.map(({ column, from, to }) => ({
    field: column,
    to: to ?? null,
    ifOneOf: [...from, to].map((value) => value ?? null),
  }));
  const result = await patch({ bucket, key, fields });
  const row = rowAfter(key, result);
  return row === undefined || result.applied.length === 0 ? undefined : { row, columns: result.applied };
}

/** Concurrent additions all count, and a retry with the same write id counts once. */
export async function addToField(
  { patch }: FieldPorts,
  name: KeyName,
  field: string,
  { amount, writeId }: Addition,
): Promise<TableRow | undefined> {
  return rowAfter(name.key, await patch({ ...name, writeId, fields: [], add: [{ field, amount: String(amount) }] }));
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

/** A row without a context of its own keeps the one of the row that it replaces. */
export function withContextOf(row: TableRow, replaced: TableRow): TableRow {
  return row.context === '' && row.text !== undefined ? rowWith(row, row.text, replaced.context) : row;
}

function rowWith(row: TableRow, text: string, context: string): TableRow {
  const { key, inConflict, disputed } = row;
  return toTableRow({ key, text, context, siblings: inConflict ? 2 : 1, ...(disputed && { disputed }) }) ?? row;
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
