<script lang="ts">
  /** Asks for the value of a field, or of a start and its end. Each distinct value is offered once. */
  import { sameCell, type Cell } from '../../../../main/shared/merge/decision.ts';
  import { formatNames } from '../../../client/format-names.ts';
  import { getFieldLabels } from '../../../content/columns/field-labels.ts';
  import { cellsText, questionLabel, reasonText, sumEquationText } from '../labels.ts';
  import { getMerge } from '../merge.svelte.ts';
  import { t } from '../messages.ts';
  import { answer, type Option, type Question as Asked } from '../model/questions.ts';
  import { inputTypeOf, isEditable } from '../model/resolution.ts';
  import PhraseChooser from '../passages/PhraseChooser.svelte';
  import OptionCard from '../questions/OptionCard.svelte';
  import Question from '../questions/Question.svelte';
  import TypedOption from '../questions/TypedOption.svelte';
  import ValueText from '../values/ValueText.svelte';
  import { cellView } from '../values/decision-view.ts';

  let { question }: { question: Asked } = $props();
  const merge = getMerge();
  const { links } = getFieldLabels();

  /** Longer values get wide cards, and the original no longer fits beside the heading. */
  const SHORT_CHARS_MAX = 60;
  const { id, decisions } = $derived(question);
  const decision = $derived(decisions[0]);
  const options = $derived(merge.optionsOf(question));
  const changes = $derived(options.filter(({ isOriginal }) => !isOriginal));
  const original = $derived(options.find(({ isOriginal }) => isOriginal));
  const take = $derived(merge.choiceOf(decision)?.take);
  const both = $derived(question.isAutomatic ? [] : decisions.flatMap((one) => merge.bothOf(one) ?? []));
  /** The automatic result, if it combines several versions and equals none of them. */
  const combined = $derived.by(() => {
    const { verdict, cells } = decision;
    return verdict.state === 'auto' && !cells.some((cell) => sameCell(cell, verdict.take)) ? verdict : undefined;
  });
  const isLong = $derived(
    options.some(
      ({ cells: [cell] }) => cell?.is === 'value' && cellView(cell, decision, links).text.length > SHORT_CHARS_MAX,
    ),
  );
  const hint = $derived(merge.read?.hasResolutions === true ? changes.map(whoChose).join(', ') : reasonText(question));

  /** A moved entry of a list is absent from one of its places, but has not been removed. */
  function shownParts(cells: readonly Cell[]) {
    const parts = decisions.map((one, at) => ({ decision: one, cell: cells[at] }));
    if (decision.cause === undefined) return parts;
    const present = parts.filter(({ cell }) => cell?.is === 'value');
    return present.length > 0 ? present : parts.slice(0, 1);
  }

  function whoChose({ columns, cells }: Option): string {
    const credits = merge.creditsOf(columns, decisions);
    const [names, value] = [formatNames(credits.map(({ name }) => name)), cellsText(question, cells, links)];
    return credits.every(({ at }) => at !== undefined) ? t('chose', { names, value }) : `${value} (${names})`;
  }
</script>

{#snippet values(cells: readonly Cell[])}
  {#each shownParts(cells) as { decision, cell }, at (decision.id)}
    {at > 0 ? ' – ' : ''}{#if cell !== undefined}
      <span class={{ date: decisions.length > 1 }}>
        <ValueText
          {decision}
          {cell}
          against={decision.base}
          absentWords={t(decision.base?.is === 'value' ? 'removed' : decision.declared ? 'empty' : 'noSuchField')}
        />
      </span>
    {/if}
  {/each}
{/snippet}

{#snippet originalOption()}
  {#if original !== undefined}
    <OptionCard
      name={id}
      shortcut={0}
      isPlain={!isLong}
      caption={isLong ? t('before') : undefined}
      checked={merge.isSelected(question, original)}
      onChoose={() => merge.chooseAll(original.choices)}
    >
      {isLong ? '' : `${t('before')}: `}{@render values(original.cells)}
    </OptionCard>
  {/if}
{/snippet}

<Question {id} label={questionLabel(question)} {hint} layout={isLong ? 'large' : 'small'}>
  {#snippet aside()}
    {#if !isLong}{@render originalOption()}{/if}
  {/snippet}
  {#each changes as option, index (index)}
    <OptionCard
      name={id}
      shortcut={index + 1}
      columns={option.columns}
      checked={merge.isSelected(question, option)}
      onChoose={() => merge.chooseAll(option.choices)}
    >
      {@render values(option.cells)}
    </OptionCard>
  {/each}
  {#if both.length === decisions.length && decision.period === undefined}
    <OptionCard
      name={id}
      shortcut="b"
      testid="take-both"
      caption={t(changes.length > 2 ? 'keepAll' : 'keepBoth')}
      checked={take === 'both'}
      onChoose={() => merge.chooseAll(answer(question, { take: 'both' }))}
    >
      {@render values(both)}
    </OptionCard>
  {/if}
  {#if combined !== undefined}
    <OptionCard
      name={id}
      shortcut="b"
      testid="take-both"
      columns={combined.by}
      checked={take === undefined}
      onChoose={() => merge.reset(question)}
    >
      {@render values([combined.take])}
    </OptionCard>
  {/if}
  {#if decision.sum !== undefined}
    <OptionCard
      name={id}
      shortcut="s"
      testid="take-sum"
      caption={t('allChanges')}
      checked={take === 'sum'}
      onChoose={() => merge.choose(id, { take: 'sum' })}
    >
      {sumEquationText(decision)}
    </OptionCard>
  {/if}
  {#if isLong}{@render originalOption()}{/if}
  {#if isEditable(decision) && inputTypeOf(decision)?.control !== 'switch'}<TypedOption {decision} />{/if}
  {#snippet below()}
    {#if decisions.length === 1 && isEditable(decision)}<PhraseChooser {decision} />{/if}
  {/snippet}
</Question>

<style>
  .date {
    display: inline-block;
  }
</style>
