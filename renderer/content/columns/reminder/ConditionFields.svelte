<script lang="ts">
  /** The condition under which a row reminds. */
  import type { ColumnSpec, ReminderCondition } from '../../../../main/contract/index.ts';
  import { canHoldCondition, conditionColumn } from '../../../../main/shared/columns/reminder-rules.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import SelectField from '../../../ui/controls/SelectField.svelte';
  import { t } from './messages.ts';

  interface Props {
    columns: readonly ColumnSpec[];
    when: ReminderCondition | undefined;
    onChange: (when: ReminderCondition | undefined) => void;
  }
  let { columns, when, onChange }: Props = $props();

  const offered = $derived(columns.filter(canHoldCondition));
  const column = $derived(conditionColumn(columns, when && { when }));

  /** The last choice of a status, like a ticked box, usually means that the work is done. */
  function choose(field: string): void {
    const chosen = offered.find((one) => one.field === field);
    const values = chosen?.kind === 'boolean' ? ['true'] : (chosen?.choices?.slice(-1) ?? []);
    onChange(chosen && { field, values, not: true });
  }

  function tick(condition: ReminderCondition, value: string, isOn: boolean): void {
    const others = condition.values.filter((one) => one !== value);
    onChange({ ...condition, values: isOn ? [...others, value] : others });
  }
</script>

{#if offered.length > 0}
  <SelectField label={t('rows')} bind:value={() => column?.field ?? '', choose} data-testid="reminder-when">
    <option value="">{t('allRows')}</option>
    {#each offered as { field, label } (field)}
      <option value={field}>{t('dependingOn', { label: visible(label) })}</option>
    {/each}
  </SelectField>
{/if}
{#if column !== undefined && when !== undefined}
  {const condition = $derived(when)}
  {const label = $derived(visible(column.label))}
  {const isBox = $derived(column.kind === 'boolean')}
  <SelectField
    label={t('condition')}
    bind:value={() => condition.not === true, (not) => onChange({ ...condition, not })}
    data-testid="reminder-when-not"
  >
    <option value={true}>{t('unless', { label })}</option>
    <option value={false}>{t('onlyIf', { label })}</option>
  </SelectField>
  <div role="group" aria-label={label} data-testid="reminder-when-values">
    {#each isBox ? ['true', 'false'] : new Set([...(column.choices ?? []), ...condition.values]) as value (value)}
      <label class="inline-s">
        <input
          type="checkbox"
          bind:checked={() => condition.values.includes(value), (isOn) => tick(condition, value, isOn)}
        />
        {isBox ? t(value === 'true' ? 'ticked' : 'notTicked') : visible(String(value))}
      </label>
    {/each}
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-4);
  }
  label {
    min-height: 1.5rem;
    font-size: var(--size-s);
    overflow-wrap: anywhere;
  }
  input {
    flex: none;
    width: 1rem;
    height: 1rem;
  }
</style>
