/** One undo step for a change of a table's columns. It shares the undo stack with the cell edits. */
import type { ColumnSpec, SchemaChange } from '../../../../main/contract/index.ts';
import { applyChanges } from '../../../../main/shared/columns/changes.ts';
import { displayMessageOf } from '../../../client/client.ts';
import type { FolderSchema } from '../../../content/columns/folder-schema.svelte.ts';
import type { RecordStep, StepResult } from '../../history/deletion/deleted-records.ts';
import { t } from './messages.ts';

export interface StepTable {
  readonly schema: Pick<FolderSchema, 'columns' | 'change'>;
  /** The columns that the open view has chosen, or `null`. */
  fields: readonly string[] | null;
  declare(): readonly SchemaChange[];
}

export interface ColumnChange {
  /** The notice that reports the change. */
  readonly text: string;
  readonly changes?: readonly SchemaChange[];
  /** The new list of the open view's columns. */
  readonly fields?: readonly string[];
}

interface Applied {
  /** The columns right after the change. */
  readonly columns: readonly ColumnSpec[];
  readonly undo: readonly SchemaChange[];
  /** Also removes the declarations that the change needed. */
  readonly undoAll: readonly SchemaChange[];
}

export class ColumnStep implements RecordStep {
  readonly #table: StepTable;
  readonly #change: ColumnChange;
  readonly #fieldsBefore: readonly string[] | null;
  /** Resolves to `null` if the change is not in effect. */
  #applied: Promise<Applied | null> = Promise.resolve(null);

  constructor(table: StepTable, change: ColumnChange) {
    [this.#table, this.#change, this.#fieldsBefore] = [table, change, table.fields];
  }

  get label(): string {
    return this.#change.text;
  }

  /** Shows the change at once. The result has no `step` if the member refused the change. */
  async redo(): Promise<StepResult> {
    const applying = this.#apply();
    this.#applied = applying.catch(() => null);
    try {
      await applying;
      return { tone: 'success', text: this.#change.text, step: this };
    } catch (error) {
      this.#restoreFields();
      return failure(error);
    }
  }

  async undo(): Promise<StepResult | null> {
    const applied = await this.#applied;
    if (applied === null) return null;
    const { schema } = this.#table;
    // Later changes may rely on the declarations, so these are removed only if there were none.
    const isLatest = isSameSchema(schema.columns, applied.columns);
    if (!isLatest && !this.#isUnchanged(applied)) return { tone: 'info', text: t('changedSince') };
    const undo = isLatest ? applied.undoAll : applied.undo;
    try {
      this.#restoreFields();
      if (undo.length > 0) await schema.change(undo);
    } catch (error) {
      return failure(error);
    }
    this.#applied = Promise.resolve(null);
    return { tone: 'success', text: t('undone') };
  }

  async #apply(): Promise<Applied> {
    const table = this.#table;
    const { changes = [], fields } = this.#change;
    const declarations = changes.length === 0 ? [] : table.declare();
    const declared = applyChanges({ columns: table.schema.columns, views: [] }, declarations).schema;
    const { schema, undo } = applyChanges(declared, changes);
    const saving = changes.length === 0 ? [] : table.schema.change([...declarations, ...changes]);
    if (fields !== undefined) table.fields = fields;
    return { columns: schema.columns, undo, undoAll: await saving };
  }

  /** Leaves the list alone if it has changed since, for example because the user opened another view. */
  #restoreFields(): void {
    const { fields } = this.#change;
    if (fields !== undefined && isEqual(this.#table.fields, fields)) this.#table.fields = this.#fieldsBefore;
  }

  /** Whether the properties that the undo would overwrite still have the values that this step gave them. */
  #isUnchanged({ columns, undo }: Applied): boolean {
    return undo.every((change) => {
      if (!('column' in change)) return true;
      const [then, now] = [columns, this.#table.schema.columns].map((all) =>
        all.find(({ field }) => field === change.column),
      );
      if (then === undefined || now === undefined) return false;
      const names =
        'set' in change ? Object.keys(change.set) : 'remove' in change ? Object.keys({ ...then, ...now }) : [];
      return (names as (keyof ColumnSpec)[]).every((name) => isEqual(then[name], now[name]));
    });
  }
}

export function failure(error: unknown): StepResult {
  return { tone: 'info', text: t('changeFailed', { reason: displayMessageOf(error) }) };
}

function isSameSchema(one: readonly ColumnSpec[], other: readonly ColumnSpec[]): boolean {
  return one.length === other.length && one.every((spec, at) => isEqual(spec, other[at]));
}

/** Compares JSON values, ignoring the order of object members. */
export function isEqual(one: unknown, other: unknown): boolean {
  const sorted = (_: string, value: unknown): unknown =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : value;
  return JSON.stringify(one, sorted) === JSON.stringify(other, sorted);
}
