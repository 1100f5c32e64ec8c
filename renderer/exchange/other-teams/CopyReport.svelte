<script lang="ts">
  /** The preview, progress or result of a copy to another team. */
  import type { TeamCopy } from '../../../main/contract/index.ts';
  import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { errorText } from '../../client/error-text.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Progress from '../../ui/feedback/Progress.svelte';
  import { formatSize } from '../../ui/format/size.ts';
  import { isRunning } from './copies.ts';
  import { copyOutcomeText, targetTitle } from './copy-text.ts';
  import { t } from './messages.ts';

  const FAILURES_SHOWN = 5;
  const KINDS = ['notes', 'records', 'pictures', 'files'] as const;

  let { copy }: { copy: TeamCopy } = $props();
  const app = getApp();
  const team = $derived(targetTitle(copy, app.otherTeams));
  const history = $derived.by(() => {
    const { state, move, erase, removed, erased = 0 } = copy;
    if (!move) return undefined;
    if (state === 'preview') return erase === true ? 'willErase' : 'historyStays';
    if (removed === 0) return undefined;
    if (erased === 0) return 'historyStays';
    return erased < removed ? 'partlyErased' : 'erased';
  });
</script>

<div class="report stack-s" data-testid="team-copy-report" data-state={copy.state}>
  {#if isRunning(copy)}
    <p role="status">{t(copy.state, { team })}</p>
    <Progress label={t(copy.state, { team })} done={copy.total === 0 ? 0 : copy.done} of={copy.total} />
    {#if copy.state !== 'reading'}<p class="small-print">{t('goesOn')}</p>{/if}
  {:else}
    {#if copy.state === 'preview'}
      <p role="status">
        {t('willGo', { team, folder: visible(copy.toTitle ?? copy.toBucket), size: formatSize(copy.counts.bytes) })}
      </p>
      <ul>
        {#each KINDS.filter((kind) => copy.counts[kind] > 0) as kind (kind)}
          <li>{t(kind, { count: copy.counts[kind] })}</li>
        {/each}
      </ul>
      {#if copy.unchanged > 0}<p>{t('alreadyThere', { count: copy.unchanged })}</p>{/if}
    {:else}
      <p role="status" class={{ failed: copy.error !== undefined || copy.failed > 0 }}>
        {copyOutcomeText(copy, app.otherTeams)}
      </p>
      {#if copy.shared > 0 && copy.state !== 'undone'}<p>{t('sharedFiles', { count: copy.shared })}</p>{/if}
    {/if}
    {#if copy.failed > 0}
      <p>{t('staying', { count: copy.failed })}</p>
      <ul data-testid="team-copy-failures">
        {#each copy.failures.slice(0, FAILURES_SHOWN) as failure, at (at)}
          <li><strong>{visibleTitle(failure.key)}</strong> <span class="small-print">{errorText(failure)}</span></li>
        {/each}
        {#if copy.failed > FAILURES_SHOWN}<li>{t('andMore', { count: copy.failed - FAILURES_SHOWN })}</li>{/if}
      </ul>
    {/if}
    {#if copy.maybeStale === true}<p class="small-print">{t('maybeStale')}</p>{/if}
    {#if history !== undefined}<p class="small-print">{t(history, { team: app.teamTitle })}</p>{/if}
  {/if}
</div>

<style>
  .report {
    overflow-wrap: anywhere;
  }
  ul {
    padding-left: var(--space-5);
    list-style: disc;
  }
  .failed {
    color: var(--danger);
  }
</style>
