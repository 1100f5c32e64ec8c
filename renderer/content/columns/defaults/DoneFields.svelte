<script lang="ts">
  /** Chooses the other fields that Done on a date's reminder sets. */
  import type { AutoValue, ColumnSpec } from '../../../../main/contract/index.ts';
  import { doneValue } from '../../../../main/shared/columns/auto-values.ts';
  import { conditionColumn, meetsCondition } from '../../../../main/shared/columns/reminder-rules.ts';
  import { hasTrait } from '../../../../main/shared/fields/column-types.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import AutoValueField from './AutoValueField.svelte';
  import { t } from './messages.ts';

  interface Props {
    date: ColumnSpec;
    columns: readonly ColumnSpec[];
    onChange: (onDone: ColumnSpec['onDone']) => void;
  }
  let { date, columns, onChange }: Props = $props();

  const id = $props.id();
  const offered = $derived(
    columns.filter(({ field, kind, deleted }) => field !== date.field && deleted !== true && hasTrait(kind, 'state')),
  );
  /** The column whose new value would silence the next date. */
  const silencing = $derived.by(() => {
    const { repeat, when } = date.reminder ?? {};
    const column = conditionColumn(columns, date.reminder);
    const auto = column && doneValue(date, column);
    return repeat && when && auto && 'value' in auto && !meetsCondition(when, column, auto.value) ? column : undefined;
  });

  function set(field: string, value: AutoValue | undefined): void {
    const onDone = columns.flatMap((column) => {
      const auto = column.field === field ? value : doneValue(date, column);
      return auto === undefined ? [] : { field: column.field, ...auto };
    });
    onChange(onDone.length > 0 ? onDone : undefined);
  }
</script>

{#if offered.length > 0}
  <div class="group stack-s" role="group" aria-labelledby={id} data-testid="done-fields">
    <p class="form-label" {id}>{t('onDone')}</p>
    <div class="fields stack">
      {#each offered as column (column.field)}
        <AutoValueField
          {column}
          label={visible(column.label)}
          none={t('unchanged')}
          value={doneValue(date, column)}
          onChange={(value) => set(column.field, value)}
        />
      {/each}
    </div>
    {#if silencing}<p class="small-print" role="status">{t('endsRepeat', { label: visible(silencing.label) })}</p>{/if}
  </div>
{/if}

<style>
  .group {
    padding: var(--space-3);
    border-radius: var(--radius-m);
    background: var(--bg-sunken);
  }
  .fields {
    grid-template-columns: repeat(auto-fit, minmax(min(11rem, 100%), 1fr));
  }
</style>
