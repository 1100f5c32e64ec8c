<script lang="ts">
  /** The bulk merge dialog: a preview before saving, then the outcome and Undo. */
  import { Undo2 } from '@lucide/svelte';
  import type { Job } from '../../../../main/contract/index.ts';
  import { visibleTitle } from '../../../../main/shared/meaning/rows.ts';
  import { action } from '../../../client/action.svelte.ts';
  import { errorText } from '../../../client/error-text.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Dialog from '../../../ui/dialogs/Dialog.svelte';
  import ErrorText from '../../../ui/feedback/ErrorText.svelte';
  import { rowId } from './conflict-summary.ts';
  import type { Bulk } from './bulk-merge.svelte.ts';
  import SafeItem from './BulkMergeItem.svelte';
  import { t } from './messages.ts';

  interface Props {
    bulk: Bulk;
    onClose: () => void;
  }
  let { bulk, onClose }: Props = $props();

  const NO_COUNTS = { changed: 0, hereOnly: 0, conflicted: 0 };

  const busy = $derived(bulk.phase === 'saving' || bulk.phase === 'undoing');
  const hasEnded = $derived(bulk.phase === 'done' || bulk.phase === 'undone');
  const { done = 0, failures = [], kept = 0, error }: Partial<Job> = $derived(bulk.job ?? {});
  const total = $derived(bulk.job?.total ?? bulk.chosen.length);
  const { changed, hereOnly, conflicted } = $derived(bulk.job?.kind === 'table-change' ? bulk.job.details : NO_COUNTS);
  const change = action((step: 'save' | 'undo') => bulk[step]());
  const stop = action(() => bulk.stop());
  const description = $derived.by(() => {
    switch (bulk.phase) {
      case 'looking':
        return t('bulkSearching', { checked: bulk.scanned, found: bulk.mergeable.length });
      case 'review':
        if (bulk.mergeable.length === 0) return t('bulkNothing');
        return t('bulkReview', { count: bulk.mergeable.length }) + (bulk.hasMore ? ` ${t('bulkMoreLeft')}` : '');
      case 'saving':
        return t('bulkSaving');
      case 'done':
        return t('bulkMerged', { count: changed });
      case 'undoing':
        return t('bulkUndoing');
      case 'undone':
        return bulk.job?.canUndo ? t('bulkUndoFailed', { count: bulk.job.failed || changed - done }) : t('bulkUndone');
    }
  });
</script>

<Dialog open title={t('bulkTitle')} {description} testid="safe-dialog" onClose={() => (busy ? undefined : onClose())}>
  {#if busy}
    <progress max={Math.max(1, total)} value={done} aria-label={t('progressLabel')}></progress>
    <p role="status">{t('progress', { done, total })}</p>
  {:else if hasEnded}
    <div class="stack-s" role="status" data-testid="safe-done">
      {#if hereOnly > 0}<p>{t('bulkSavedLocally', { count: hereOnly })}</p>{/if}
      {#if conflicted > 0}<p>{t('bulkNewVersions', { count: conflicted })}</p>{/if}
      {#if bulk.phase === 'undone' && kept > 0}<p>{t('bulkKept', { count: kept })}</p>{/if}
      {#if failures.length > 0}
        <p class="failed">{t('bulkFailed', { names: failures.map(({ key }) => visibleTitle(key)).join(', ') })}</p>
      {/if}
      {#if error}<p class="failed">{errorText(error)}</p>{/if}
      <p>{t('bulkRestorable')}</p>
    </div>
  {:else if bulk.mergeable.length > 0}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (scrolls by keyboard) -->
    <ul class="stack-s" tabindex="0" role="list" aria-label={t('bulkList')}>
      {#each bulk.mergeable as look (rowId(look.row))}<SafeItem {look} {bulk} />{/each}
    </ul>
  {/if}
  <ErrorText error={change.error ?? stop.error} />
  {#snippet footer()}
    {#if hasEnded}
      {#if bulk.job?.canUndo}
        <Button data-testid="safe-undo" onclick={() => void change.run('undo')}>
          <Undo2 aria-hidden="true" />{t(bulk.phase === 'done' ? 'bulkUndo' : 'tryAgain')}
        </Button>
      {/if}
      <Button variant="primary" data-testid="safe-close" onclick={onClose}>{t('done')}</Button>
    {:else if bulk.job?.state === 'running'}
      <Button data-testid="safe-stop" busy={stop.isBusy} onclick={() => void stop.run()}>{t('stop')}</Button>
    {:else}
      <Button variant="ghost" disabled={busy} onclick={onClose}>{t('notNow')}</Button>
      <Button
        variant="primary"
        data-testid="safe-apply"
        busy={busy || bulk.phase === 'looking'}
        disabled={bulk.chosen.length === 0 || bulk.phase === 'looking'}
        onclick={() => void change.run('save')}
      >
        {t('bulkSave', { count: bulk.chosen.length })}
      </Button>
    {/if}
  {/snippet}
</Dialog>

<style>
  ul {
    max-height: 50vh;
    margin: 0 calc(-1 * var(--space-2));
    padding: var(--space-1) var(--space-2);
    overflow: auto;
  }
  p {
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  .failed {
    color: var(--danger);
  }
  progress {
    width: 100%;
    height: 0.375rem;
    overflow: hidden;
    border: 0;
    border-radius: var(--radius-round);
    background: var(--surface-hover);
    appearance: none;
  }
  progress::-webkit-progress-bar {
    background: var(--surface-hover);
  }
  progress::-webkit-progress-value {
    background: var(--accent);
  }
</style>
