<script lang="ts">
  /** The merged text in order: shared passages as in the editor, and a card for each decision. */
  import type { Passage } from '../../../main/shared/merge/text-merge.ts';
  import { getMerge } from './merge.svelte.ts';
  import { structureOf } from './model/merge-model.ts';
  import PassageCard from './PassageCard.svelte';
  import SettledText from './SettledText.svelte';

  interface Props {
    passages: readonly Passage[];
  }
  let { passages }: Props = $props();
  const merge = getMerge();

  const structure = $derived(merge.model === null ? undefined : structureOf(merge.model));
</script>

<div class="text one-column" data-testid="merge-text">
  {#each passages as passage, index (passage.is === 'decision' ? passage.decision.id : index)}
    {#if passage.is === 'settled'}
      <SettledText text={passage.text} enclosureAt={(offset) => structure?.enclosureOf(index, offset)} />
    {:else}
      <PassageCard decision={passage.decision} />
    {/if}
  {/each}
</div>

<style>
  .text {
    gap: var(--space-3);
  }
</style>
