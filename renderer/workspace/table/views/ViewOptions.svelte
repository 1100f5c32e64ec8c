<script lang="ts">
  /** The button in a table's header that sets the layout, the grouping and the columns. */
  import { Palette, SlidersHorizontal } from '@lucide/svelte';
  import { Popover } from 'bits-ui';
  import { visible } from '../../../../main/shared/visible.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import type { RecordTable } from '../record-table.svelte.ts';
  import { MANUAL_ORDER, NAME_COLUMN } from '../../../../main/shared/table/rows.ts';
  import { t as orderText } from '../order/messages.ts';
  import CalendarOptions from './CalendarOptions.svelte';
  import { cardColumns } from './layout-columns.ts';
  import { LAYOUT_ICONS, LAYOUTS } from './layouts.ts';
  import { t } from './messages.ts';
  import type { TableViews } from './table-views.svelte.ts';

  interface Props {
    table: RecordTable;
    views: TableViews;
  }
  let { table, views }: Props = $props();

  const app = getApp();

  const uid = $props.id();
  const columns = $derived(
    table.allColumns.filter(({ name }) => name !== NAME_COLUMN && name !== views.byColumn?.name),
  );
  const chosen = $derived(
    (views.layout === 'board' ? cardColumns(table, views.byColumn) : table.columns)
      .map(({ name }) => name)
      .filter((name) => name !== NAME_COLUMN),
  );

  function toggle(field: string): void {
    const place = (name: string): number => columns.findIndex((column) => column.name === name);
    table.fields = chosen.includes(field)
      ? chosen.filter((name) => name !== field)
      : chosen.toSpliced(chosen.findLastIndex((name) => place(name) < place(field)) + 1, 0, field);
  }

  function editColours(): void {
    [views.areOptionsOpen, views.areColoursOpen] = [false, true];
  }

  function saveAs(): void {
    [views.areOptionsOpen, views.naming] = [false, 'new'];
  }
</script>

<Popover.Root bind:open={() => views.areOptionsOpen, (isOpen) => (views.areOptionsOpen = isOpen)}>
  <Popover.Trigger class="menu-trigger" aria-label={t('options')} title={t('options')} data-testid="view-options">
    <SlidersHorizontal size={16} aria-hidden="true" />
  </Popover.Trigger>
  <Popover.Portal>
    <Popover.Content
      class="popover view-options one-column"
      role="dialog"
      aria-label={t('options')}
      align="end"
      sideOffset={4}
      collisionPadding={12}
      data-testid="view-options-card"
    >
      <div class="layouts stack-s" role="group" aria-label={t('layout')}>
        {#each LAYOUTS as layout (layout)}
          {const Icon = $derived(LAYOUT_ICONS[layout])}
          <button
            class="small-print"
            type="button"
            aria-pressed={views.layout === layout}
            data-testid="layout-{layout}"
            onclick={() => views.layout === layout || views.setLayout(layout)}
          >
            <Icon size={18} aria-hidden="true" />{t(layout)}
          </button>
        {/each}
      </div>
      {#if views.layout === 'table'}
        <div class="choice inline">
          <label class="form-label" for="{uid}-group">{t('groupBy')}</label>
          <select id="{uid}-group" bind:value={table.groupBy} data-testid="group-by">
            <option value={null}>{t('noGroups')}</option>
            {#each columns as { name, label } (name)}<option value={name}>{visible(label)}</option>{/each}
          </select>
        </div>
      {:else if views.byColumn !== undefined}
        <div class="choice inline">
          <label class="form-label" for="{uid}-by">{t(views.layout === 'board' ? 'lanesBy' : 'daysBy')}</label>
          <select id="{uid}-by" bind:value={() => views.byColumn?.name, (name) => (views.by = name ?? null)}>
            {#each views.candidates as { name, label } (name)}<option value={name}>{visible(label)}</option>{/each}
          </select>
        </div>
      {/if}
      {#if views.layout === 'calendar'}
        <CalendarOptions {table} {views} />
      {:else}
        <div class="choice inline">
          <label class="form-label" for="{uid}-sort">{orderText('sortBy')}</label>
          <select
            id="{uid}-sort"
            bind:value={() => table.order.column, (name) => views.sortBy(name)}
            data-testid="sort-by"
          >
            <option value={MANUAL_ORDER.column}>{orderText('manual')}</option>
            {#each table.allColumns as { name, label } (name)}<option value={name}>{visible(label)}</option>{/each}
          </select>
        </div>
      {/if}
      {#if views.layout !== 'calendar' && columns.length > 0}
        <fieldset>
          <legend class="form-label">{t(views.layout === 'board' ? 'onCards' : 'columns')}</legend>
          {#each columns.filter(({ name }) => name !== table.titleColumn?.name) as { name, label } (name)}
            <label class="option-row">
              <input type="checkbox" checked={chosen.includes(name)} onchange={() => toggle(name)} />
              <span class="truncate">{visible(label)}</span>
            </label>
          {/each}
        </fieldset>
      {/if}
      {#if !app.isReader}
        <Button data-testid="view-colours" onclick={editColours}><Palette />{t('colourRows')}</Button>
        <Button data-testid="view-options-save" onclick={saveAs}>{t('saveAsView')}</Button>
      {/if}
    </Popover.Content>
  </Popover.Portal>
</Popover.Root>

<style>
  :global(.popover.view-options) {
    gap: var(--space-4);
    max-height: min(36rem, var(--bits-floating-available-height));
  }
  .layouts {
    grid-template-columns: repeat(3, 1fr);
  }
  .layouts button {
    display: grid;
    justify-items: center;
    gap: var(--space-1);
    padding: var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: none;
    cursor: pointer;
  }
  .layouts button:hover {
    background: var(--surface-hover);
  }
  .layouts button[aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-soft);
    color: var(--accent);
  }
  .choice {
    justify-content: space-between;
  }
  .choice label,
  legend {
    padding: 0;
  }
  select {
    width: 60%;
  }
  fieldset {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    padding: var(--space-1) 0 0;
  }
  fieldset label {
    min-height: calc(var(--control-height) - 0.25rem);
    padding: 0 var(--space-1);
  }
</style>
