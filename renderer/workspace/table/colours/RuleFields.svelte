<script lang="ts">
  /** The form of one colour rule. */
  import { columnFilters, viewFilters } from '../../../../main/shared/table/arrangement.ts';
  import { ROW_COLOURS } from '../../../../main/shared/table/colour-rules.ts';
  import type { ColumnFilter } from '../../../../main/shared/table/column-filter.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import FormulaEditor from '../../../content/columns/formula/FormulaEditor.svelte';
  import Field from '../../../ui/controls/Field.svelte';
  import SelectField from '../../../ui/controls/SelectField.svelte';
  import ColumnFilterCard from '../ColumnFilterCard.svelte';
  import type { RecordTable } from '../record-table.svelte.ts';
  import { t } from './messages.ts';
  import { RULE_FIELD } from './row-colours.svelte.ts';
  import { conditionsOf, firstCondition, ruleColumns, type RuleDraft } from './rule-draft.ts';

  interface Props {
    table: RecordTable;
    draft: RuleDraft;
    onChange: (change: Partial<RuleDraft>) => void;
  }
  let { table, draft, onChange }: Props = $props();

  const NAME_MAX = 24;
  const column = $derived(table.allColumns.find(({ name }) => name === draft.field));
  const rule = $derived({
    filter: draft.filter && columnFilters([draft.filter]).get(draft.filter.field),
    onChange: (filter: ColumnFilter | null) =>
      onChange({ filter: filter === null ? undefined : viewFilters(new Map([[draft.field ?? '', filter]]))?.[0] }),
  });

  /** A change to "formula" keeps the chosen condition as a start. */
  function setField(field: string | null): void {
    const chosen = table.allColumns.find(({ name }) => name === field);
    onChange(field === null ? { field, filter: undefined } : firstCondition(table, chosen));
  }
</script>

<div class="fields stack">
  <div class="pair">
    <Field
      label={t('name')}
      maxlength={NAME_MAX}
      bind:value={() => draft.name, (name) => onChange({ name })}
      data-testid="rule-name"
    />
    <SelectField
      label={t('colour')}
      bind:value={() => draft.colour, (colour) => onChange({ colour })}
      data-testid="rule-colour"
    >
      {#each ROW_COLOURS as colour (colour)}<option value={colour}>{t(colour)}</option>{/each}
    </SelectField>
    <SelectField label={t('when')} bind:value={() => draft.field, setField} data-testid="rule-column">
      {#if column === undefined && draft.field !== null}<option value={draft.field}>{t('deletedColumn')}</option>{/if}
      {#each ruleColumns(table) as { name, label } (name)}<option value={name}>{visible(label)}</option>{/each}
      <option value={null}>{t('formula')}</option>
    </SelectField>
    {#if column !== undefined}
      <SelectField
        label={t('condition')}
        bind:value={() => draft.formula, (formula) => onChange({ formula })}
        data-testid="rule-condition"
      >
        {#each conditionsOf(table, column) as { label, formula } (formula)}
          <option value={formula}>
            {label}
          </option>
        {/each}
      </SelectField>
    {/if}
  </div>
  {#if draft.field === null}
    <FormulaEditor
      bucket={table.bucket}
      columns={table.schema.columns}
      field={RULE_FIELD}
      sample={table.shown[0]}
      bind:formula={() => draft.formula, (formula) => onChange({ formula })}
    />
  {:else if column !== undefined && draft.formula === ''}
    {#key column.name}<ColumnFilterCard {table} {column} {rule} />{/key}
  {/if}
</div>

<style>
  .fields {
    grid-template-columns: minmax(0, 1fr);
    padding: var(--space-3);
    border-top: 1px solid var(--line);
  }
  .pair {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(11rem, 1fr));
    gap: var(--space-3) var(--space-2);
  }
</style>
