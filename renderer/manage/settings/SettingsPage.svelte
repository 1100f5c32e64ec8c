<script lang="ts">
  /** Settings layout; subpages get a back link. */
  import { ArrowLeft } from '@lucide/svelte';
  import type { Snippet } from 'svelte';
  import { hrefOf } from '../../context/router.svelte.ts';
  import type { Route } from '../../context/screens.ts';

  interface Props {
    title: string;
    testid: string;
    /** The parent page and its label. */
    parent?: { readonly route: Route; readonly label: string };
    children: Snippet;
  }
  let { title, testid, parent, children }: Props = $props();
</script>

<div class="settings" data-testid={testid}>
  <header>
    {#if parent !== undefined}
      <a href={hrefOf(parent.route)} data-testid="settings-above">
        <ArrowLeft size={14} aria-hidden="true" />{parent.label}
      </a>
    {/if}
    <h1 class="screen-title">{title}</h1>
  </header>
  {@render children()}
</div>

<style>
  .settings {
    display: grid;
    grid-template-columns: minmax(0, 60rem);
    align-content: start;
    gap: var(--space-6);
    height: 100%;
    padding: var(--space-5);
    overflow: auto;
  }
  header a {
    display: inline-flex;
    align-items: center;
    gap: var(--space-1);
    padding-bottom: var(--space-1);
    font-size: var(--size-s);
  }
  .settings :global(h2) {
    font-size: var(--size-l);
  }
  @media (max-width: 40rem) {
    .settings {
      padding: var(--space-4);
    }
  }
</style>
