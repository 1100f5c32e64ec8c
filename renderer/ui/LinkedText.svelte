<script lang="ts">
  /** Plain text whose web addresses open in the browser. */
  import { visibleText } from '../../main/shared/visible.ts';
  import { splitAddresses } from './web-addresses.ts';

  let { text, tabindex }: { text: string; tabindex?: number } = $props();
</script>

{#each splitAddresses(text) as { text: words, url }, at (at)}
  {#if url === undefined}
    {visibleText(words)}
  {:else}
    <a
      href={url}
      title={url}
      target="_blank"
      rel="noopener noreferrer"
      draggable="false"
      {tabindex}
      data-opens
      data-testid="web-link"
      onclick={(event) => event.detail > 1 && event.preventDefault()}
    >
      {visibleText(words)}
    </a>
  {/if}
{/each}

<style>
  a {
    color: var(--accent);
    text-decoration: underline;
    text-underline-offset: 2px;
  }
</style>
