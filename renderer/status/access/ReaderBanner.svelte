<script lang="ts">
  /** Explains why a reader's window offers no editing. Once dismissed, it returns only after another demotion. */
  import { ArchiveRestore, Eye } from '@lucide/svelte';
  import type { SetAsideStore } from '../../../main/contract/index.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import { whomToAsk } from './access-text.ts';
  import { t } from './messages.ts';
  import { windowStorage } from '../../client/window-storage.ts';

  interface Props {
    /** An archived store that may have records which the team lacks. */
    archive: SetAsideStore | undefined;
  }
  let { archive }: Props = $props();

  const app = getApp();
  const item = $derived(`ringleaf.reader-explained:${app.status?.team?.teamId ?? ''}`);
  let isDismissed = $derived(app.isReader && windowStorage.getItem(item) !== null);
  // The offer to import the archive has its own item, so that it still appears after a promotion.
  const archiveItem = $derived(`${item}:${archive?.folder ?? ''}`);
  let isArchiveDismissed = $derived(windowStorage.getItem(archiveItem) !== null);

  $effect(() => void (app.isReader || windowStorage.removeItem(item)));

  function dismiss(): void {
    isDismissed = true;
    windowStorage.setItem(item, 'yes');
  }

  function dismissArchive(): void {
    isArchiveDismissed = true;
    windowStorage.setItem(archiveItem, 'yes');
  }
</script>

{#if app.isReader && !isDismissed && app.self !== null}
  <Banner tone="info" testid="reader-banner">
    {#snippet icon()}<Eye />{/snippet}
    {#if app.isPhone && app.self.access !== 'reader'}
      {t('phoneText', { device: app.self.name })}
    {:else}
      <strong>{t('readerText')}</strong>
      {whomToAsk('askToWrite', app.members)}
    {/if}
    {#snippet actions()}<Button data-testid="reader-dismiss" onclick={dismiss}>{t('dismiss')}</Button>{/snippet}
  </Banner>
{/if}
{#if app.isReader && archive !== undefined && !isArchiveDismissed}
  <Banner tone="warn" testid="reader-archive">
    {#snippet icon()}<ArchiveRestore />{/snippet}
    {t('archived')}
    {#snippet actions()}<Button onclick={dismissArchive}>{t('dismiss')}</Button>{/snippet}
  </Banner>
{/if}
{#if app.status?.teamAccess.hasCopy === false && !app.isPhone}
  <Banner tone="info" testid="fetching-copy">{t('fetchingCopy')}</Banner>
{/if}
