<script lang="ts">
  import { FilePlus, FolderOpen, Image, SearchX, TriangleAlert } from '@lucide/svelte';
  import { Virtualizer } from 'virtua/svelte';
  import Button from '../../ui/controls/Button.svelte';
  import EmptyState from '../../ui/feedback/EmptyState.svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import type { BucketBrowser } from './bucket-browser.svelte.ts';
  import { listEntryId, isFolder, type ListEntry } from '../../client/key-tree.ts';
  import type { ListCopies } from '../../status/copies/list-copies.svelte.ts';
  import type { RowSummaries } from './row-summaries.svelte.ts';
  import { startDrag } from './dragging.ts';
  import { movableOf } from './list-commands.svelte.ts';
  import type { ListSelection } from './list-selection.svelte.ts';
  import KeyListItem from './KeyListItem.svelte';
  import RemoveFolder from './RemoveFolder.svelte';
  import Unanswered from '../../context/LoadingState.svelte';
  import { unindexedText } from '../../client/folder-names.ts';
  import { t } from './messages.ts';

  interface Props {
    browser: BucketBrowser;
    selection: ListSelection;
    openKey: string | undefined;
    onOpen: (entry: ListEntry) => void;
    onCopies: (key: string) => void;
    copies: ListCopies;
    lines: RowSummaries;
  }
  let { browser, selection, openKey, onOpen, onCopies, copies, lines }: Props = $props();

  const app = getApp();
  const isJoining = $derived(app.status?.membership?.status === 'joining');
  const NEAR_END_PX = 400;
  const MARGIN_PX = 8;
  let list = $state<Virtualizer<ListEntry>>();

  function loadNearEnd(): void {
    if (list === undefined) return;
    const left = list.getScrollSize() - list.getScrollOffset() - list.getViewportSize();
    if (left < NEAR_END_PX) void browser.loadMore();
  }

  function click(event: MouseEvent, entry: ListEntry, index: number): void {
    if (event.shiftKey) selection.extendTo(index);
    else if (event.ctrlKey || event.metaKey || selection.togglesOnClick) selection.add(index);
    else {
      selection.clear();
      browser.select(index);
      onOpen(entry);
    }
  }

  function drag(event: DragEvent, entry: ListEntry): void {
    const entries = selection.has(entry) ? selection.entries : [entry];
    startDrag(
      event,
      entries.map((one) => movableOf(browser.bucket, one)),
    );
  }

  /** Keep the selection in view, and load more rows if they do not fill the list. */
  $effect(() => {
    if (browser.selectedIndex >= 0) list?.scrollToIndex(browser.selectedIndex, { align: 'nearest' });
  });
  $effect(() => {
    if (!browser.loading && browser.error === null && browser.entries.length > 0) loadNearEnd();
  });
</script>

