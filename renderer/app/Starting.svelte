<script lang="ts">
  import { KeyRound, Unplug } from '@lucide/svelte';
  import Button from '../ui/controls/Button.svelte';
  import EmptyState from '../ui/feedback/EmptyState.svelte';
  import Spinner from '../ui/feedback/Spinner.svelte';
  import { getApp } from '../context/app.svelte.ts';
  import { isRemotePage } from '../client/connection-text.ts';
  import { lacksToken } from '../client/preconnect.ts';
  import Leaf from '../ui/Leaf.svelte';
  import { t } from './messages.ts';

  const app = getApp();
  function retry(): void {
    app.client.retryNow();
    if (app.connection === 'open') void app.refresh();
  }

  const isRemote = isRemotePage(window.location);
  const failed = $derived(app.connection === 'lost' || app.error !== null);
</script>

<main class="opening" data-testid="starting">
  <h1 class="visually-hidden">Ringleaf</h1>
  {#if failed && lacksToken()}
    <EmptyState title={t('noToken')} text={t('noTokenText')}>
      {#snippet icon()}<KeyRound />{/snippet}
    </EmptyState>
  {:else if failed}
    <EmptyState
      title={app.connectionLostText.slice(0, -1)}
      text={app.error ?? (isRemote ? t('startFailedOnPhone') : t('startFailed'))}
    >
      {#snippet icon()}<Unplug />{/snippet}
      {#snippet action()}<Button onclick={retry}>{t('tryAgainNow')}</Button>{/snippet}
    </EmptyState>
  {:else}
    <Leaf size={32} stroke={1.5} />
    <p><Spinner label={t('starting')} /></p>
  {/if}
</main>

<style>
  main {
    position: relative;
  }
  p {
    position: absolute;
    top: calc(50% + 2rem);
    display: flex;
    gap: var(--space-2);
  }
</style>
