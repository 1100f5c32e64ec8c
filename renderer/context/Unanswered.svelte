<script lang="ts">
  /** Where the first answer has not come: it is awaited, was refused, or the engine cannot be asked. */
  import { Laptop, TriangleAlert, Unplug } from '@lucide/svelte';
  import Button from '../ui/Button.svelte';
  import EmptyState from '../ui/EmptyState.svelte';
  import Spinner from '../ui/Spinner.svelte';
  import { getApp } from './app.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    /** While it is awaited: "Reading the notes…". */
    waiting: string;
    /** When it does not come: "The notes could not be read". */
    title: string;
    /** Why, or `null` while it is awaited. */
    trouble: string | null;
    onRetry: () => void;
    busy?: boolean;
    /** Nothing is wrong: what is asked for is on a device that is away. */
    isCalm?: boolean;
    testid?: string;
  }
  let { waiting, title, trouble, onRetry, busy = false, isCalm = false, testid = 'ask-again' }: Props = $props();
  const app = getApp();
</script>

{#if app.link !== 'open'}
  <EmptyState {title} text={`${app.lostWords} ${t('reloadsWhenBack')}`}>
    {#snippet icon()}<Unplug />{/snippet}
  </EmptyState>
{:else if trouble !== null}
  <EmptyState {title} text={trouble}>
    {#snippet icon()}{#if isCalm}<Laptop />{:else}<TriangleAlert />{/if}{/snippet}
    {#snippet action()}<Button {busy} data-testid={testid} onclick={onRetry}>{t('tryAgain')}</Button>{/snippet}
  </EmptyState>
{:else}
  <p role="status" data-testid="waiting"><Spinner />{waiting}</p>
{/if}

<style>
  /* Answers come within a blink nearly always: words that flash up would only disturb. */
  p {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: var(--space-2);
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
