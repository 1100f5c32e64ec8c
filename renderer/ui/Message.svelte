<script lang="ts">
  /**
   * Renders a message from `t.rich()`. `<strong>`, `<em>`, `<code>` and `<kbd>` become those elements; any other tag is
   * rendered by the snippet of the same name, which receives the text between the tags.
   */
  import type { Snippet } from 'svelte';
  import type { MessagePart } from '../../main/shared/i18n/translator.ts';

  interface Props {
    parts: readonly MessagePart[];
    [tag: string]: Snippet<[text: string]> | readonly MessagePart[];
  }
  let { parts, ...snippets }: Props = $props();
</script>

{#each parts as { tag, text }, index (index)}
  {const snippet = $derived(tag === undefined ? undefined : snippets[tag])}
  {#if typeof snippet === 'function'}
    {@render snippet(text)}
  {:else if tag === 'strong' || tag === 'em' || tag === 'code' || tag === 'kbd'}
    <svelte:element this={tag}>{text}</svelte:element>
  {:else}
    {text}
  {/if}
{/each}
