<script lang="ts">
  /** The text being merged, with each question and each automatic change in its place. */
  import { decisionsAmong, type Passage } from '../../../../main/shared/merge/text-merge.ts';
  import { getMerge } from '../merge.svelte.ts';
  import { structureOf, type NamedDecision } from '../model/merge-model.ts';
  import DisputedRow from '../tabular/DisputedRow.svelte';
  import AutomaticPassage from './AutomaticPassage.svelte';
  import CauseQuestion from './CauseQuestion.svelte';
  import PassageQuestion from './PassageQuestion.svelte';
  import PassageText from './PassageText.svelte';
  import SettledText from './SettledText.svelte';
  import { t } from './messages.ts';

  let { passages }: { passages: readonly Passage[] } = $props();
  const merge = getMerge();

  const structure = $derived(merge.model === null ? undefined : structureOf(merge.model));
  /** In a row, the label of a passage begins with the name of its field. */
  const field = $derived(merge.model?.kind === 'json' ? decisionsAmong(passages)[0]?.label.split(' › ')[0] : undefined);
</script>

<div class="passages one-column" data-testid="merge-text">
  {#if field !== undefined}<h2>{field}</h2>{/if}
  {#each passages as passage, index (passage.is === 'decision' ? passage.decision.id : index)}
    {#if passage.is === 'settled'}
      <SettledText text={passage.text} passage={index} isLast={index === passages.length - 1} {structure} />
    {:else}
      {const question = $derived(merge.questionOf(passage.decision.id))}
      {const row: NamedDecision = $derived(passage.decision)}
      {#if row.byCell !== undefined && structure !== undefined}
        <DisputedRow row={{ ...row, enclosure: structure.enclosureOf(index) }} />
      {:else if question?.isAutomatic}
        <AutomaticPassage {question} />
      {:else if question !== undefined && question.id !== passage.decision.id}
        {const decision = $derived(question.decisions.find(({ id }) => id === passage.decision.id) ?? passage.decision)}
        <div data-testid="dependent-passage">
          <PassageText {decision} cell={merge.cellOf(decision) ?? decision.base} showsReplaced />
          <p class="fine-print">{t('partOfQuestion')}</p>
        </div>
      {:else if question !== undefined && passage.decision.cause !== undefined}
        <CauseQuestion {question} />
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
  h2 {
    font-size: var(--size-m);
  }
  /* A table is drawn in several excerpts, whose columns must line up. */
  .passages :global(table) {
    width: 100%;
    table-layout: fixed;
  }
  .passages > :global(:has(> [data-continues-table='true'])) {
    margin-top: calc(-1px - var(--space-2));
  }
  /* An excerpt that continues a table repeats its header for screen readers only, unless it scrolls. */
  .passages :global([data-continues-table='true'] :not([tabindex]) > table:first-child > tr:first-child) {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }
</style>
