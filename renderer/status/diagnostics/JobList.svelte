<script lang="ts">
  /** The jobs of this device, of all kinds. A person can stop or undo one here, also after a restart. */
  import type { Job } from '../../../main/contract/index.ts';
  import { isMoveOrDeletion, isRunning } from '../../../main/shared/jobs.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { action } from '../../client/action.svelte.ts';
  import { errorText } from '../../client/error-text.ts';
  import { liveQuery } from '../../client/live-query.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { pathOf } from '../../context/movable.ts';
  import RelativeTime from '../../context/RelativeTime.svelte';
  import Button from '../../ui/Button.svelte';
  import ErrorText from '../../ui/ErrorText.svelte';
  import { t } from './messages.ts';

  const THROTTLE_MS = 500;

  const app = getApp();
  const query = liveQuery(app, () => app.client.jobs({ all: true }), {
    when: ({ type }) => type === 'job',
    throttleMs: THROTTLE_MS,
  });
  const jobs = $derived(query.value?.jobs.filter(({ undoes }) => undoes === undefined) ?? []);
  let isOpen = $state(false);

  const change = action(async (job: Job) => {
    if (job.state === 'running') await app.client.stopJob({ id: job.id });
    else await (isMoveOrDeletion(job) ? app.moves.undo(job) : app.client.undoJob({ id: job.id }));
    await query.refresh();
  });

  function subjectOf({ items: [first, ...others] }: Job): string {
    if (first === undefined) return '';
    return t('jobSubject', { name: visible(pathOf('from' in first ? first.from : first)), others: others.length });
  }

  function stateOf({ state, undoneBy, done, total, failed, kept = 0, error }: Job): string {
    return [
      t('jobState', { state: undoneBy === undefined ? state : 'undone', done, total }),
      ...(failed > 0 ? [t('jobFailed', { count: failed })] : []),
      ...(kept > 0 ? [t('jobKept', { count: kept })] : []),
      ...(error === undefined ? [] : [errorText(error)]),
    ].join(' ');
  }
</script>

{#if jobs.length > 0}
  <details bind:open={isOpen} data-testid="jobs">
    <summary>{t('jobs', { count: jobs.length })}</summary>
    {#if isOpen}
      <ErrorText error={change.error} />
      <ul>
        {#each jobs as job (job.id)}
          <li data-testid="job" data-kind={job.kind} data-state={job.state}>
            <div>
              <p><strong>{t('jobName', { kind: job.kind })}</strong> {subjectOf(job)}</p>
              <p class="state small-print"><RelativeTime at={job.startedAt} /> · {stateOf(job)}</p>
            </div>
            {#if !app.isReader && (job.state === 'running' || (job.canUndo && !isRunning(job)))}
              <Button data-testid="job-action" disabled={change.isBusy} onclick={() => void change.run(job)}>
                {job.state === 'running' ? t('jobStop') : t('jobUndo')}
              </Button>
            {/if}
          </li>
        {/each}
      </ul>
    {/if}
  </details>
{/if}

<style>
  details {
    max-width: 52rem;
    padding-bottom: var(--space-4);
  }
  summary {
    font-size: var(--size-s);
    cursor: pointer;
  }
  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-3);
    padding-block: var(--space-2);
    overflow-wrap: anywhere;
  }
</style>
