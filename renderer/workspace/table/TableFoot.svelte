<script lang="ts">
  /** The table's footer: the record count, notices about missing data, and the save state. */
  import { Table2, TriangleAlert } from '@lucide/svelte';
  import Button from '../../ui/controls/Button.svelte';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { LOADED_ROWS_MAX, type RecordTable } from './record-table.svelte.ts';
  import type { SavedState } from '../../status/copies/saved-state.ts';
  import SavedBadge from '../../status/copies/SavedBadge.svelte';
  import { t } from './messages.ts';

  interface Props {
    table: RecordTable;
    /** `null` until the user edits a cell. */
    saved: SavedState | null;
    /** Several rows are selected, so the selection bar offers the export instead. */
    hasChosen: boolean;
    /** The grid's last line shows the count, so the footer only announces it. */
    hasTotal: boolean;
  }
  let { table, saved, hasChosen, hasTotal }: Props = $props();

  const app = getApp();

  const isFiltered = $derived(table.shown.length < table.rows.length);

  /** Includes a row in conflict that passes the filter only in another version, so that the export asks about it. */
  function exportedKeys(): string[] {
    return [...new Set([...table.shown, ...table.withVersions().versions.lines].map(({ key }) => key))];
  }
</script>

<footer class="inline small-print">
  <p class={hasTotal && !table.isLoose ? 'visually-hidden' : 'inline-s'} role="status" data-testid="table-count">
    {#if table.rows.length > 0 || !table.loading}
      {isFiltered
        ? t('recordsShown', { shown: table.shown.length, count: table.rows.length })
        : t('rows', { count: table.rows.length })}
    {/if}
    {#if table.isLoose && table.shown.length > 0}· {t('similarShown')}{/if}
  </p>
  {#if isFiltered && !hasChosen && table.shown.length > 0 && !app.isPhone}
    <Button variant="ghost" data-testid="save-shown" onclick={() => app.overlays.showExport('xlsx', exportedKeys())}>
      <Table2 />{t('exportShown')}
    </Button>
  {/if}
  {#if table.loading && table.rows.length > 0}
    <p class="inline-s"><Spinner />{t('loadingMore')}</p>
  {/if}
  {#if table.others > 0}
    <p class="inline-s" data-testid="table-others">
      {t('notRecords', { count: table.others })}
    </p>
  {/if}
  {#if table.hiddenColumns > 0}<p class="inline-s">{t('hiddenFields', { count: table.hiddenColumns })}</p>{/if}
  {#if table.isTruncated}
    <p class="warn inline-s">
      <TriangleAlert size={14} aria-hidden="true" />{t('truncated', { count: LOADED_ROWS_MAX })}
    </p>
  {/if}
  {#if table.partial.length > 0}<p>{t('partial')}</p>{/if}
  {#if table.error !== null && table.rows.length > 0}
    <p class="warn inline-s"><TriangleAlert size={14} aria-hidden="true" />{t('stale', { reason: table.error })}</p>
    <Button onclick={() => void table.reload()}>{t('retry')}</Button>
  {/if}
  {#if saved !== null}
    <div class="saved"><SavedBadge {saved} /></div>
  {/if}
</footer>

<style>
  footer {
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-4);
    min-height: 2rem;
    margin-top: auto;
    padding: var(--space-1) var(--space-4);
    border-top: 1px solid var(--line);
    font-variant-numeric: tabular-nums;
  }
  footer:has(> .visually-hidden:only-child) {
    position: relative;
    min-height: 0;
    padding: 0;
    overflow: hidden;
    border: 0;
  }
  .saved {
    margin-left: auto;
  }
  .warn {
    color: var(--warn);
  }
</style>
