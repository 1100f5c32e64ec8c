/** The commands of a table's headings, and the dialog that is open for one of them. */
import { createContext } from 'svelte';
import type { ChoiceRename, ColumnSpec, ColumnSummary, SchemaChange } from '../../../../main/contract/index.ts';
import { applyChanges } from '../../../../main/shared/columns/changes.ts';
import { bodyColumn, titleColumn } from '../../../../main/shared/columns/roles.ts';
import { isEmptyValue } from '../../../../main/shared/fields/column-types.ts';
import { visible } from '../../../../main/shared/visible.ts';
import type { Changes } from '../bulk-edit.ts';
import type { RecordTable } from '../record-table.svelte.ts';
import { orderOfView } from '../../../../main/shared/table/arrangement.ts';
import { ALL_VIEW } from '../../../../main/shared/table/colour-rules.ts';
import { MANUAL_ORDER, NAME_COLUMN, rowFieldValue } from '../../../../main/shared/table/rows.ts';
import type { CellEditing, StepNotice } from '../saving/cell-editing.svelte.ts';
import type { CellSelection } from '../saving/cell-selection.svelte.ts';
import { ColumnStep, isEqual, type ColumnChange } from './column-step.ts';
import { t } from './messages.ts';
import { RenameStep, type RenamePorts } from './rename-step.ts';

export type ColumnDialog =
  /** `after` is the visible column to the left of the new one. Default: the last. */
  | { readonly name: 'add'; readonly after?: string }
  | { readonly name: 'edit' | 'rename' | 'delete' | 'summary'; readonly spec: ColumnSpec }
  | { readonly name: 'restore' }
  /** A bulk edit that converts or clears a column's values. */
  | { readonly name: 'values'; readonly title: string; readonly plan: Changes };

/** The properties that the column dialog sets. */
const EDITABLE = [
  'label',
  'kind',
  'decimals',
  'currency',
  'choices',
  'multiple',
  'folder',
  'formula',
  'reminder',
  'default',
  'onDone',
] as const;

interface Session {
  readonly table: RecordTable;
  readonly editing: CellEditing;
  readonly selection: CellSelection;
}

type Report = (notice: Promise<StepNotice | null>) => Promise<void>;

export const [getColumnCommands, setColumnCommands] = createContext<ColumnCommands>();

export class ColumnCommands {
  readonly table: RecordTable;
  readonly editing: CellEditing;
  readonly selection: CellSelection;
  /** Shows a notice, with an Undo button if it has a step. */
  readonly report: Report;
  dialog = $state.raw<ColumnDialog | null>(null);

  /** The columns that are hidden, deleted or left out by the open view. */
  readonly absent = $derived.by((): readonly ColumnSpec[] => {
    const { fields, schema } = this.table;
    const shownElsewhere = [titleColumn(schema.columns)?.field, bodyColumn(schema.columns)?.field];
    const absent =
      fields === null
        ? schema.columns.filter(({ hidden, deleted }) => hidden === true || deleted === true)
        : this.specs.filter(({ field, deleted }) => deleted === true || !fields.includes(field));
    return absent.filter(({ field }) => !shownElsewhere.includes(field));
  });

  constructor({ table, editing, selection }: Session, report: Report) {
    [this.table, this.editing, this.selection, this.report] = [table, editing, selection, report];
  }

  /** All columns. Undeclared ones have the kind of their values. */
  get specs(): readonly ColumnSpec[] {
    const declared = this.#declared;
    const others = this.table.allColumns.filter(
      ({ name }) => name !== NAME_COLUMN && !declared.some(({ field }) => field === name),
    );
    return [...declared, ...others.map(({ name }): ColumnSpec => ({ field: name, label: name, kind: 'text' }))];
  }

