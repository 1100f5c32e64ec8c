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
    above?: { readonly route: Route; readonly words: string };
    children: Snippet;
  }
  let { title, testid, above, children }: Props = $props();
</script>

<div class="settings" data-testid={testid}>
  <header>
    {#if above !== undefined}<a href={hrefOf(above.route)} data-testid="settings-above">
        <ArrowLeft size={14} aria-hidden="true" />{above.words}
      </a>{/if}
    <h1>{title}</h1>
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
  h1 {
    font-size: var(--size-xl);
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
