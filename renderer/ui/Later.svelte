<script lang="ts" generics="View">
  /** A view whose code comes when it is first shown. */
  import { TriangleAlert } from '@lucide/svelte';
  import type { Snippet } from 'svelte';
  import EmptyState from './EmptyState.svelte';
  import Spinner from './Spinner.svelte';
  import type { Chunk } from './lazy-import.ts';

  interface Props {
    load: Chunk<{ readonly default: View }>;
    children: Snippet<[View]>;
  }
  let { load, children }: Props = $props();
</script>

{#await load()}
  <div class="loading"><Spinner label="Opening" /></div>
{:then { default: view }}
  {@render children(view)}
{:catch}
  <EmptyState
    title="This screen could not be loaded"
    text="Its files may have changed since the window was opened. Close the window and open it again."
  >
    {#snippet icon()}<TriangleAlert />{/snippet}
  </EmptyState>
{/await}

<style>
  .loading {
    display: flex;
    gap: var(--space-2);
    align-items: center;
    justify-content: center;
    height: 100%;
    color: var(--text-muted);
  }
</style>
