<script lang="ts">
  /** The Inbox's section "Conflicts": all keys that have more than one version. */
  import { CircleCheck, Sparkles } from '@lucide/svelte';
  import { onDestroy } from 'svelte';
  import Banner from '../../../ui/feedback/Banner.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import EmptySection from '../../../ui/feedback/EmptySection.svelte';
  import Kbd from '../../../ui/keyboard/Kbd.svelte';
  import { followJob } from '../../../client/follow-job.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { provideFieldLabels } from '../../../content/columns/field-labels.ts';
  import { Bulk } from './bulk-merge.svelte.ts';
  import { ConflictInbox } from './inbox.svelte.ts';
  import { isForScreen } from '../../../context/shortcuts.ts';
  import ConflictRows from './ConflictRows.svelte';
  import MergedLately from './RecentAutoMerges.svelte';
  import SafeDialog from './BulkMergeDialog.svelte';
  import Unanswered from '../../../context/LoadingState.svelte';
  import { t } from './messages.ts';

  /** `showsEmpty` keeps the section when there is nothing to merge. */
  let { showsEmpty }: { showsEmpty: boolean } = $props();

  const app = getApp();
  const inbox = new ConflictInbox({
    api: app.client,
    onEvent: (handler) => app.onEvent(handler),
    first: () => app.conflicts,
  });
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

{#if showsEmpty || page === null || count > 0 || unseen > 0}
  <div class="stack one-column" data-testid="conflicts-view">
    <header class="inline">
      <div class="words">
        <h2>{t('title')}</h2>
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
      <EmptySection icon={CircleCheck} title={t('listEmpty')} text={t('listEmptyText')} />
    {:else}
      <ConflictRows {inbox} />
    {/if}
  </div>
{/if}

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
  strong {
    color: var(--text);
    font-weight: var(--weight-medium);
  }
</style>
