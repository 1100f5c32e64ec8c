<script lang="ts">
  /** A group's heading or the grid's total: a label, the number of records, and the summaries of the columns. */
  import { ChevronUp, Plus, TriangleAlert } from '@lucide/svelte';
  import { visibleText } from '../../../../../main/shared/visible.ts';
  import type { Column } from '../../columns.ts';
  import type { TableRow } from '../../../../../main/shared/table/rows.ts';
  import { t } from '../messages.ts';
  import { columnSum, columnSummaryOf } from './sums.ts';
  import { t as tableText } from '../../messages.ts';

  interface Props {
    label: string;
    rows: readonly TableRow[];
    columns: readonly Column[];
    /** The one-based position in the grid. */
    rowIndex: number;
    isTotal?: boolean;
    /** Adds a row to the group. */
    onAdd?: (() => void) | undefined;
    /** Lets the user choose a column's summary. */
    onChoose?: ((field: string) => void) | undefined;
  }
  let { label, rows, columns, rowIndex, isTotal = false, onAdd, onChoose }: Props = $props();
</script>

<div
  class={['sums table-line', { total: isTotal }]}
  role="row"
  aria-rowindex={rowIndex}
  data-testid={isTotal ? 'total' : 'group'}
>
  <div class="label" role="rowheader" title={visibleText(label)}>
    <span class="text truncate">{visibleText(label)}</span>
    {#if !isTotal}
      <span class="count small-print" aria-hidden="true">{t('number', { count: rows.length })}</span>
      <span class="visually-hidden">{t('records', { count: rows.length })}</span>
    {/if}
    {#if onAdd !== undefined}
      <button
        class="quiet-button"
        type="button"
        tabindex="-1"
        aria-label={tableText('newRowIn', { place: visibleText(label) })}
        title={tableText('newRowInGroup')}
        data-testid="group-add"
        onclick={onAdd}
      >
        <Plus size={14} aria-hidden="true" />
      </button>
    {/if}
  </div>
  {#each columns.slice(1) as column (column.name)}
    {const { sum, leftOut } = $derived(columnSum(column, rows))}
    {const summary = $derived(columnSummaryOf(column))}
    {const name = $derived(t('summaryName', { summary }))}
    {const text = $derived(t('sum', { name, sum, leftOut }))}
    <div
      class={['sum', { filled: sum !== '' && summary === 'sum' }]}
      role="gridcell"
      title={sum === '' ? undefined : text}
    >
      {#if sum !== '' && summary !== 'sum'}<span class="name truncate">{t('summaryShort', { summary })}</span>{/if}
      <span class="value truncate">{sum}</span>
      {#if leftOut > 0}
        <span role="img" aria-label={text}><TriangleAlert size={13} aria-hidden="true" /></span>
      {/if}
      {#if onChoose !== undefined}
        <button
          class="choose"
          type="button"
          tabindex="-1"
          aria-label={t('summaryOf', { column: visibleText(column.label) })}
          onclick={() => onChoose(column.name)}
        >
          <ChevronUp size={12} aria-hidden="true" />
        </button>
      {/if}
    </div>
  {/each}
</div>

<style>
  .sums {
    font-variant-numeric: tabular-nums;
    line-height: calc(var(--row-height) - 1px);
    white-space: nowrap;
  }
  .total {
    position: sticky;
    bottom: 0;
    z-index: 2;
    min-width: var(--visible-width);
    margin-top: auto;
    border-bottom: 0;
    background: var(--bg);
    box-shadow: 0 -1px 0 var(--line);
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  .total .text,
  .total .sum {
    font-weight: normal;
  }
  .total .filled .value::before {
    content: 'Σ ';
  }
  .label button {
    display: grid;
    flex: none;
    place-items: center;
    width: calc(var(--row-height) - 6px);
    margin: 2px calc(-1 * var(--space-2)) 2px auto;
    padding: 0;
  }
  .label {
    display: flex;
    gap: var(--space-2);
    min-width: 0;
    padding: 0 var(--space-3);
    background: inherit;
  }
  .text,
  .sum {
    font-weight: var(--weight-strong);
  }
  .sum {
    position: relative;
    display: flex;
    justify-content: flex-end;
    gap: var(--space-1);
    min-width: 0;
    padding: 0 calc(var(--space-3) + 1px) 0 0;
    color: var(--text-muted);
  }
  .name {
    font-weight: normal;
  }
  .value {
    flex: none;
    max-width: 100%;
  }
  .choose {
    position: absolute;
    inset: 0;
    display: grid;
    place-items: center end;
    padding: 0;
    border: 0;
    background: color-mix(in srgb, var(--text) 6%, transparent);
    opacity: 0;
    cursor: pointer;
  }
  .choose:hover {
    opacity: 1;
  }
  [role='img'] :global(svg) {
    display: inline;
    color: var(--warn);
    vertical-align: -0.125em;
  }
</style>
