<script lang="ts">
  /** Opens the filter of any column. A board or a calendar has no headers to open it from. */
  import { ListFilter } from '@lucide/svelte';
  import { Popover } from 'bits-ui';
  import { NAME_COLUMN } from '../../../../main/shared/table/rows.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import ColumnFilterCard from '../ColumnFilterCard.svelte';
  import type { RecordTable } from '../record-table.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    table: RecordTable;
  }
  let { table }: Props = $props();

  const uid = $props.id();
  const columns = $derived(table.allColumns.filter(({ name }) => name !== NAME_COLUMN));
  let chosen = $state<string>();
  const column = $derived(columns.find(({ name }) => name === chosen) ?? columns[0]);

  function onOpenChange(isOpen: boolean): void {
    if (isOpen) chosen = [...table.columnFilters.keys()].at(-1) ?? chosen;
  }
</script>

{#if column !== undefined}
  <Popover.Root {onOpenChange}>
    <Popover.Trigger class="menu-trigger" aria-label={t('filter')} title={t('filter')} data-testid="view-filter">
      <ListFilter size={16} aria-hidden="true" />
    </Popover.Trigger>
    <Popover.Portal>
      <Popover.Content
        class="popover"
        role="dialog"
        aria-label={t('filter')}
        align="end"
        sideOffset={4}
        collisionPadding={12}
        data-testid="column-filter-card"
      >
        <div class="stack">
          <div class="inline">
            <label class="form-label" for={uid}>{t('filterBy')}</label>
            <select id={uid} bind:value={() => column.name, (name) => (chosen = name)} data-testid="filter-column">
              {#each columns as { name, label } (name)}<option value={name}>{visible(label)}</option>{/each}
            </select>
          </div>
          {#key column.name}<ColumnFilterCard {table} {column} />{/key}
        </div>
      </Popover.Content>
    </Popover.Portal>
  </Popover.Root>
{/if}

<style>
  .inline {
    justify-content: space-between;
  }
  label {
    padding: 0;
  }
  select {
    flex: none;
    width: 60%;
  }
</style>
