<script lang="ts">
  /** The button in a column header that opens the column's filter. */
  import { ListFilter } from '@lucide/svelte';
  import { Popover } from 'bits-ui';
  import { visible } from '../../../main/shared/visible.ts';
  import type { RecordTable } from './record-table.svelte.ts';
  import type { Column } from './columns.ts';
  import ColumnFilterCard from './ColumnFilterCard.svelte';
  import { t } from './messages.ts';

  interface Props {
    table: RecordTable;
    column: Column;
  }
  let { table, column }: Props = $props();

  const isSet = $derived(table.columnFilters.has(column.name));
  const label = $derived(t('filterColumn', { column: visible(column.label) }));
</script>

<Popover.Root>
  <Popover.Trigger
    class={['column-filter', { set: isSet }]}
    aria-label={label}
    title={label}
    data-testid="column-filter"
    data-column={column.name}
  >
    <ListFilter size={13} aria-hidden="true" />
  </Popover.Trigger>
  <Popover.Portal>
    <Popover.Content
      class="popover"
      role="dialog"
      aria-label={label}
      align="start"
      sideOffset={4}
      collisionPadding={12}
      data-testid="column-filter-card"
    >
      <ColumnFilterCard {table} {column} />
    </Popover.Content>
  </Popover.Portal>
</Popover.Root>

<style>
  :global(.column-filter) {
    display: inline-grid;
    flex: none;
    place-items: center;
    width: 1.5rem;
    height: 1.5rem;
    margin-right: var(--space-1);
    padding: 0;
    border: 0;
    border-radius: var(--radius-s);
    background: none;
    color: var(--text-faint);
    cursor: pointer;
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    :global(.column-filter) {
      width: 2.5rem;
      height: 100%;
      margin: 0;
    }
  }
  :global(.column-filter:hover),
  :global(.column-filter[data-state='open']) {
    background: var(--surface-hover);
    color: var(--text);
  }
  :global(.column-filter.set) {
    background: var(--accent-soft);
    color: var(--accent);
  }
</style>
