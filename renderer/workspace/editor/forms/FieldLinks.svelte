<script lang="ts">
  /** Links to the web addresses in a field, because an input cannot contain links. */
  import { ExternalLink } from '@lucide/svelte';
  import { splitAddresses } from '../../../ui/web-addresses.ts';

  let { text }: { text: string } = $props();

  const urls = $derived(new Set(splitAddresses(text).flatMap(({ url }) => url ?? [])));
</script>

{#if urls.size > 0}
  <p class="small-print">
    {#each urls as url (url)}
      {const { host, pathname } = $derived(new URL(url))}
      <a href={url} title={url} target="_blank" rel="noopener noreferrer" data-testid="field-link">
        <ExternalLink size={13} aria-hidden="true" /><span class="truncate">{host || pathname}</span>
      </a>
    {/each}
  </p>
{/if}

<style>
  p {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-3);
    padding-inline: var(--space-3);
  }
  a {
    display: flex;
    align-items: center;
    gap: var(--space-1);
    min-width: 0;
    min-height: 24px;
    color: var(--accent);
  }
</style>
