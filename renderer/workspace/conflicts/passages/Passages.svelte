<script lang="ts">
  /** The text being merged, with each question and each automatic change in its place. */
  import type { Passage } from '../../../../main/shared/merge/text-merge.ts';
  import { getMerge } from '../merge.svelte.ts';
  import { structureOf } from '../model/merge-model.ts';
  import AutomaticPassage from './AutomaticPassage.svelte';
  import PassageQuestion from './PassageQuestion.svelte';
  import SettledText from './SettledText.svelte';

  let { passages }: { passages: readonly Passage[] } = $props();
  const merge = getMerge();

  const structure = $derived(merge.model === null ? undefined : structureOf(merge.model));
</script>

<div class="passages one-column" data-testid="merge-text">
  {#each passages as passage, index (passage.is === 'decision' ? passage.decision.id : index)}
    {#if passage.is === 'settled'}
      <SettledText
        text={passage.text}
        isFirst={index === 0}
        isLast={index === passages.length - 1}
        enclosureOf={(from, to) => structure?.enclosureOf(index, from, to)}
      />
    {:else}
      {const question = $derived(merge.questionOf(passage.decision.id))}
      {#if question?.isAutomatic}
        <AutomaticPassage {question} />
      {:else if question !== undefined}
        <PassageQuestion {question} />
      {/if}
    {/if}
  {/each}
</div>

<style>
  .passages {
    gap: var(--space-2);
  }
  /* A table is drawn in several excerpts, whose columns must line up. */
  .passages :global(table) {
    width: 100%;
    table-layout: fixed;
  }
  /* An excerpt that continues a table repeats its header for screen readers only. */
  .passages :global([data-continues='table'] table:first-child > tr:first-child) {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }
</style>
