<script lang="ts">
  /** The bulk merge dialog: a preview before saving, then the outcome and Undo. */
  import { Undo2 } from '@lucide/svelte';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { rowId } from './model/conflict-summary.ts';
  import type { Bulk } from './bulk-merge.svelte.ts';
  import SafeItem from './BulkMergeItem.svelte';
  import { t } from './messages.ts';

  interface Props {
    bulk: Bulk;
    onClose: () => void;
  }
  let { bulk, onClose }: Props = $props();

  const busy = $derived(bulk.phase === 'saving' || bulk.phase === 'undoing');
  const total = $derived(bulk.phase === 'undoing' ? bulk.saved : bulk.chosen.length);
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
        return t('bulkMerged', { count: bulk.saved });
      case 'undoing':
        return t('bulkUndoing');
      case 'undone':
        return bulk.unfinished === 0 ? t('bulkUndone') : t('bulkUndoFailed', { count: bulk.unfinished });
    }
  });
</script>

<Dialog open title={t('bulkTitle')} {description} testid="safe-dialog" onClose={() => (busy ? undefined : onClose())}>
  {#if busy}
    <progress max={Math.max(1, total)} value={bulk.progress} aria-label={t('progressLabel')}></progress>
    <p role="status">{t('progress', { done: bulk.progress, total })}</p>
  {:else if bulk.phase === 'done' || bulk.phase === 'undone'}
    <div class="ends" role="status" data-testid="safe-done">
      {#if bulk.hereOnly > 0}<p>
          {t('bulkSavedLocally', { count: bulk.hereOnly })}
        </p>{/if}
      {#if bulk.conflictedAgain > 0}<p>
          {t('bulkNewVersions', { count: bulk.conflictedAgain })}
        </p>{/if}
      {#if bulk.failed.length > 0}<p class="failed">{t('bulkFailed', { names: bulk.failed.join(', ') })}</p>{/if}
      <p>{t('bulkRestorable')}</p>
    </div>
  {:else if bulk.mergeable.length > 0}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (scrolls by keyboard) -->
    <ul tabindex="0" role="list" aria-label={t('bulkList')}>
      {#each bulk.mergeable as look (rowId(look.row))}<SafeItem {look} {bulk} />{/each}
    </ul>
  {/if}
  {#snippet footer()}
    {#if bulk.phase === 'done'}
      <Button data-testid="safe-undo" disabled={bulk.saved === 0} onclick={() => void bulk.undo()}>
        <Undo2 aria-hidden="true" />{t('bulkUndo')}
      </Button>
      <Button variant="primary" data-testid="safe-close" onclick={onClose}>{t('done')}</Button>
    {:else if bulk.phase === 'undone'}
      {#if bulk.unfinished > 0}<Button data-testid="safe-undo" onclick={() => void bulk.undo()}>
          <Undo2 aria-hidden="true" />{t('tryAgain')}
        </Button>{/if}
      <Button variant="primary" data-testid="safe-close" onclick={onClose}>{t('done')}</Button>
    {:else}
      <Button variant="ghost" disabled={busy} onclick={onClose}>{t('notNow')}</Button>
      <Button
        variant="primary"
        data-testid="safe-apply"
        busy={busy || bulk.phase === 'looking'}
        disabled={bulk.chosen.length === 0 || bulk.phase === 'looking'}
        onclick={() => void bulk.save()}
      >
        {t('bulkSave', { count: bulk.chosen.length })}
      </Button>
    {/if}
  {/snippet}
</Dialog>

<style>
  ul {
    display: grid;
    gap: var(--space-2);
    max-height: 50vh;
    margin: 0 calc(-1 * var(--space-2));
    padding: var(--space-1) var(--space-2);
    overflow: auto;
  }
  p {
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  .ends {
    display: grid;
    gap: var(--space-2);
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
