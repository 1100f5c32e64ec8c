<script lang="ts">
  /** A card that leads to another page of the settings. Without a route it only explains. */
  import { ChevronRight } from '@lucide/svelte';
  import { hrefOf } from '../../context/router.svelte.ts';
  import type { Route } from '../../context/screens.ts';

  interface Props {
    route?: Route;
    icon: typeof ChevronRight;
    title: string;
    text: string;
    testid: string;
  }
  let { route, icon: Icon, title, text, testid }: Props = $props();
</script>

<svelte:element
  this={route ? 'a' : 'p'}
  class="link outlined inline"
  href={route && hrefOf(route)}
  data-testid={testid}
>
  <Icon size={18} aria-hidden="true" />
  <span class="words"><strong>{title}</strong><span class="small-print">{text}</span></span>
  {#if route}<ChevronRight size={16} aria-hidden="true" />{/if}
</svelte:element>

<style>
  .link {
    padding: var(--space-3) var(--space-4);
    color: var(--text);
    text-decoration: none;
  }
  .link[href]:hover {
    background: var(--surface-hover);
  }
  .link > :global(svg) {
    flex: none;
    color: var(--text-muted);
  }
  .words {
    display: grid;
    flex: 1;
    min-width: 0;
  }
</style>
