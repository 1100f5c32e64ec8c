<script lang="ts">
  /** A placeholder for a view that has no data yet, because it is loading, has failed or is disconnected. */
  import { Laptop, TriangleAlert, Unplug } from '@lucide/svelte';
  import Button from '../ui/controls/Button.svelte';
  import EmptyState from '../ui/feedback/EmptyState.svelte';
  import Spinner from '../ui/feedback/Spinner.svelte';
  import { getApp } from './app.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    /** Shown while loading: "Loading notes…". */
    waiting: string;
    /** Shown on failure: "Couldn’t load notes". */
    title: string;
    /** The error message, or `null` while loading. */
    trouble: string | null;
    onRetry: () => void;
    busy?: boolean;
    /** Shows a neutral icon, for data that is merely on an offline device. */
    isCalm?: boolean;
    testid?: string;
  }
  let { waiting, title, trouble, onRetry, busy = false, isCalm = false, testid = 'ask-again' }: Props = $props();
  const app = getApp();
</script>

{#if app.connection !== 'open'}
  <EmptyState {title} text={`${app.connectionLostText} ${t('reloadsWhenBack')}`}>
    {#snippet icon()}<Unplug />{/snippet}
  </EmptyState>
{:else if trouble !== null}
  <EmptyState {title} text={trouble}>
    {#snippet icon()}
      {#if isCalm}<Laptop />{:else}<TriangleAlert />{/if}
    {/snippet}
    {#snippet action()}<Button {busy} data-testid={testid} onclick={onRetry}>{t('tryAgain')}</Button>{/snippet}
  </EmptyState>
{:else}
  <p class="inline-s" role="status" data-testid="waiting"><Spinner />{waiting}</p>
{/if}

<style>
  /* Most responses arrive quickly, so the text is delayed to avoid a flash. */
  p {
    justify-content: center;
    min-height: 60%;
    padding: var(--space-6);
    color: var(--text-muted);
    animation: appear 0s 0.15s both;
  }
  @keyframes appear {
    from {
      visibility: hidden;
    }
  }
</style>
