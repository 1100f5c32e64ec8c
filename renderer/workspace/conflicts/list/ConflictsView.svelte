<script lang="ts">
  /** The Inbox's section "Conflicts": all keys that have more than one version. */
  import { Sparkles } from '@lucide/svelte';
  import { onDestroy } from 'svelte';
  import Banner from '../../../ui/feedback/Banner.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import Kbd from '../../../ui/keyboard/Kbd.svelte';
  import { followJob } from '../../../client/follow-job.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { provideFieldLabels } from '../../../content/columns/field-labels.ts';
  import { action } from '../../../client/action.svelte.ts';
  import { displayMessageOf } from '../../../client/client.ts';
  import { writerOfMember, writerShort } from '../../../client/writer.ts';
  import LoadingState from '../../../context/LoadingState.svelte';
  import { isForScreen } from '../../../context/shortcuts.ts';
  import ErrorText from '../../../ui/feedback/ErrorText.svelte';
  import { notify } from '../../../ui/feedback/notices.ts';
  import { shortcutKey } from '../../../ui/keyboard/shortcut-key.ts';
  import { BulkMerge } from './bulk-merge.svelte.ts';
  import BulkMergeDialog from './BulkMergeDialog.svelte';
  import { isAutoMergeable } from './conflict-summary.ts';
  import ConflictRows from './ConflictRows.svelte';
  import { ConflictLines } from './lines.svelte.ts';
  import { t } from './messages.ts';
  import { getConflictQueue } from './queue.svelte.ts';
  import RecentAutoMerges from './RecentAutoMerges.svelte';
  import SelectionBar from './SelectionBar.svelte';
  import { ConflictSummaries } from './summaries.svelte.ts';

  interface Props {
    /** The scrolling page; `undefined` until it is mounted. */
    scroller: HTMLElement | undefined;
    isTable: (bucket: string) => boolean;
  }
  let { scroller, isTable }: Props = $props();

  const app = getApp();
  const queue = getConflictQueue();
  const lines = new ConflictLines(queue);
  const summaries = new ConflictSummaries(app);
  provideFieldLabels(app);

  const page = $derived(app.conflicts);
  const count = $derived(queue.rows.length);
  const unseen = $derived(page?.partial?.length ?? 0);
  const ownName = $derived(app.self === null ? undefined : writerShort(writerOfMember(app.self)));
  const loadMore = action(() => queue.loadMore());
  let bulk = $state.raw<BulkMerge | null>(null);
  let barHeight = $state(0);
  let list = $state<ConflictRows>();

  onDestroy(() => {
    summaries.close();
    bulk?.close();
  });

  /** Previews the selected conflicts, or all if none is selected. */
  function openBulk(person: string | null): void {
    bulk = new BulkMerge(app.client, (job, onChange) => followJob(app, job.id, onChange), person);
    const reading = lines.selected.length > 0 ? bulk.preview(lines.selected) : bulk.previewAll(queue);
    reading.catch((error: unknown) => notify('error', displayMessageOf(error)));
  }

  function closeBulk(): void {
    if (bulk?.phase === 'done' && !bulk.hasMore) clearSelection();
    bulk?.close();
    bulk = null;
  }

  function clearSelection(): void {
    lines.clearSelection();
    void list?.focus();
  }

  function onkeydown(event: KeyboardEvent): void {
    if (shortcutKey(event) !== 'a' || !isForScreen(app, event) || bulk !== null || count === 0) return;
    event.preventDefault();
    openBulk(null);
  }

  $effect(() =>
    app.actions.offer([
      {
        id: 'apply-all-safe',
        label: t('bulkOpen'),
        detail: t('title'),
        can: () => count > 0 && bulk === null,
        run: () => openBulk(null),
      },
    ]),
  );
</script>

<svelte:window {onkeydown} />

{#if page === null || count > 0 || unseen > 0}
  <div class="stack one-column" style:--selection-bar-height="{barHeight}px" data-testid="conflicts-view">
    <header class="inline">
      <div class="words">
        <h2>
          {t('title')}
          {#if count > 0}
            <span class="count" data-testid="conflict-count">{count.toLocaleString()}{queue.hasMore ? '+' : ''}</span>
          {/if}
        </h2>
        {#if count > 0}<p class="small-print">{t('versionsKept')}</p>{/if}
        {#if !app.isPhone}<RecentAutoMerges />{/if}
      </div>
      {#if queue.rows.some((row) => isAutoMergeable(summaries.get(row)))}
        <Button data-testid="apply-all-safe" title={t('bulkOpenTitle')} onclick={() => openBulk(null)}>
          <Sparkles aria-hidden="true" />{t('bulkOpen')}
          <Kbd keys={['a']} />
        </Button>
      {/if}
    </header>
    {#if unseen > 0}
      <Banner tone="warn" testid="conflicts-partial">
        {t('listPartial')}
      </Banner>
    {/if}
    {#if page === null}
      <LoadingState
        waiting={t('listLoading')}
        title={t('listFailed')}
        trouble={app.errors.conflicts ?? null}
        onRetry={() => void app.refreshConflicts()}
      />
    {:else if count > 0 && scroller !== undefined}
      <ConflictRows bind:this={list} {lines} {summaries} {scroller} {isTable} />
      {#if queue.hasMore}
        <div><Button busy={loadMore.isBusy} onclick={() => void loadMore.run()}>{t('loadMore')}</Button></div>
        <ErrorText error={loadMore.error} />
      {/if}
      <p class="visually-hidden" role="status">
        {lines.selected.length > 0 ? t('selectedCount', { count: lines.selected.length }) : ''}
      </p>
      {#if lines.selected.length > 0}
        <SelectionBar
          bind:height={barHeight}
          rows={lines.selected}
          {summaries}
          {ownName}
          onResolve={openBulk}
          onClear={clearSelection}
        />
      {/if}
    {/if}
  </div>
{/if}

{#if bulk !== null}
  <BulkMergeDialog {bulk} {ownName} onClose={closeBulk} />
{/if}

<style>
  header {
    flex-wrap: wrap;
  }
  .words {
    display: grid;
    flex: 1 1 16rem;
    gap: var(--space-1);
  }
  h2 {
    font-size: var(--size-l);
  }
  .count {
    margin-left: var(--space-1);
    color: var(--text-muted);
    font-weight: var(--weight-medium);
  }
</style>
