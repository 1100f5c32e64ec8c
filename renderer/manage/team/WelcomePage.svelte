<script lang="ts">
  /** One-column layout for the screens shown before and during joining. */
  import type { Snippet } from 'svelte';
  import Leaf from '../../ui/Leaf.svelte';

  interface Props {
    title: string;
    testid: string;
    /** The column's width, as a CSS length. */
    width: string;
    /** The text under the title. */
    intro: Snippet;
    /** Puts the logo beside the title and omits the intro, to fit more content without scrolling. */
    compact?: boolean;
    banners: Snippet;
    children: Snippet;
  }
  let { title, testid, width, intro, compact = false, banners, children }: Props = $props();
</script>

<div class="page">
  {@render banners()}
  <main data-testid={testid} style:--column={width}>
    <div class={{ intro: true, compact }}>
      <span class="mark"><Leaf /></span>
      <h1>{title}</h1>
      {#if !compact}{@render intro()}{/if}
    </div>
    {@render children()}
  </main>
</div>

<style>
  .page {
    display: flex;
    flex-direction: column;
    height: 100%;
    overflow: auto;
  }
  main {
    display: grid;
    gap: var(--space-5);
    width: min(var(--column), 100%);
    margin: auto;
    padding: var(--space-6) var(--space-4);
  }
  .intro {
    display: grid;
    justify-items: center;
    gap: var(--space-2);
    color: var(--text-muted);
    text-align: center;
    text-wrap: balance;
  }
  .mark {
    display: grid;
    place-items: center;
    width: 3.5rem;
    height: 3.5rem;
    margin-bottom: var(--space-2);
    border-radius: 1rem;
    background: var(--accent-soft);
    color: var(--accent);
  }
  .mark :global(svg) {
    width: 2rem;
    height: 2rem;
  }
  .compact {
    grid-auto-flow: column;
    place-content: center;
    align-items: center;
    gap: var(--space-3);
  }
  .compact .mark {
    width: 2.5rem;
    height: 2.5rem;
    margin: 0;
  }
  .compact .mark :global(svg) {
    width: 1.5rem;
    height: 1.5rem;
  }
  h1 {
    color: var(--text);
    font-size: var(--size-2xl);
    letter-spacing: -0.015em;
    overflow-wrap: anywhere;
  }
</style>
