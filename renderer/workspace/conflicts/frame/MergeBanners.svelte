<script lang="ts">
  /** Banners for errors, other people merging, a newer version, displaced typing and a restored draft. */
  import Banner from '../../../ui/feedback/Banner.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import { UsersRound } from '@lucide/svelte';
  import { formatNames } from '../../../client/format-names.ts';
  import { writerName, writerOfMember } from '../../../client/writer.ts';
  import { copySourceAndNotify } from '../../../ui/feedback/notices.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { getCombine } from '../documents/combine.svelte.ts';
  import { getMerge } from '../merge.svelte.ts';
  import { getMergePresence } from '../merge-presence.svelte.ts';
  import KeepRows from '../rows/KeepRows.svelte';
  import { t } from '../messages.ts';

  let { onLoadNewer }: { onLoadNewer: () => void } = $props();
  const app = getApp();
  const mergingNow = getMergePresence();
  const merge = getMerge();
  const combine = getCombine();
  const others = $derived(mergingNow.membersMerging(merge.name));
  const self = $derived(app.self === null ? [] : [writerOfMember(app.self)]);
  const resolved = $derived(merge.newer !== null && merge.newer.siblings.length < 2);
</script>

<div class="banners">
  {#if merge.error !== null && merge.phase !== 'failed'}
    <Banner tone="danger" testid="merge-error">{merge.error} {t('nothingLost')}</Banner>
  {/if}
  {#if combine.warning !== null && merge.phase === 'merging'}
    <Banner tone="warn" testid="combine-warning">{combine.warning}</Banner>
  {/if}
  {#if others.length > 0 && merge.phase === 'merging'}
    <Banner tone="info" testid="merge-others">
      {#snippet icon()}<UsersRound />{/snippet}
      {t('othersMerging', {
        names: formatNames([...new Set(others.map((member) => writerName(app.writerOf(member), self)))], 3),
        count: others.length,
      })}
    </Banner>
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
  {#if merge.unplaced.length > 0}
    {const typed = $derived(merge.unplaced.map(({ text }) => text).join('\n'))}
    <Banner tone="warn" testid="merge-unplaced">
      {t('unplaced')}
      {#each merge.unplaced as { label, text }, index (index)}
        <p><strong>{label}:</strong> <span>{text}</span></p>
      {/each}
      {#snippet actions()}
        <Button onclick={() => void copySourceAndNotify(typed, t('copied'), t('copyFailed'))}>{t('copy')}</Button>
        <Button variant="ghost" onclick={() => merge.dismissUnplaced()}>{t('dismiss')}</Button>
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
  span {
    white-space: pre-wrap;
    user-select: text;
  }
</style>
