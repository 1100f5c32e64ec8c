<script lang="ts">
  /** The window's last change and this device's jobs of all kinds, with Stop and Undo. */
  import { onMount } from 'svelte';
  import type { Job } from '../../../main/contract/index.ts';
  import { errorText } from '../../client/error-text.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { jobTitle } from '../../context/job-text.ts';
  import { isWorking } from '../../context/jobs.svelte.ts';
  import RelativeTime from '../../context/RelativeTime.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import Progress from '../../ui/feedback/Progress.svelte';
  import { t } from './messages.ts';

  const SHOWN_AT_FIRST = 3;

  const { close }: { close: () => void } = $props();
  const uid = $props.id();
  const app = getApp();
  const { jobs } = app.moves;
  let showsAll = $state(false);
  let section = $state<HTMLElement>();
  /** A job that has reverted another one completely appears as that job's state. */
  const ended = $derived(
    jobs.all.filter((job) => !isWorking(job) && (job.undoes === undefined || job.state !== 'done' || job.failed > 0)),
  );
  const shown = $derived([...jobs.running, ...(showsAll ? ended : ended.slice(0, SHOWN_AT_FIRST))]);
  const last = $derived(
    app.isReader || app.undo.last?.isFinal === true || shown.some(({ id }) => id === app.undo.last?.job)
      ? undefined
      : app.undo.last,
  );

  onMount(() => void jobs.refresh());

  function stateOf(job: Job): string {
    const { kind, state, done, total, failed, kept = 0, error } = job;
    if (kind === 'move' && state === 'running' && total > 0 && done + failed >= total) return t('relinking');
    return [
      t('jobState', { state: jobs.isUndone(job) ? 'undone' : state, done, total }),
      ...(failed > 0 ? [t('jobFailed', { count: failed })] : []),
      ...(kept > 0 ? [t('jobKept', { count: kept })] : []),
      ...(error === undefined ? [] : [errorText(error)]),
    ].join(' ');
  }

  /** The pressed button is about to disappear, so the panel takes the focus. */
  function press(run: () => unknown): void {
    section?.closest<HTMLElement>('[role="dialog"]')?.focus();
    run();
  }

  function showImport(id: string): void {
    close();
    app.overlays.showImport({ id });
  }
</script>

{#if shown.length > 0 || last !== undefined}
  <section bind:this={section} data-testid="jobs">
    <h3>{t('recent')}</h3>
    <ul>
      {#if last !== undefined}
        <li class="status-row" data-testid="last-step">
          <p id={uid}>{last.label}</p>
          <Button variant="ghost" aria-describedby={uid} onclick={() => press(() => app.undo.undoLast())}>
            {t('undo')}
          </Button>
        </li>
      {/if}
      {#each shown as job (job.id)}
        {const { id, kind, state: phase } = $derived(job)}
        <li class="status-row" data-testid="job" data-kind={kind} data-state={phase}>
          <div>
            <p id={uid + id}>{jobTitle(job)}</p>
            <p class="fine-print"><RelativeTime at={job.startedAt} /> · {stateOf(job)}</p>
            {#if jobs.canUndo(id) && !jobs.own.has(id)}<p class="fine-print">{t('notOwn')}</p>{/if}
            {#if isWorking(job)}<Progress label={jobTitle(job)} done={job.done} of={job.total} />{/if}
          </div>
          {#if kind === 'import' && !app.isReader}
            <Button variant="ghost" aria-describedby={uid + id} data-testid="job-show" onclick={() => showImport(id)}>
              {t('show')}
            </Button>
          {/if}
          {#if !app.isReader && (phase === 'running' || jobs.canUndo(id))}
            <Button
              variant="ghost"
              aria-describedby={uid + id}
              data-testid="job-action"
              onclick={() => press(() => (phase === 'running' ? app.moves.stop(job) : app.moves.undoJob(id)))}
            >
              {t(phase === 'running' ? 'stop' : 'undo')}
            </Button>
          {/if}
        </li>
      {/each}
    </ul>
    {#if ended.length > SHOWN_AT_FIRST}
      <Button variant="ghost" data-testid="all-jobs" onclick={() => (showsAll = !showsAll)}>
        {showsAll ? t('showFewer') : t('showAll', { count: jobs.running.length + ended.length })}
      </Button>
    {/if}
  </section>
{/if}
