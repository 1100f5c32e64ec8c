<script lang="ts">
  /** The changed cells, rows, columns and sheets of a workbook's versions. */
  import type { KeyName } from '../../../../main/contract/index.ts';
  import { liveQuery, type LiveQuery } from '../../../client/live-query.svelte.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import ErrorText from '../../../ui/feedback/ErrorText.svelte';
  import ChangeList from './ChangeList.svelte';
  import { compareVersions, type Comparison } from './comparison.ts';
  import type { DocumentVersion } from './versions.ts';
  import { t } from './messages.ts';

  let { name, versions }: { name: KeyName; versions: readonly DocumentVersion[] } = $props();

  const app = getApp();
  // Versions never change, and a comparison that exceeds its bounds is too costly to repeat unasked.
  const query: LiveQuery<Comparison> = liveQuery(app, () => compareVersions(app.client, name, versions), {
    when: () => false,
  });
</script>

{#if query.value !== null}
  {const { changes, results, totals, caveats } = $derived(query.value)}
  <h2>{t('changes', { count: totals.changes })}</h2>
  <p class="small-print">{caveats.join(' ')}</p>
  {#if changes.length > 0}<ChangeList {changes} />{/if}
  {#if results.length > 0}
    <details data-testid="recalculated">
      <summary class="small-print">{t('results', { count: totals.results })}</summary>
      <div class="stack-s one-column">
        <ChangeList changes={results} />
        {#if totals.results > results.length}
          <p class="small-print">{t('unlisted', { count: totals.results - results.length })}</p>
        {/if}
      </div>
    </details>
  {/if}
{:else if query.error !== null}
  <ErrorText error={query.error} />
  <div><Button busy={query.isLoading} onclick={() => void query.refresh()}>{t('tryAgain')}</Button></div>
{:else}
  <p class="small-print" role="status">{t('reading')}</p>
{/if}

<style>
  h2 {
    font-size: var(--size-m);
  }
  summary {
    width: fit-content;
    padding: var(--space-1) 0;
    cursor: pointer;
  }
</style>
