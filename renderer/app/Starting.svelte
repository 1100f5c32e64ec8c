<script lang="ts">
  import { Unplug } from '@lucide/svelte';
  import Button from '../ui/Button.svelte';
  import EmptyState from '../ui/EmptyState.svelte';
  import Spinner from '../ui/Spinner.svelte';
  import { getApp } from '../context/app.svelte.ts';
  import { isElsewhere } from '../client/lost-words.ts';
  import Leaf from '../ui/Leaf.svelte';
  import { t } from './messages.ts';

  const app = getApp();
  function retry(): void {
    app.client.retryNow();
    if (app.link === 'open') void app.refresh();
  }

  const isRemote = isElsewhere(window.location);
  const failed = $derived(app.link === 'lost' || app.trouble !== null);
</script>

<main class="opening" data-testid="starting">
  <h1 class="visually-hidden">Ringleaf</h1>
  {#if failed}
    <EmptyState
      title={app.lostWords.slice(0, -1)}
      text={app.trouble ?? (isRemote ? t('startFailedOnPhone') : t('startFailed'))}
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
