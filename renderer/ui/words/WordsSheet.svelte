<script lang="ts">
  /** Shows secret words, and provides the sheet that is printed instead of the page. */
  import { Portal } from 'bits-ui';
  import type { Snippet } from 'svelte';
  import { exactTime } from '../format/time.ts';

  interface Props {
    words: readonly string[];
    testid: string;
    /** The content of the printed sheet. It receives the list of words. */
    sheet: Snippet<[list: Snippet]>;
  }
  const { words, testid, sheet }: Props = $props();
  const createdAt = new Date().toISOString();
</script>

{#snippet list()}
  <ol lang="en" translate="no">
    {#each words as word, index (index)}<li>{word}</li>{/each}
  </ol>
{/snippet}

<div data-testid={testid}>{@render list()}</div>
<Portal>
  <article data-print-sheet="words">
    <header>{exactTime(createdAt)}</header>
    {@render sheet(list)}
  </article>
</Portal>

<style>
  ol {
    padding: var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    columns: 12ch 3;
    column-gap: 1ch;
    font-family: var(--font-mono);
    line-height: 2;
    list-style: decimal;
  }
  li {
    margin-left: 4ch;
  }
  div li::marker {
    color: var(--text-muted);
  }
  article :global(ol) {
    font-size: 15pt;
  }
  /* A note that is open behind the dialog adds a sheet of its own. */
  :global(body:has(> [data-print-sheet='words']) > [data-print-sheet='']) {
    display: none !important;
  }
</style>
