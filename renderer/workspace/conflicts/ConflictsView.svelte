<script lang="ts">
  /** The "To merge" screen: all keys that have more than one version. */
  import { CircleCheck, Sparkles } from '@lucide/svelte';
  import { onDestroy } from 'svelte';
  import Banner from '../../ui/Banner.svelte';
  import Button from '../../ui/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Kbd from '../../ui/Kbd.svelte';
  import { followJob } from '../../client/follow-job.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { provideFieldLabels } from '../../content/columns/field-labels.ts';
  import { Bulk } from './bulk-merge.svelte.ts';
  import { Inbox } from './inbox.svelte.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import { isForScreen } from '../../context/shortcuts.ts';
  import ConflictRows from './ConflictRows.svelte';
  import MergedLately from './RecentAutoMerges.svelte';
  import SafeDialog from './BulkMergeDialog.svelte';
  import Unanswered from '../../context/LoadingState.svelte';
  import { t } from './messages.ts';

  const app = getApp();
  const inbox = new Inbox({ api: app.client, onEvent: (handler) => app.onEvent(handler), first: () => app.conflicts });
  onDestroy(() => inbox.close());
  provideFieldLabels(app);

  const page = $derived(app.conflicts);
  const count = $derived(inbox.rows.length);
  const unseen = $derived(page?.partial?.length ?? 0);
  let bulk = $state.raw<Bulk | null>(null);

  function applyAllSafe(): void {
    bulk = new Bulk(inbox, app.client, (job, onChange) => followJob(app, job.id, onChange));
    void bulk.scan();
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.key !== 'a' || !isForScreen(app, event) || bulk !== null || count === 0) return;
    event.preventDefault();
    applyAllSafe();
  }

  $effect(() =>
    app.actions.offer([
      {
        id: 'apply-all-safe',
        label: t('bulkOpen'),
        detail: t('title'),
        can: () => count > 0 && bulk === null,
        run: applyAllSafe,
      },
    ]),
  );
</script>

<svelte:window {onkeydown} />

<div class="inbox pane-column" data-testid="conflicts-view">
  <header class="inline">
    <div class="words">
      <h1>{t('title')}</h1>
      {#if count > 0}
        <p class="small-print">
          <strong>
            {t(inbox.next === undefined ? 'conflictCount' : 'conflictCountAtLeast', { count })}
          </strong>
          {t('versionsKept')}
        </p>
      {/if}
      {#if !app.isPhone}<MergedLately />{/if}
    </div>
    {#if inbox.safeCount > 0}
      <Button variant="primary" data-testid="apply-all-safe" title={t('bulkOpenTitle')} onclick={applyAllSafe}>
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
    <Unanswered
      waiting={t('listLoading')}
      title={t('listFailed')}
      trouble={app.errors.conflicts ?? null}
      onRetry={() => void app.refreshConflicts()}
    />
  {:else if count === 0}
    <EmptyState title={t('listEmpty')} text={t('listEmptyText')}>
      {#snippet icon()}<CircleCheck />{/snippet}
    </EmptyState>
  {:else}
    <ConflictRows {inbox} />
  {/if}
</div>

{#if bulk !== null}
  <SafeDialog
    {bulk}
    onClose={() => {
      bulk?.close();
      bulk = null;
    }}
  />
{/if}

<style>
  .inbox {
    height: 100%;
  }
  header {
    gap: var(--space-4);
    padding: var(--space-5) var(--space-5) var(--space-4);
  }
  .words {
    display: grid;
    flex: 1;
    gap: var(--space-1);
  }
  h1 {
    font-size: var(--size-xl);
  }
  strong {
    color: var(--text);
    font-weight: var(--weight-medium);
  }
</style>
