<script lang="ts">
  /** Previews a bulk merge: the skipped conflicts by reason, then the results by table or folder. */
  import { visibleFolder } from '../../../client/folder-names.ts';
  import { formatNames } from '../../../client/format-names.ts';
  import type { BulkMerge } from './bulk-merge.svelte.ts';
  import BulkMergeItem from './BulkMergeItem.svelte';
  import { t } from './messages.ts';
  import { getConflictQueue } from './queue.svelte.ts';

  let { bulk, onConfirm }: { bulk: BulkMerge; onConfirm: () => void } = $props();
  const queue = getConflictQueue();

  const NAMES_MAX = 10;
  const deletions = $derived(bulk.chosen.filter(({ write }) => write.merge === null).length);

  function onkeydown(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    onConfirm();
  }
</script>

<svelte:window {onkeydown} />

{#if bulk.skipped.length > 0}
  <div class="skipped small-print" data-testid="safe-skipped">
    <strong>{t('skippedCount', { count: bulk.skipped.length })}</strong>
    {#each Map.groupBy(bulk.skipped, ({ reason }) => reason) as [reason, skipped] (reason)}
      {const titles = $derived(skipped.map(({ row }) => queue.titleOf(row)))}
      <p>{t('skipReason', { reason, name: bulk.person ?? '' })}: {formatNames(titles, NAMES_MAX)}</p>
    {/each}
  </div>
{/if}
{#if deletions > 0}<p class="deletions">{t('deletionCount', { count: deletions })}</p>{/if}
{#each Map.groupBy(bulk.planned, ({ row }) => row.bucket) as [bucket, merges] (bucket)}
  <div>
    <h3 class="small-print truncate">{visibleFolder(bucket)}</h3>
    <ul>
      {#each merges as merge (merge.row.key)}<BulkMergeItem {merge} {bulk} title={queue.titleOf(merge.row)} />{/each}
    </ul>
  </div>
{/each}

<style>
  .skipped {
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-m);
    background: var(--bg-sunken);
    overflow-wrap: anywhere;
  }
  strong {
    color: var(--text);
    font-weight: var(--weight-medium);
  }
  .deletions {
    color: var(--danger);
  }
  h3 {
    padding: 0 var(--space-1) var(--space-2);
  }
</style>