{#if browser.entries.length > 0}
  <div
    class="rows scroll-region"
    role="listbox"
    tabindex="0"
    aria-multiselectable="true"
    aria-label={t('items')}
    aria-activedescendant={browser.selected === null ? undefined : `entry-${browser.selectedIndex}`}
    data-testid="key-rows"
  >
    <Virtualizer
      bind:this={list}
      data={browser.entries}
      getKey={listEntryId}
      startMargin={MARGIN_PX}
      onscroll={loadNearEnd}
    >
      {#snippet children(entry: ListEntry, index: number)}
        <KeyListItem
          {entry}
          {browser}
          {copies}
          {lines}
          id={`entry-${index}`}
          selected={index === browser.selectedIndex}
          open={!isFolder(entry) && entry.key === openKey}
          chosen={selection.isActive ? selection.has(entry) : undefined}
          onclick={(event) => click(event, entry, index)}
          ondragstart={(event) => drag(event, entry)}
          onCopies={() => {
            browser.select(index);
            if (!isFolder(entry)) onCopies(entry.key);
          }}
        />
      {/snippet}
    </Virtualizer>
  </div>
{:else if browser.loading || browser.finding || browser.error !== null}
  <Unanswered
    waiting={t('loading')}
    title={t('loadFailed')}
    trouble={browser.error}
    onRetry={() => void browser.reload()}
    busy={browser.loading || browser.finding}
  />
{:else if browser.search !== ''}
  <EmptyState
    title={browser.isSearched ? t('notFound') : t('notFoundYet')}
    text={t(browser.isSearched ? 'notFoundText' : 'notFoundYetText', { query: visible(browser.search) })}
  >
    {#snippet icon()}<SearchX />{/snippet}
    {#snippet action()}<Button onclick={() => browser.setSearch('')}>{t('clearSearch')}</Button>{/snippet}
  </EmptyState>
{:else if app.isReader}
  <EmptyState title={t('emptyTitle')}>
    {#snippet icon()}<FolderOpen />{/snippet}
  </EmptyState>
{:else}
  <EmptyState
    title={t(browser.folder === '' ? 'emptyTitle' : 'emptySubfolder')}
    text={t(browser.folder !== '' ? 'emptySubfolderText' : app.isAlone ? 'emptyTextAlone' : 'emptyText')}
  >
    {#snippet icon()}<FilePlus />{/snippet}
    {#snippet action()}
      <Button variant="primary" onclick={() => app.overlays.showNewKey(browser.bucket, null, browser.folder)}>
        {t('newNote')}
      </Button>
      {#if browser.folder === ''}<RemoveFolder bucket={browser.bucket} />{/if}
    {/snippet}
  </EmptyState>
{/if}
{#if browser.search !== '' && browser.isMoreFound}
  <p class="partial in-notes">
    <Button variant="ghost" busy={browser.finding} data-testid="keys-show-all" onclick={() => void browser.findMore()}>
      {t(browser.hitsLimit === undefined ? 'showAllResults' : 'showMoreResults')}
    </Button>
  </p>
{:else if browser.search !== '' && browser.entries.length > 0 && (browser.isSearchCut || !browser.isSearched)}
  <p class="partial in-notes" role="status" data-testid="keys-more-found">
    {browser.isSearchCut ? t('moreFound') : t('searchIncomplete')}
  </p>
{/if}
{#if browser.isUnindexed}
  <p class="partial in-notes" role="status" data-testid="unindexed">{unindexedText([browser.bucket])}</p>
{/if}
{#if browser.embeddedPictureCount > 0}
  <p class="partial in-notes" data-testid="keys-in-notes">
    <Image size={14} aria-hidden="true" />
    <span>{t('picturesInNotes', { count: browser.embeddedPictureCount })}</span>
    <Button variant="ghost" data-testid="keys-pictures" onclick={() => (browser.withPictures = !browser.withPictures)}>
      {browser.withPictures ? t('hidePictures') : t('showPictures')}
    </Button>
  </p>
{/if}
{#if browser.error !== null && browser.entries.length > 0 && app.connection === 'open'}
  <p class="partial" role="status" data-testid="keys-stale">
    <TriangleAlert size={14} aria-hidden="true" />
    <span>{t('stale', { reason: browser.error })}</span>
    <Button onclick={() => void browser.reload()}>{t('tryAgain')}</Button>
  </p>
{/if}
{#if browser.partial.length > 0 || browser.isIndexPartial}
  <p class={['partial', { 'in-notes': isJoining }]} role="status" data-testid="keys-partial">
    {#if !isJoining}<TriangleAlert size={14} aria-hidden="true" />{/if}
    {t(browser.partial.length > 0 ? 'partial' : 'resultsPartial')}
  </p>
{/if}

<style>
  .rows {
    flex: 1;
    min-height: 0;
    padding: 8px 0;
    overflow-y: auto;
    overflow-anchor: none;
    contain: strict;
  }
  .partial {
    display: flex;
    gap: var(--space-2);
    padding: var(--space-2) var(--space-4);
    border-top: 1px solid var(--line);
    background: var(--warn-soft);
    color: var(--warn);
    font-size: var(--size-xs);
  }
  .in-notes {
    align-items: center;
    background: none;
    color: var(--text-muted);
  }
  .in-notes span {
    flex: 1;
  }
  .partial :global(svg) {
    flex: none;
    margin-top: 0.125rem;
  }
</style>
