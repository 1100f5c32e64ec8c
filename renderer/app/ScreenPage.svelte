<script lang="ts">
  /** The layout of Home and Inbox: one scrolling column of sections below a title. */
  import type { Snippet } from 'svelte';

  interface Props {
    title: string;
    testid: string;
    /** Receives the scrolling element. */
    scroller?: HTMLElement | undefined;
    children: Snippet;
  }
  let { title, testid, scroller = $bindable(), children }: Props = $props();
</script>

<div class="screen" bind:this={scroller} data-testid={testid}>
  <div class="page one-column">
    <h1 class="screen-title">{title}</h1>
    {@render children()}
  </div>
</div>

<style>
  .screen {
    position: relative;
    height: 100%;
    overflow: auto;
  }
  .page {
    gap: var(--space-6);
    max-width: 60rem;
    margin: 0 auto;
    padding: var(--space-5) min(var(--space-5), 4vw) var(--space-7);
  }
  h1 {
    margin-bottom: calc(-1 * var(--space-3));
  }
</style>
