<script lang="ts">
  /** The tabs of a folder's views. */
  import { Copy, PencilLine, Plus, Trash2 } from '@lucide/svelte';
  import { DropdownMenu } from 'bits-ui';
  import { visible } from '../../../../main/shared/visible.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Banner from '../../../ui/feedback/Banner.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import FilterChips from '../FilterChips.svelte';
  import type { RecordTable } from '../record-table.svelte.ts';
  import FilterButton from './FilterButton.svelte';
  import { LAYOUT_ICONS } from './layouts.ts';
  import { t } from './messages.ts';
  import type { TableViews } from './table-views.svelte.ts';
  import ViewSwitch from '../../folders/ViewSwitch.svelte';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import MenuContent from '../../../ui/MenuContent.svelte';
  import MenuTrigger from '../../../ui/MenuTrigger.svelte';
  import type { FolderView } from '../folder-view.svelte.ts';
  import ViewOptions from './ViewOptions.svelte';

  interface Props {
    table: RecordTable;
    views: TableViews;
    folder: FolderView;
  }
  let { table, views, folder }: Props = $props();

  const app = getApp();

  let tabs = $state<HTMLElement>();
  /** A table that is loaded in part has not counted all its notes and files. */
  const mayHaveFiles = $derived(table.others > 0 || table.isTruncated || table.partial.length > 0);

  /** Runs a command whose button disappears, and keeps the focus in the bar. */
  function settle(command: () => unknown): void {
    void command();
    focusTab();
  }

  function focusTab(): void {
    tabs?.querySelector<HTMLElement>('[aria-current=true]')?.focus();
  }

  $effect(() => {
    void views.open?.id;
    tabs?.querySelector('[aria-current=true]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  });
</script>

{#snippet item(id: string, Icon: typeof Plus, label: string, onSelect: () => void)}
  <DropdownMenu.Item class="menu-item" data-testid="view-{id}" {onSelect}>
    <Icon size={16} aria-hidden="true" />{label}
  </DropdownMenu.Item>
{/snippet}

{#snippet saveButtons()}
  {#if views.isChanged}
    <div class="save" data-testid="view-changed">
      {#if views.open !== undefined}<span class="changed inline-s" role="status">{t('changed')}</span>{/if}
      <Button variant="ghost" data-testid="view-reset" onclick={() => settle(() => views.reset())}>{t('reset')}</Button>
      {#if !app.isReader}
        {#if views.open === undefined}
          <Button variant="ghost" data-testid="view-save-as" onclick={() => (views.naming = 'new')}>
            {t('saveAsView')}
          </Button>
        {:else}
          <Button data-testid="view-save" title={t('saveView')} onclick={() => settle(() => views.save())}>
            {t('save')}
          </Button>
        {/if}
      {/if}
    </div>
  {/if}
{/snippet}

<div class="bar inline" data-testid="view-bar">
  <div class="views">
    <nav bind:this={tabs} aria-label={t('views')}>
      <button
        class="quiet-button form-label inset-focus"
        type="button"
        aria-current={views.open === undefined}
        data-testid="view-tab"
        onclick={() => views.show(null)}
      >
        {t('all')}
      </button>
      {#each views.all as { id, name, layout } (id)}
        {const Icon = $derived(LAYOUT_ICONS[layout])}
        <button
          class="quiet-button form-label inset-focus"
          type="button"
          aria-current={id === views.open?.id}
          title={visible(name)}
          data-testid="view-tab"
          onclick={() => id === views.open?.id || views.show(id)}
        >
          <Icon size={14} aria-hidden="true" /><span class="truncate">{visible(name)}</span>
        </button>
      {/each}
    </nav>
    {#if !app.isReader}
      <IconButton label={t('newViewTitle')} data-testid="view-new" onclick={() => (views.naming = 'new')}>
        <Plus />
      </IconButton>
    {/if}
    {#if !app.isReader && views.open !== undefined}
      <DropdownMenu.Root>
        <MenuTrigger label={t('viewMenu')} data-testid="view-menu" />
        <MenuContent align="start">
          {@render item('rename', PencilLine, t('renameView'), () => (views.naming = 'rename'))}
          {@render item('duplicate', Copy, t('duplicateView'), () => void views.duplicate())}
          {@render item('delete', Trash2, t('deleteView'), () => void views.remove().then(focusTab))}
        </MenuContent>
      </DropdownMenu.Root>
    {/if}
  </div>
  {@render saveButtons()}
  <div class="options">
    {#if views.layout !== 'table'}<FilterButton {table} />{/if}
    <ViewOptions {table} {views} />
    {#if mayHaveFiles}<ViewSwitch {folder} />{/if}
  </div>
</div>
{#if table.columnFilters.size > 0}
  <div class="bar inline"><FilterChips {table} /></div>
{/if}
{#if views.suspended.length > 0 && !table.loading}
  <Banner tone="warn" testid="view-suspended">
    {t('filtersSuspended', {
      count: views.suspended.length,
      columns: views.suspended.map(({ field }) => visible(table.schema.column(field)?.label ?? field)).join(', '),
    })}
    {#snippet actions()}
      {#if !app.isReader}
        <Button onclick={() => void views.dropSuspended()}>{t('removeFromView')}</Button>
      {/if}
    {/snippet}
  </Banner>
{/if}

<style>
  .bar {
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-3);
    min-height: 2.5rem;
    padding: 0 var(--space-3);
    border-bottom: 1px solid var(--line);
  }
  .views,
  .options,
  .save,
  nav,
  nav button {
    display: flex;
    align-items: center;
    gap: var(--space-1);
  }
  .views {
    flex: 1 1 12rem;
    overflow-x: auto;
    min-width: 0;
  }
  .save {
    margin-left: auto;
    font-size: var(--size-s);
  }
  nav {
    padding-block: var(--space-1);
    flex: none;
  }
  nav button {
    flex: none;
    gap: var(--space-2);
    max-width: 14rem;
    height: var(--control-height);
    padding: 0 var(--space-3);
    border-radius: var(--radius-m);
  }
  nav button:hover {
    color: var(--text-muted);
  }
  nav button[aria-current='true'] {
    background: var(--surface-selected);
    color: var(--text);
  }
  nav :global(svg) {
    flex: none;
  }
  .changed {
    margin-right: var(--space-2);
    color: var(--text-muted);
  }
  .changed::before {
    width: 0.4rem;
    height: 0.4rem;
    border-radius: var(--radius-round);
    background: var(--accent);
    content: '';
  }
</style>
