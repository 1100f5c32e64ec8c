<script lang="ts">
  /** A bar below the table, with a status on the left and actions on the right. */
  import type { Snippet } from 'svelte';

  interface Props {
    testid: string;
    children: Snippet;
  }
  let { testid, children }: Props = $props();
</script>

<div class="inline-s" data-testid={testid}>{@render children()}</div>

<style>
  div {
    flex-wrap: wrap;
    padding: var(--space-2) var(--space-4);
    border-top: 1px solid var(--line);
    background: var(--surface-selected);
  }
  div > :global(:first-child) {
    margin-right: auto;
  }
</style>
