<script lang="ts">
  /** Loads the board or the calendar, or offers to add the column that it needs. */
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import EmptyState from '../../../ui/feedback/EmptyState.svelte';
  import Lazy from '../../../ui/Lazy.svelte';
  import type { TableSession } from '../saving/table-session.svelte.ts';
  import type { SelectionCommands } from '../selection-commands.svelte.ts';
  import { LAYOUT_ICONS } from './layouts.ts';
  import { t } from './messages.ts';
  import type { TableViews } from './table-views.svelte.ts';

  interface Props {
    views: TableViews;
    session: TableSession;
    records: SelectionCommands;
    openKey: string | undefined;
  }
  let { views, ...shared }: Props = $props();

  const app = getApp();

  const board = () => import('./cards/Board.svelte');
  const calendar = () => import('./cards/Calendar.svelte');
  const column = $derived(views.byColumn);
  const isBoard = $derived(views.layout === 'board');
</script>

{#if column === undefined}
  {const Icon = $derived(LAYOUT_ICONS[views.layout])}
  <EmptyState
    title={t(isBoard ? 'noChoiceColumn' : 'noDateColumn')}
    {...!app.isReader && { text: t(isBoard ? 'noChoiceText' : 'noDateText') }}
  >
    {#snippet icon()}<Icon />{/snippet}
    {#snippet action()}
      {#if !app.isReader}
        <Button variant="primary" data-testid="add-layout-column" onclick={() => void views.addLayoutColumn()}>
          {t(isBoard ? 'addChoiceColumn' : 'addDateColumn')}
        </Button>
      {/if}
      <Button variant="ghost" onclick={() => views.setLayout('table')}>{t('showAs', { layout: 'table' })}</Button>
    {/snippet}
  </EmptyState>
{:else if isBoard}
  <Lazy load={board}>
    {#snippet children(Board)}<Board {...shared} {column} />{/snippet}
  </Lazy>
{:else}
  <Lazy load={calendar}>
    {#snippet children(Calendar)}<Calendar {...shared} {views} {column} />{/snippet}
  </Lazy>
{/if}
