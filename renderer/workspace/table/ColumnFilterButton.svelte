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
    class={['column-filter quiet-button heading-button', { set: isSet }]}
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
      <div class="stack">
        <h3>{t('filterTitle')}</h3>
        <ColumnFilterCard {table} {column} />
      </div>
    </Popover.Content>
  </Popover.Portal>
</Popover.Root>

<style>
  h3 {
    font-size: var(--size-s);
  }
</style>