  /** The columns as any change declares them. Those with nested JSON stay undeclared unless they are changed. */
  get #declared(): readonly ColumnSpec[] {
    return applyChanges({ columns: this.table.schema.columns, views: [] }, this.table.declare()).schema.columns;
  }

  /** Does nothing while a cell editor holds invalid input. */
  open(dialog: ColumnDialog): void {
    if (this.editing.commit()) this.dialog = dialog;
  }

  /** Opens a column's dialog. A column without values is deleted without one. */
  openFor(name: 'edit' | 'rename' | 'delete' | 'summary', field: string): void {
    const spec = this.specs.find((one) => one.field === field);
    if (spec === undefined) return;
    const isEmpty = (): boolean =>
      !this.table.loading && this.table.rows.every((row) => isEmptyValue(rowFieldValue(row, field)));
    if (name === 'delete' && isEmpty()) void this.delete(spec);
    else this.open({ name, spec });
  }

  /** Each command resolves to whether its change was saved. */
  add(spec: ColumnSpec, after = this.table.columns.at(-1)?.name ?? NAME_COLUMN): Promise<boolean> {
    const { field, ...set } = spec;
    const { fields } = this.table;
    return this.#run({
      text: t('added', { column: visible(spec.label) }),
      changes: [{ column: field, set }, this.#placeChange(field, after)],
      ...(fields !== null && { fields: placed(fields, field, after) }),
    });
  }

  edit(before: ColumnSpec, after: ColumnSpec): Promise<boolean> {
    const change = this.#changeOf(before, after);
    return change === undefined ? Promise.resolve(true) : this.#run(change);
  }

  /** Like `edit`, if some of the choices in `after` are renamed ones. */
  renameChoices(
    ports: RenamePorts,
    before: ColumnSpec,
    after: ColumnSpec,
    renames: readonly ChoiceRename[],
  ): Promise<boolean> {
    const { table } = this;
    const choices = (before.choices ?? []).map((name) => renames.find(({ from }) => from === name)?.to ?? name);
    const rest = this.#changeOf({ ...before, choices }, after);
    const request = { bucket: table.bucket, field: before.field, renames };
    return this.#take(new RenameStep(ports, table, request, rest && new ColumnStep(table, rest)));
  }

  /** @param field `null` shows the rows' own names again. */
  setTitle(field: string | null): Promise<boolean> {
    // Devices that were apart may have given the role to several columns.
    const others = this.table.schema.columns.filter((one) => one.role === 'title' && one.field !== field);
    const changes: SchemaChange[] = others.map((one) => ({ column: one.field, set: { role: null } }));
    if (field === null) return this.#run({ text: t('untitled'), changes });
    return this.#run({
      text: t('titled', { column: this.#labelOf(field) }),
      changes: [...changes, { column: field, set: { role: 'title' } }],
    });
  }

  /** @param to The column's new index among the visible columns. The name column stays first. */
  move(field: string, to: number): Promise<boolean> {
    const { columns, fields } = this.table;
    const from = columns.findIndex(({ name }) => name === field);
    const after = columns.toSpliced(from, 1)[to - 1]?.name;
    if (from < 1 || to === from || after === undefined) return Promise.resolve(false);
    return this.#run({
      text: t('moved', { column: this.#labelOf(field) }),
      ...(fields === null
        ? { changes: [{ column: field, set: {} }, this.#placeChange(field, after)] }
        : { fields: placed(fields, field, after) }),
    });
  }

  summarize(field: string, summary: ColumnSummary): Promise<boolean> {
    return this.#run({
      text: t('edited', { column: this.#labelOf(field) }),
      changes: [{ column: field, set: { summary } }],
    });
  }

  hide(field: string): Promise<boolean> {
    const { fields } = this.table;
    const column = this.#labelOf(field);
    return this.#run(
      fields === null
        ? { text: t('hidden', { column }), changes: [{ column: field, set: { hidden: true } }] }
        : { text: t('hiddenInView', { column }), fields: fields.filter((other) => other !== field) },
    );
  }

  delete({ field, label }: ColumnSpec): Promise<boolean> {
    const { table } = this;
    if (table.columnFilters.has(field)) table.filterColumn(field, null);
    if (table.groupBy === field) table.groupBy = null;
    const view = table.schema.views.find(({ id }) => id === table.colours.view && id !== ALL_VIEW);
    if (table.order.column === field)
      table.order = view === undefined ? MANUAL_ORDER : orderOfView(view, (other) => other !== field);
    return this.#run({
      text: t('deleted', { column: visible(label) }),
      changes: [{ column: field, set: { deleted: true } }],
    });
  }

  /** Shows a hidden or deleted column again. */
  restore({ field, label, deleted }: ColumnSpec): Promise<boolean> {
    const { fields } = this.table;
    return this.#run({
      text: t('restored', { column: visible(label) }),
      ...((fields === null || deleted === true) && {
        changes: [{ column: field, set: { hidden: null, deleted: null } }],
      }),
      ...(fields !== null && !fields.includes(field) && { fields: [...fields, field] }),
    });
  }

  /** Has only the properties that differ, so that a teammate's concurrent change of the others survives. */
  #changeOf(before: ColumnSpec, after: ColumnSpec): ColumnChange | undefined {
    const names = EDITABLE.filter((name) => !isEqual(before[name], after[name]));
    // Saving an undeclared column unchanged confirms its kind.
    if (names.length === 0 && this.table.schema.column(before.field) !== undefined) return undefined;
    const column = visible(after.label);
    const isRenamed = names.length === 1 && names[0] === 'label';
    return {
      text: isRenamed ? t('renamed', { before: visible(before.label), column }) : t('edited', { column }),
      changes: [
        {
          column: before.field,
          set: Object.fromEntries(names.map((name) => [name, after[name] ?? null])),
          ...(names.includes('choices') && { seenChoices: before.choices ?? [] }),
        },
      ],
    };
  }

  #run(change: ColumnChange): Promise<boolean> {
    return this.#take(new ColumnStep(this.table, change));
  }

  async #take(step: ColumnStep | RenameStep): Promise<boolean> {
    if (!this.editing.commit()) return false;
    // Declaring columns before the schema is known would overwrite the team's declarations.
    if (!this.table.schema.isLoaded) await this.table.schema.loaded;
    this.editing.add(step);
    const result = step.redo();
    await this.report(result);
    return (await result).step !== undefined;
  }

  /** Undeclared columns follow the declared ones, so the place after one of them is the last declared place. */
  #placeChange(column: string, after: string): SchemaChange {
    const others = this.#declared.filter(({ field }) => field !== column);
    const left = others.find(({ field }) => field === after) ?? others.at(-1);
    return { column, after: after === NAME_COLUMN ? null : (left?.field ?? null) };
  }

  #labelOf(field: string): string {
    return visible(this.table.schema.column(field)?.label ?? field);
  }
}

function placed(fields: readonly string[], field: string, after: string): readonly string[] {
  const others = fields.filter((other) => other !== field);
  return others.toSpliced(others.indexOf(after) + 1, 0, field);
}
