<script lang="ts">
  /** The bulk merge dialog: a preview before saving, then the outcome and Undo. */
  import { Undo2 } from '@lucide/svelte';
  import type { Job } from '../../../../main/contract/index.ts';
  import { action } from '../../../client/action.svelte.ts';
  import { errorText } from '../../../client/error-text.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Dialog from '../../../ui/dialogs/Dialog.svelte';
  import ErrorText from '../../../ui/feedback/ErrorText.svelte';
  import Progress from '../../../ui/feedback/Progress.svelte';
  import Kbd from '../../../ui/keyboard/Kbd.svelte';
  import { BULK_MAX, type BulkMerge } from './bulk-merge.svelte.ts';
  import BulkMergePreview from './BulkMergePreview.svelte';
  import { t } from './messages.ts';
  import { getConflictQueue } from './queue.svelte.ts';

  interface Props {
    bulk: BulkMerge;
    ownName: string | undefined;
    onClose: () => void;
  }
  let { bulk, ownName, onClose }: Props = $props();
  const queue = getConflictQueue();

  const NO_COUNTS = { changed: 0, hereOnly: 0, conflicted: 0 };

  const busy = $derived(bulk.phase === 'saving' || bulk.phase === 'undoing');
  const hasEnded = $derived(bulk.phase === 'done' || bulk.phase === 'undone');
  const { done = 0, failures = [], kept = 0, error }: Partial<Job> = $derived(bulk.job ?? {});
  const total = $derived(bulk.job?.total ?? bulk.chosen.length);
  const { changed, hereOnly, conflicted } = $derived(bulk.job?.kind === 'table-change' ? bulk.job.details : NO_COUNTS);
  const change = action((step: 'save' | 'undo') => bulk[step]());
  const stop = action(() => bulk.stop());
  const title = $derived.by(() => {
    if (bulk.person === null) return t('bulkTitle');
    return bulk.person === ownName ? t('useMineTitle') : t('useTheirsTitle', { name: bulk.person });
  });
  const description = $derived.by(() => {
    switch (bulk.phase) {
      case 'looking':
        return t('bulkSearching');
      case 'review':
        if (bulk.planned.length === 0) return t('bulkNothing');
        return bulk.person === null ? t('bulkReview', { count: bulk.planned.length }) : t('useReview');
      case 'saving':
        return t('bulkSaving');
      case 'done':
        return t('bulkMerged', { count: changed - conflicted });
      case 'undoing':
        return t('bulkUndoing');
      case 'undone':
        return bulk.job?.canUndo ? t('bulkUndoFailed', { count: bulk.job.failed || changed - done }) : t('bulkUndone');
    }
  });
</script>

{#snippet progress(count: number, of: number)}
  <Progress label={t('progressLabel')} done={count} {of} />
  <p role="status">{t('progress', { done: count, total: of })}</p>
{/snippet}

<Dialog
  open
  {title}
  {...hasEnded ? {} : { description }}
  step={bulk.phase}
  testid="safe-dialog"
  onClose={() => (busy ? undefined : onClose())}
>
  {#if bulk.phase === 'looking'}
    {@render progress(bulk.planned.length + bulk.skipped.length, bulk.total)}
  {:else if busy}
    {@render progress(done, total)}
  {:else if hasEnded}
    <div class="stack-s" role="status" data-testid="safe-done">
      <div>{description}</div>
      {#if hereOnly > 0}<p>{t('bulkSavedLocally', { count: hereOnly })}</p>{/if}
      {#if conflicted > 0}<p>{t('bulkNewVersions', { count: conflicted })}</p>{/if}
      {#if bulk.phase === 'undone' && kept > 0}<p>{t('bulkKept', { count: kept })}</p>{/if}
      {#if failures.length > 0}
        <p class="failed">{t('bulkFailed', { names: failures.map((name) => queue.titleOf(name)).join(', ') })}</p>
      {/if}
      {#if error}<p class="failed">{errorText(error)}</p>{/if}
      {#if bulk.phase === 'done'}
        {#if bulk.skipped.length > 0}<p>{t('bulkSkipped', { count: bulk.skipped.length })}</p>{/if}
        <p>{t('bulkRestorable')}</p>
      {/if}
    </div>
  {:else}
    {#if bulk.hasMore}<p>{t('bulkMoreLeft', { count: BULK_MAX })}</p>{/if}
    <BulkMergePreview {bulk} onConfirm={() => void change.run('save')} />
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
      <Button variant="ghost" disabled={busy} onclick={onClose}>{t('cancel')}</Button>
      {#if bulk.phase !== 'looking' && bulk.planned.length > 0}
        <Button
          variant="primary"
          data-testid="safe-apply"
          {busy}
          disabled={bulk.chosen.length === 0}
          onclick={() => void change.run('save')}
        >
          {t('bulkSave', { count: bulk.chosen.length })}
          <Kbd keys={['Mod', 'Enter']} />
        </Button>
      {/if}
    {/if}
  {/snippet}
</Dialog>

<style>
  p {
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  .failed {
    color: var(--danger);
  }
</style>
