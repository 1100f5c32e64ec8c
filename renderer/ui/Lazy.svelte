<script lang="ts" generics="View">
  /** Renders a lazily loaded component, with a spinner and an error state. */
  import { TriangleAlert } from '@lucide/svelte';
  import type { Snippet } from 'svelte';
  import EmptyState from './feedback/EmptyState.svelte';
  import Spinner from './feedback/Spinner.svelte';
  import type { Chunk } from './lazy-import.ts';
  import { t } from './messages.ts';

  interface Props {
    load: Chunk<{ readonly default: View }>;
    children: Snippet<[View]>;
  }
  let { load, children }: Props = $props();
</script>

{#await load()}
  <div class="loading inline-s"><Spinner label={t('opening')} /></div>
{:then { default: view }}
  {@render children(view)}
{:catch}
  <EmptyState title={t('loadFailed')} text={t('loadFailedHint')}>
    {#snippet icon()}<TriangleAlert />{/snippet}
  </EmptyState>
{/await}

<style>
  .loading {
    justify-content: center;
    height: 100%;
    color: var(--text-muted);
  }
</style>
