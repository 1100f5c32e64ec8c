<script lang="ts">
  /** The progress of a conversion of the data folder, and then its failure, if any. */
  import { errorText } from '../../client/error-text.ts';
  import { liveQuery } from '../../client/live-query.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import Progress from '../../ui/feedback/Progress.svelte';
  import { t } from './messages.ts';

  const app = getApp();
  const converting = $derived(app.status?.converting);
  const failure = liveQuery(app, async () => (app.isPhone ? null : (await app.client.dataEncryption({})).error), {
    when: ({ type }) => type === 'dataEncryption',
  });
</script>

{#if converting}
  {const label = $derived(t('converting', { to: converting.to, name: app.status?.name ?? '' }))}
  <Banner tone="info" testid="converting">
    <div class="stack-s">
      <p><strong>{label}</strong> {t('convertingHint')}</p>
      <Progress {label} done={converting.percent} of={100} />
      {#if failure.value}<p>{errorText(failure.value)}</p>{/if}
    </div>
  </Banner>
{:else if failure.value}
  <Banner tone="warn" testid="conversion-failed">
    {errorText(failure.value)}
    {#snippet actions()}<Button onclick={() => failure.set(null)}>{t('dismiss')}</Button>{/snippet}
  </Banner>
{/if}
