<script lang="ts">
  /** A line below the table: what it says stands on the left, what can be done about it on the right. */
  import type { Snippet } from 'svelte';

  interface Props {
    testid: string;
    children: Snippet;
  }
  let { testid, children }: Props = $props();
</script>

<div data-testid={testid}>{@render children()}</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2);
    padding: var(--space-2) var(--space-4);
    border-top: 1px solid var(--line);
    background: var(--surface-selected);
  }
  div > :global(:first-child) {
    margin-right: auto;
  }
</style>
