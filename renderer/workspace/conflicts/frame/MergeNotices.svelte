<script lang="ts">
  /** Banners for errors, other people merging and displaced typing, on the merge screen and above a note. */
  import { UsersRound } from '@lucide/svelte';
  import { formatNames } from '../../../client/format-names.ts';
  import { writerName, writerOfMember } from '../../../client/writer.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Banner from '../../../ui/feedback/Banner.svelte';
  import { copySourceAndNotify } from '../../../ui/feedback/notices.ts';
  import { getMerge } from '../merge.svelte.ts';
  import { getMergePresence } from '../merge-presence.svelte.ts';
  import { t } from '../messages.ts';

  const app = getApp();
  const mergingNow = getMergePresence();
  const merge = getMerge();
  const others = $derived(mergingNow.membersMerging(merge.name));
  const self = $derived(app.self === null ? [] : [writerOfMember(app.self)]);
</script>

{#if merge.error !== null && merge.phase !== 'failed'}
  <Banner tone="danger" testid="merge-error">{merge.error} {t('nothingLost')}</Banner>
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

<style>
  span {
    white-space: pre-wrap;
    user-select: text;
  }
</style>
