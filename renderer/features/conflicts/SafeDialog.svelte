<script lang="ts">
  /** "Merge what has no question": what would be saved, before it is; what was, and the way back. */
  import { Undo2 } from '@lucide/svelte';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { rowId } from './model/look.ts';
  import type { Bulk } from './bulk.svelte.ts';
  import SafeItem from './SafeItem.svelte';

  interface Props {
    bulk: Bulk;
    onClose: () => void;
  }
  let { bulk, onClose }: Props = $props();

  const keys = (count: number): string => `${count} ${count === 1 ? 'record' : 'records'}`;
  const busy = $derived(bulk.phase === 'saving' || bulk.phase === 'undoing');
  const total = $derived(bulk.phase === 'undoing' ? bulk.saved : bulk.chosen.length);
  const description = $derived.by(() => {
    switch (bulk.phase) {
      case 'looking':
        return `Looking for what merges without a question: ${bulk.looked} looked at, ${bulk.safe.length} found.`;
      case 'review':
        if (bulk.safe.length === 0)
          return 'Nothing merges without a question. Each of these has something that only a person can choose.';
        return `In ${keys(bulk.safe.length)} nobody's edit stands against another's. This is what would be saved.${bulk.full ? ' More are left for a second round.' : ''}`;
      case 'saving':
        return 'Saving. Exactly the versions shown here are replaced.';
      case 'done':
        return `${keys(bulk.saved)} merged.`;
      case 'undoing':
        return 'Writing the former versions again.';
      case 'undone':
        return bulk.unfinished === 0
          ? 'Taken back: the former versions wait to be merged again.'
          : `${keys(bulk.unfinished)} could not be taken back yet.`;
    }
  });
</script>

<Dialog
  open
  title="Merge what has no question"
  {description}
  testid="safe-dialog"
  onClose={() => (busy ? undefined : onClose())}
>
  {#if busy}
    <progress max={Math.max(1, total)} value={bulk.progress} aria-label="Done"></progress>
    <p role="status">{bulk.progress} of {total}</p>
  {:else if bulk.phase === 'done' || bulk.phase === 'undone'}
    <div class="ends" role="status" data-testid="safe-done">
      {#if bulk.hereOnly > 0}<p>
          {keys(bulk.hereOnly)} so far on this device only; the others get them when they can be reached.
        </p>{/if}
      {#if bulk.late > 0}<p>
          {keys(bulk.late)} got another version meanwhile: it was kept, and waits to be merged.
        </p>{/if}
      {#if bulk.failed.length > 0}<p class="failed">Failed: {bulk.failed.join(', ')}. Nothing was lost there.</p>{/if}
      <p>Every version that was replaced can be brought back.</p>
    </div>
  {:else if bulk.safe.length > 0}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (scrolls by keyboard) -->
    <ul tabindex="0" role="list" aria-label="What would be saved">
      {#each bulk.safe as look (rowId(look.row))}<SafeItem {look} {bulk} />{/each}
    </ul>
  {/if}
  {#snippet footer()}
    {#if bulk.phase === 'done'}
      <Button data-testid="safe-undo" disabled={bulk.saved === 0} onclick={() => void bulk.undo()}>
        <Undo2 aria-hidden="true" />Undo all
      </Button>
      <Button variant="primary" data-testid="safe-close" onclick={onClose}>Done</Button>
    {:else if bulk.phase === 'undone'}
      {#if bulk.unfinished > 0}<Button data-testid="safe-undo" onclick={() => void bulk.undo()}>
          <Undo2 aria-hidden="true" />Try again
        </Button>{/if}
      <Button variant="primary" data-testid="safe-close" onclick={onClose}>Done</Button>
    {:else}
      <Button variant="ghost" disabled={busy} onclick={onClose}>Not now</Button>
      <Button
        variant="primary"
        data-testid="safe-apply"
        busy={busy || bulk.phase === 'looking'}
        disabled={bulk.chosen.length === 0 || bulk.phase === 'looking'}
        onclick={() => void bulk.save()}
      >
        Merge {keys(bulk.chosen.length)}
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
