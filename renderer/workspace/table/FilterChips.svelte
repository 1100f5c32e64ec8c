<script lang="ts">
  /** The active column filters. A click removes a filter. */
  import { X } from '@lucide/svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import type { RecordTable } from './record-table.svelte.ts';
  import { filterLabel } from './filter-text.ts';
  import { t } from './messages.ts';

  interface Props {
    table: RecordTable;
  }
  let { table }: Props = $props();
</script>

<ul class="button-row" aria-label={t('filters')} data-testid="filter-chips">
  {#each table.columnFilters as [name, filter] (name)}
    {const words = $derived(
      `${visible(table.schema.column(name)?.label ?? name)}: ${visible(filterLabel(filter, table.schema.column(name)))}`,
    )}
    <li>
      <button
        class="inline-s"
        type="button"
        aria-label={`${words}. ${t('removeFilter')}`}
        title={t('removeFilter')}
        onclick={() => table.filterColumn(name, null)}
        data-testid="filter-chip"
      >
        {words}<X size={13} aria-hidden="true" />
      </button>
    </li>
  {/each}
</ul>

<style>
  ul {
    padding: var(--space-2) var(--space-1);
  }
  button {
    gap: var(--space-1);
    min-height: 1.5rem;
    padding: 0 var(--space-2);
    border: 0;
    border-radius: var(--radius-round);
    background: var(--accent-soft);
    color: var(--accent);
    font-size: var(--size-s);
    cursor: pointer;
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    button {
      min-height: 2.5rem;
      padding: 0 var(--space-3);
    }
  }
  button:hover {
    color: var(--accent-hover);
  }
</style>
