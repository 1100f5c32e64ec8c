<script lang="ts">
  /** The banners of the merge screen. */
  import Banner from '../../../ui/feedback/Banner.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import { getCombine } from '../documents/combine.svelte.ts';
  import { getMerge } from '../merge.svelte.ts';
  import KeepRows from '../rows/KeepRows.svelte';
  import { t } from '../messages.ts';
  import MergeNotices from './MergeNotices.svelte';

  let { onLoadNewer }: { onLoadNewer: () => void } = $props();
  const merge = getMerge();
  const combine = getCombine();
  const resolved = $derived(merge.newer !== null && merge.newer.siblings.length < 2);
</script>

<div class="banners">
  <MergeNotices />
  {#if combine.warning !== null && merge.phase === 'merging'}
    <Banner tone="warn" testid="combine-warning">{combine.warning}</Banner>
  {/if}
  {#if merge.newer !== null && merge.phase === 'merging' && !merge.isNewerDismissed}
    <Banner tone="warn" testid="merge-newer">
      {resolved ? t('resolvedElsewhere') : t('changedElsewhere', { subject: merge.subject })}
      {#snippet actions()}
        <Button data-testid="merge-load-newer" onclick={onLoadNewer}>{t('loadNewer')}</Button>
        <Button variant="ghost" data-testid="merge-keep-newer" onclick={() => (merge.isNewerDismissed = true)}>
          {t('ignoreNewer')}
        </Button>
      {/snippet}
    </Banner>
  {/if}
  <KeepRows />
  {#if merge.draftRestored && merge.phase === 'merging'}
    <Banner tone="info" testid="merge-draft">
      {merge.draftLost > 0 ? t('draftPartlyKept', { count: merge.draftLost }) : t('draftKept')}
      {#snippet actions()}
        {#if merge.touched}
          <Button data-testid="merge-start-over" onclick={() => merge.startOver()}>
            {t('startOver')}
          </Button>
        {/if}
        <Button variant="ghost" onclick={() => (merge.draftRestored = false)}>{t('dismiss')}</Button>
      {/snippet}
    </Banner>
  {/if}
</div>

<style>
  .banners > :global(.banner) {
    flex-wrap: wrap;
    margin: var(--space-2) var(--gutter);
    border-radius: var(--radius-m);
  }
  .banners > :global(.banner > div.text) {
    flex-basis: 14rem;
  }
  .banners > :global(.banner > div.actions) {
    flex: 0 1 auto;
    flex-wrap: wrap;
  }
</style>
