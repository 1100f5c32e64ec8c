<script lang="ts">
  import { Plus } from '@lucide/svelte';
  import Button from '../../ui/controls/Button.svelte';
  import SearchField from '../../ui/controls/SearchField.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import type { RecordTable } from './record-table.svelte.ts';
  import BucketMenu from '../folders/BucketMenu.svelte';
  import FolderChoice from '../folders/FolderChoice.svelte';
  import { focusAfterScan, handleScan } from '../../content/labels/scan.ts';
  import { t } from './messages.ts';
  import { visibleFolder } from '../../client/folder-names.ts';

  interface Props {
    table: RecordTable;
    filterField: HTMLInputElement | undefined;
    /** Moves the focus from the search field to the grid. */
    onLeave: () => void;
    onNew: () => void;
  }
  let { table, filterField = $bindable(), onLeave, onNew }: Props = $props();
  const app = getApp();

  function onkeydown(event: KeyboardEvent): void {
    if (handleScan(app, event, () => (table.filter = ''))) return;
    if (event.key === 'Escape') table.filter = '';
    if (event.key === 'Escape' || event.key === 'Enter' || event.key === 'ArrowDown') {
      onLeave();
      event.preventDefault();
    }
  }
</script>

<header class="inline-s">
  <FolderChoice bucket={table.bucket} />
  <h2 class="truncate">{visibleFolder(table.bucket)}</h2>
  <div class="filter">
    <SearchField
      label={t('searchLabel')}
      bind:field={filterField}
      bind:value={table.filter}
      {onkeydown}
      placeholder={t('searchPlaceholder')}
      data-testid="table-filter"
      {@attach focusAfterScan}
    />
  </div>
  {#if !app.isReader}
    <Button data-testid="new-key" title={t('newRecordTitle')} onclick={onNew}><Plus />{t('new')}</Button>
  {/if}
  {#if !(app.isPhone && app.isReader)}
    <BucketMenu bucket={table.bucket} isTable />
  {/if}
</header>

<style>
  header {
    padding: var(--space-3) var(--space-3) var(--space-1) var(--space-4);
  }
  h2 {
    min-width: 4rem;
    margin-right: auto;
    font-size: var(--size-l);
  }
  /* The search field shrinks before the folder name does. */
  .filter {
    flex: 0 1000 13rem;
    min-width: 6rem;
  }
  .filter :global(label:not(:hover, :focus-within)) {
    border-color: transparent;
    background: var(--bg-sunken);
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    header {
      flex-wrap: wrap;
      gap: var(--space-2) var(--space-1);
      padding: var(--space-2) var(--space-3);
    }
    .filter {
      flex: 1 1 100%;
      order: 1;
    }
  }
</style>
