<script lang="ts">
  /** A passage to decide: a card for each changed version, and for "Keep both". The original shows its text once chosen. */
  import { textIn } from '../../../../main/shared/merge/text-merge.ts';
  import { reasonText } from '../labels.ts';
  import { getMerge } from '../merge.svelte.ts';
  import type { NamedDecision } from '../model/merge-model.ts';
  import type { Question as MergeQuestion } from '../model/questions.ts';
  import OptionCard from '../questions/OptionCard.svelte';
  import Question from '../questions/Question.svelte';
  import TypedOption from '../questions/TypedOption.svelte';
  import { summaryOf } from './excerpt.ts';
  import PassageText from './PassageText.svelte';
  import PhraseChooser from './PhraseChooser.svelte';
  import { t } from './messages.ts';

  let { question }: { question: MergeQuestion } = $props();
  const merge = getMerge();

  const decision: NamedDecision = $derived(question.decisions[0]);
  const { id, label, base, enclosure } = $derived(decision);
  const isCsv = $derived(enclosure?.is === 'csv');
  const options = $derived(merge.optionsOf(question));
  const changes = $derived(options.filter(({ isOriginal }) => !isOriginal));
  /** Against a single change, the original is the alternative, and gets a card. */
  const cards = $derived(changes.length > 1 ? changes : options);
  const original = $derived(options.find((option) => !cards.includes(option)));
  const keepsOriginal = $derived(original !== undefined && merge.isSelected(question, original));
  /** An automatic result that no version has combines their changes. */
  const isCombined = $derived(
    question.isAutomatic &&
      merge.choiceOf(decision) === undefined &&
      !options.some((option) => merge.isSelected(question, option)),
  );
  const both = $derived(merge.bothOf(decision));
  const keepsBoth = $derived(isCombined || merge.choiceOf(decision)?.take === 'both');
</script>

<div class="passage">
  <Question
    {id}
    {label}
    isLabelHidden={!isCsv}
    hint={isCsv ? reasonText(question) : undefined}
    layout="stack"
    testid="merge-card"
  >
    {#snippet aside()}
      {#if original !== undefined && base !== undefined}
        {const text = $derived(
          summaryOf(
            textIn(base),
            changes.flatMap(({ cells }) => cells.map(textIn)),
            enclosure,
          ),
        )}
        <OptionCard
          name={id}
          isPlain
          shortcut={0}
          checked={keepsOriginal}
          onChoose={() => merge.chooseAll(original.choices)}
        >
          <span class="summary">
            {#if text === ''}{t('addNothing')}{:else}{t('original')}: <bdi class="truncate">{text}</bdi>{/if}
          </span>
        </OptionCard>
      {/if}
    {/snippet}
    <div class={['cards', { stacked: isCsv }]}>
      {#each cards as option, index (index)}
        <OptionCard
          name={id}
          shortcut={option.isOriginal ? 0 : index + 1}
          columns={option.isOriginal ? [] : option.columns}
          caption={option.isOriginal ? t('original') : undefined}
          checked={merge.isSelected(question, option)}
          onChoose={() => merge.chooseAll(option.choices)}
        >
          <PassageText {decision} cell={option.cells[0]} />
        </OptionCard>
      {/each}
    </div>
    {#if both !== undefined}
      <OptionCard
        name={id}
        shortcut="b"
        testid="take-both"
        caption={t('keepBoth', { count: changes.length })}
        checked={keepsBoth}
        onChoose={() => merge.choose(id, { take: 'both' })}
      >
        <div data-testid={keepsBoth ? 'passage-result' : undefined}><PassageText {decision} cell={both} /></div>
      </OptionCard>
    {/if}
    {#if keepsOriginal}
      <div class="result" data-testid="passage-result"><PassageText {decision} cell={merge.cellOf(decision)} /></div>
    {/if}
    <TypedOption {decision} large />
    {#snippet below()}
      <PhraseChooser {decision} />
    {/snippet}
  </Question>
</div>

<style>
  .passage {
    margin-bottom: var(--space-2);
  }
  .cards {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(16rem, 100%), 1fr));
    gap: inherit;
  }
  .stacked {
    grid-template-columns: minmax(0, 1fr);
  }
  .summary {
    display: flex;
    gap: 0.3em;
  }
  .result {
    padding: var(--space-3);
    border: 2px solid var(--accent);
    border-radius: var(--radius-m);
    background: color-mix(in oklab, var(--accent-soft) 20%, var(--surface));
  }
</style>
