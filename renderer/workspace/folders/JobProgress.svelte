<script lang="ts">
  /** The progress of large moves and deletions. It sits below the screen's content, so the user can keep working. */
  import Button from '../../ui/Button.svelte';
  import Progress from '../../ui/Progress.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { t } from './messages.ts';

  const { moves, actions } = getApp();
  const large = $derived(moves.jobs.running.filter(({ total }) => total > 1));

  /** The palette offers the undo after its notice is gone, also in a window that was opened later. */
  $effect(() => {
    const job = moves.jobs.undoable;
    if (job === undefined) return undefined;
    return actions.offer([
      {
        id: 'undo-job',
        needs: 'editor',
        label: t('undoJob', { kind: job.kind }),
        detail: t('itemCount', { count: job.done }),
        run: () => void moves.undo(job),
      },
    ]);
  });
</script>

{#each large as job (job.id)}
  {@const { kind, done, failed, total } = job}
  {@const isRelinking = kind === 'move' && done + failed >= total}
  <section class="job inline" aria-label={t('jobKind', { kind })} data-testid="move-progress">
    <p role="status">
      {isRelinking ? t('relinking') : t('jobProgress', { action: t('jobKind', { kind }), done, total })}
    </p>
    <div class="bar"><Progress label={t('jobKind', { kind })} done={done + failed} of={total} /></div>
    {#if !isRelinking}<Button data-testid="stop-job" onclick={() => moves.stop(job)}>{t('stop')}</Button>{/if}
  </section>
{/each}

<style>
  .job {
    flex: none;
    min-height: calc(var(--control-height) + 2 * var(--space-2));
    padding: 0 var(--space-4);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  p {
    font-size: var(--size-s);
    font-variant-numeric: tabular-nums;
  }
  .bar {
    flex: 1;
  }
</style>
