<script lang="ts">
  /** Changes that depend on each other, such as a renamed heading and the edits below it. Each card shows all of its own. */
  import { joinedOf, sameCell, type Cell } from '../../../../main/shared/merge/decision.ts';
  import { reasonText } from '../labels.ts';
  import { getMerge } from '../merge.svelte.ts';
  import { answer, type Question as MergeQuestion } from '../model/questions.ts';
  import OptionCard from '../questions/OptionCard.svelte';
  import Question from '../questions/Question.svelte';
  import TypedOption from '../questions/TypedOption.svelte';
  import PassageText from './PassageText.svelte';
  import { t } from './messages.ts';

  let { question }: { question: MergeQuestion } = $props();
  const merge = getMerge();

  const { id, decisions } = $derived(question);
  const options = $derived(merge.optionsOf(question));
  const changes = $derived(options.filter(({ isOriginal }) => !isOriginal));
  const original = $derived(options.find(({ isOriginal }) => isOriginal));
</script>

{#snippet changed(cells: readonly (Cell | undefined)[])}
  <div class="changes one-column">
    {#each decisions as decision, at (decision.id)}
      {const cell = $derived(cells[at])}
      {#if cell !== undefined && decision.base !== undefined && !sameCell(cell, decision.base)}
        <PassageText {decision} {cell} showsReplaced />
      {/if}
    {/each}
  </div>
{/snippet}

<Question {id} label={decisions[0].label} hint={reasonText(question)} isLabelHidden layout="stack" testid="merge-card">
  {#if changes.length > 1 && merge.bothOf(decisions[0]) !== undefined}
    <OptionCard
      name={id}
      shortcut="b"
      testid="take-both"
      caption={t('keepBoth', { count: changes.length })}
      checked={decisions.every((decision) => merge.choiceOf(decision)?.take === 'both')}
      onChoose={() => merge.chooseAll(answer(question, { take: 'both' }))}
    >
      {@render changed(decisions.map(({ verdict }) => joinedOf(verdict)))}
    </OptionCard>
  {/if}
  <div class="cards">
    {#each changes as option, index (index)}
      <OptionCard
        name={id}
        shortcut={index + 1}
        columns={option.columns}
        checked={merge.isSelected(question, option)}
        onChoose={() => merge.chooseAll(option.choices)}
      >
        {@render changed(option.cells)}
      </OptionCard>
    {/each}
  </div>
  {#if original !== undefined}
    <OptionCard
      name={id}
      isPlain
      shortcut={0}
      checked={merge.isSelected(question, original)}
      onChoose={() => merge.chooseAll(original.choices)}
    >
      {t('original')}
    </OptionCard>
  {/if}
  <TypedOption decision={decisions[0]} large />
</Question>

<style>
  .cards {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(16rem, 100%), 1fr));
    gap: inherit;
  }
  .changes {
    gap: var(--space-2);
  }
</style>
