<script lang="ts">
  /** The view options that turn a calendar's rows into bookings. */
  import { visible } from '../../../../main/shared/visible.ts';
  import type { RecordTable } from '../record-table.svelte.ts';
  import { t } from './cards/messages.ts';
  import { bookingColumns } from './layout-columns.ts';
  import type { TableViews } from './table-views.svelte.ts';

  let { table, views }: { table: RecordTable; views: TableViews } = $props();

  const uid = $props.id();
  const { ends, end, resources, resource } = $derived(bookingColumns(table, views));
</script>

<div class="inline">
  <label class="form-label" for="{uid}-end">{t('until')}</label>
  <select id="{uid}-end" bind:value={() => end?.name ?? null, (name) => (views.until = name)}>
    <option value={null}>{t('noEnd')}</option>
    {#each ends as { name, label } (name)}<option value={name}>{visible(label)}</option>{/each}
  </select>
</div>
<div class="inline">
  <label class="form-label" for="{uid}-resource">{t('overlapsBy')}</label>
  <select id="{uid}-resource" bind:value={() => resource?.name ?? null, (name) => (views.resource = name)}>
    <option value={null}>{t('noOverlaps')}</option>
    {#each resources as { name, label } (name)}<option value={name}>{visible(label)}</option>{/each}
  </select>
</div>

<style>
  div {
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
