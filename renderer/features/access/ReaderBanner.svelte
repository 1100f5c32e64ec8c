<script lang="ts">
  /** Explains why a reader's window offers no editing. Once dismissed, it returns only after another demotion. */
  import { Eye } from '@lucide/svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import Banner from '../../ui/Banner.svelte';
  import Button from '../../ui/Button.svelte';
  import { whomToAsk } from './access-text.ts';
  import { t } from './messages.ts';

  const app = getApp();
  const item = $derived(`ringleaf.reader-explained:${app.status?.team?.teamId ?? ''}`);
  let isDismissed = $derived(app.isReader && window.localStorage.getItem(item) !== null);

  $effect(() => void (app.isReader || window.localStorage.removeItem(item)));

  function dismiss(): void {
    isDismissed = true;
    window.localStorage.setItem(item, 'yes');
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
{#if app.status?.teamAccess.hasCopy === false && !app.isPhone}
  <Banner tone="info" testid="fetching-copy">{t('fetchingCopy')}</Banner>
{/if}
