<script lang="ts">
  /** Shows imports below the screen's content while their dialog is closed, also in a window that was opened later. */
  import { X } from '@lucide/svelte';
  import { untrack } from 'svelte';
  import type { FileImport } from '../../../../main/contract/index.ts';
  import { messageOf } from '../../../client/client.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import IconButton from '../../../ui/IconButton.svelte';
  import { notify } from '../../../ui/notices.ts';
  import Progress from '../../../ui/Progress.svelte';
  import { t } from './messages.ts';
  import { destinationText, runText } from './run-text.ts';
  import { importRunsOf, isRunning } from './runs.svelte.ts';

  const app = getApp();
  const runs = importRunsOf(app);
  const show = ({ id }: FileImport): void => app.overlays.showImport({ id });

  $effect(() => {
    untrack(() => void runs.refresh());
    return app.onReconnect(() => void runs.refresh());
  });

  $effect(() => {
    const run = runs.undoable;
    if (run === undefined) return undefined;
    const detail = destinationText(run);
    return untrack(() =>
      app.actions.offer([{ id: 'last-import', label: t('lastImport'), detail, run: () => show(run) }]),
    );
  });

  function stop({ id }: FileImport): void {
    app.client.stopFileImport({ id }).then(
      (run) => runs.update(run),
      (error: unknown) => notify('error', messageOf(error)),
    );
  }
</script>

{#if app.overlays.open !== 'import' && runs.inSight.length > 0}
  <section aria-label={t('imports')}>
    {#each runs.inSight as run (run.id)}
      <div class="run inline" data-testid="import-bar" data-state={run.state}>
        <!-- Screen readers announce the result, and not each step of the progress. -->
        <p role="status" aria-busy={isRunning(run)}>{runText(run)}</p>
        <div class="bar">
          {#if isRunning(run)}<Progress label={t('state', { state: run.state })} done={run.done} of={run.total} />{/if}
        </div>
        {#if run.state === 'importing'}
          <Button data-testid="import-bar-stop" onclick={() => stop(run)}>{t('stop')}</Button>
        {:else if !isRunning(run)}
          <Button data-testid="import-bar-show" onclick={() => show(run)}>{t('show')}</Button>
          <IconButton label={t('dismiss')} onclick={() => runs.markSeen(run.id)}>
            <X size={16} aria-hidden="true" />
          </IconButton>
        {/if}
      </div>
    {/each}
  </section>
{/if}

<style>
  section {
    flex: none;
  }
  .run {
    padding: var(--space-2) var(--space-4);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  p {
    font-size: var(--size-s);
    font-variant-numeric: tabular-nums;
    overflow-wrap: anywhere;
  }
  .bar {
    flex: 1 0 2rem;
  }
</style>
