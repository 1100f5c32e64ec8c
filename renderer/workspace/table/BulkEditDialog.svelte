<script lang="ts">
  /** Previews a bulk edit, and starts it as a job. Additions to counts are movements instead. */
  import { isTypable } from '../../../main/shared/fields/column-types.ts';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import Field from '../../ui/controls/Field.svelte';
  import { visible, visibleText } from '../../../main/shared/visible.ts';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import SelectField from '../../ui/controls/SelectField.svelte';
  import type { CellEditing, StepNotice } from './saving/cell-editing.svelte.ts';
  import type { RecordTable } from './record-table.svelte.ts';
  import { kindIn } from './cell-edit.ts';
  import { planChanges, planTyped, sharedValue, type CellTarget, type Changes } from './bulk-edit.ts';
  import { formatField, NAME_COLUMN, type TableRow } from '../../../main/shared/table/rows.ts';
  import { withRowFields } from '../editor/saving/field-change.ts';
  import { t } from './messages.ts';

  interface Props {
    table: RecordTable;
    /** Runs the edit and records it for undo. */
    editing: CellEditing;
    /** The records that all get the same input in one field. */
    rows?: readonly TableRow[];
    /** The initially selected field. */
    column?: string;
    /** The pasted cells, each with its own value, or `null` if this is not a paste. */
    pasted?: readonly CellTarget[] | null;
    /** The number of pasted cells that fall outside the table or on the name column. */
    beyond?: number;
    /** Changes that are already planned, such as the conversion of a column's values. */
    prepared?: { readonly title: string; readonly plan: Changes };
    /** Called when the edit starts, with its outcome. */
    onDone: (notice: Promise<StepNotice | null>) => void;
    onClose: () => void;
  }
  let {
    table,
    editing,
    rows = [],
    column = NAME_COLUMN,
    pasted = null,
    beyond = 0,
    prepared,
    onDone,
    onClose,
  }: Props = $props();

  const SHOWN_MAX = 8;
  const id = $props.id();
  /** A formula has no stored value, and a link or a file cannot be typed. Pasting and filling down set those two. */
  const fields = $derived(table.columns.filter(({ name, spec }) => name !== NAME_COLUMN && isTypable(spec?.kind)));
  let chosen = $state('');
  let isSubmitted = $state(false);
  const name = $derived((fields.find((one) => one.name === (chosen || column)) ?? fields[0])?.name ?? '');
  const target = $derived(fields.find((one) => one.name === name));
  /** Starts with the value that all records share, if any. */
  let typed = $derived(sharedValue(rows, name, target?.spec));
  const plan = $derived.by(() => {
    const literal = prepared?.plan ?? (pasted && planChanges(pasted));
    if (literal !== null) return { ...literal, additions: [] };
    const kind = kindIn(table, name);
    return planTyped((name === '' ? [] : rows).map((row) => ({ row, column: name, kind, typed })));
  });
  const cells = $derived([...plan.changes, ...plan.additions]);
  /** The reason why the column would mark the typed value. */
  const misfit = $derived.by(() => {
    const written = plan.changes[0]?.written;
    return written === undefined || target?.type?.fits(JSON.parse(written)) !== false
      ? undefined
      : target.type.misfit();
  });
  const title = $derived.by(() => {
    if (prepared !== undefined) return prepared.title;
    return pasted === null ? t('changeRecords', { count: rows.length }) : t('pasteCells', { count: pasted.length });
  });

  function begin(event: SubmitEvent): void {
    event.preventDefault();
    isSubmitted = true;
    const { changes, additions, fault } = plan;
    if (fault !== null || cells.length === 0) return;
    editing.addToAll(additions);
    onDone(changes.length === 0 ? Promise.resolve(null) : editing.changeInJob(changes));
  }

  /** The text that the cell shows for this record. A deleted column shows its stored value. */
  function previewText(row: TableRow, field: string): string {
    const shown = table.allColumns.find((one) => one.name === field);
    return visibleText(
      (shown?.spec === undefined ? formatField(row.fields.get(field)) : shown.textOf(row)) || t('empty'),
    );
  }
</script>

<ConfirmDialog
  {title}
  testid="many-dialog"
  label={t('changeCells', { count: cells.length })}
  confirmTestid="many-run"
  form="many"
  disabled={cells.length === 0 && plan.fault === null}
  {onClose}
>
  <form class="stack" id="many" onsubmit={begin}>
    {#if pasted === null && prepared === undefined}
      <SelectField label={t('field')} bind:value={() => name, (next) => (chosen = next)} data-testid="many-field">
        {#each fields as field (field.name)}<option value={field.name}>{visible(field.label)}</option>{/each}
      </SelectField>
      <Field
        label={t('newValue')}
        bind:value={typed}
        list={id}
        hint={misfit}
        error={isSubmitted ? plan.fault : null}
        onfocus={({ currentTarget }) => currentTarget.select()}
        data-testid="many-value"
      />
      <datalist {id}>
        {#each target?.spec?.choices ?? [] as choice (choice)}<option value={choice}></option>{/each}
      </datalist>
    {:else}
      <ErrorText error={plan.fault} />
    {/if}
  </form>
  <div data-testid="many-preview">
    <ul>
      {#each cells.slice(0, SHOWN_MAX) as { seen, column: changed, written } (`${seen.key}\n${changed}`)}
        <li>
          <span class="name truncate">{table.titleOf(seen)}</span><span class="value truncate">
            <del>{previewText(seen, changed)}</del> →
            {previewText(withRowFields(seen, new Map([[changed, written]])), changed)}
          </span>
        </li>
      {/each}
    </ul>
    {#if cells.length > SHOWN_MAX}
      <p class="small-print">
        {t('andMore', { count: cells.length - SHOWN_MAX })}
      </p>
    {/if}
    {#if cells.length === 0 && plan.fault === null}<p class="small-print">{t('nothingChanges')}</p>{/if}
    {#if plan.leftOut > 0}<p class="small-print">{t('cellsSkipped', { count: plan.leftOut })}</p>{/if}
    {#if beyond > 0}<p class="small-print">{t('cellsOutside', { count: beyond })}</p>{/if}
  </div>
</ConfirmDialog>

<style>
  li {
    display: flex;
    gap: var(--space-3);
    padding: var(--space-1) 0;
  }
  .name,
  .value {
    flex: 1;
    min-width: 0;
  }
  del {
    color: var(--text-muted);
  }
</style>
