<script lang="ts">
  /** Chooses a column's summary, and shows the result of each. */
  import { untrack } from 'svelte';
  import type { ColumnSummary } from '../../../../../main/contract/index.ts';
  import { visible } from '../../../../../main/shared/visible.ts';
  import ConfirmDialog from '../../../../ui/dialogs/ConfirmDialog.svelte';
  import type { TableRow } from '../../../../../main/shared/table/rows.ts';
  import type { Column } from '../../columns.ts';
  import { t } from '../messages.ts';
  import { columnSum, summariesOf, columnSummaryOf } from './sums.ts';

  interface Props {
    column: Column;
    rows: readonly TableRow[];
    onChoose: (summary: ColumnSummary) => void;
    onClose: () => void;
  }
  let { column, rows, onChoose, onClose }: Props = $props();

  const uid = $props.id();
  let chosen = $state(untrack(() => columnSummaryOf(column)));

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    if (chosen !== columnSummaryOf(column)) onChoose(chosen);
    onClose();
  }
</script>

<ConfirmDialog
  title={t('summaryOf', { column: visible(column.label) })}
  description={t('summaryHint')}
  label={t('save')}
  form={uid}
  returnsFocus={false}
  {onClose}
  testid="summary-dialog"
>
  <form id={uid} {onsubmit}>
    {#each summariesOf(column) as summary (summary)}
      <label class="option-row">
        <input type="radio" name={uid} value={summary} bind:group={chosen} />
        {t('summaryName', { summary })}
        <span class="small-print">{columnSum(column, rows, summary).sum}</span>
      </label>
    {/each}
  </form>
</ConfirmDialog>

<style>
  label {
    min-height: var(--control-height);
    padding: 0 var(--space-2);
  }
  span {
    margin-left: auto;
    font-variant-numeric: tabular-nums;
  }
</style>
